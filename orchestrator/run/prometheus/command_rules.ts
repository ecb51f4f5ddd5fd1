/** Evaluates the alert rules of a command, such as `gate`, in a Prometheus that is given the command's measurements. */
import { mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { readRules } from '../../inputs/index.ts';
import { RUN_FILES } from '../../model/index.ts';
import type { WrittenSeries } from '../../programs/index.ts';
import type { StageInput } from '../options.ts';
import { backfill } from './backfill.ts';

/** The rule files of `gameday gate` and `gameday scale`. Runs do not load them. */
export const COMMAND_RULES = { gate: 'alerts/regression.rules.yml', scale: 'alerts/scale.rules.yml' } as const;

export interface Firing {
  readonly alert: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/**
 * Evaluates a command's rules on the series, and returns the alerts that fire. `place.scratch` is a folder for
 * Prometheus' data.
 */
export async function firingRules(
  command: keyof typeof COMMAND_RULES,
  seriesAt: (timeMs: number) => readonly WrittenSeries[],
  place: Pick<StageInput, 'root' | 'registry' | 'tools' | 'signal'> & { readonly scratch: string },
): Promise<Firing[]> {
  const { alerts } = await readRules(place.root, [COMMAND_RULES[command]]);
  const directory = mkdtempSync(join(place.scratch, 'judge-'));
  mkdirSync(join(directory, RUN_FILES.prometheus));
  return backfill(directory, place, async (write, api) => {
    const now = Date.now();
    await write(seriesAt(now));
    const firing: Firing[] = [];
    for (const { name: alert, expression } of [...alerts.values()].flat())
      for (const { labels, value } of await api.query(expression.text, now))
        firing.push({ alert, labels, value: value! });
    return firing;
  });
}
