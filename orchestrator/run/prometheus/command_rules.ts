/** Evaluates the alert rules of a command, such as `gate`, in a Prometheus that is given the command's measurements. */
import { existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { loadBundle } from '../../../basics/bundle.ts';
import type { StageInput } from '../../context/options.ts';
import { readRules } from '../../inputs/rules/catalogue.ts';
import { RUN_FILES } from '../../model/record.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { backfill } from './backfill.ts';

/**
 * Returns the rule file of each command that has one, by the command's name. Runs do not load these files. A command of
 * the bundle has its rules in `alerts/<command>.rules.yml`.
 */
export async function commandRules(root: string): Promise<Record<string, string>> {
  const { commands } = await loadBundle();
  const bundled = Object.keys(commands)
    .map((name) => [name, `alerts/${name}.rules.yml`] as const)
    .filter(([, file]) => existsSync(join(root, file)));
  return { gate: 'alerts/regression.rules.yml', ...Object.fromEntries(bundled) };
}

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
  command: string,
  seriesAt: (timeMs: number) => readonly WrittenSeries[],
  place: Pick<StageInput, 'root' | 'registry' | 'tools' | 'signal'> & { readonly scratch: string },
): Promise<Firing[]> {
  const file = (await commandRules(place.root))[command];
  if (file === undefined) throw new Error(`the command ${command} has no rule file`);
  const { alerts } = await readRules(place.root, [file]);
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
