/** Looks up alerts by name, for the commands that take an alert as an argument. */

import { suggestion } from '../../basics/suggestion.ts';
import { GamedayError } from '../model/error.ts';
import { knownRuleFiles, type Systems } from './manifest/systems.ts';
import { readRules } from './rules/catalogue.ts';
import type { AlertingRule } from './rules/rule_set.ts';
import { seriesRules } from './rules/series_rules.ts';

/** The alerting rules by the name of their alert. Several rules may share a name. */
export type Alerts = ReadonlyMap<string, readonly AlertingRule[]>;

/** Reads the shared alerts, and those of all systems or of the named one. */
export async function readAlerts(
  { root, systems }: { readonly root: string; readonly systems: Systems },
  system?: string,
): Promise<Alerts> {
  const manifests = system === undefined ? await systems.manifests() : [await systems.manifest(system)];
  const own = manifests.flatMap(({ files }) => files.rules);
  const series = manifests.flatMap((manifest) => seriesRules(manifest));
  return (await readRules(root, knownRuleFiles(root, systems.home, own), series)).alerts;
}

/** Returns the rules of an alert. Throws USAGE for an unknown name, and suggests the nearest one. */
export function rulesNamed(name: string, alerts: Alerts): readonly AlertingRule[] {
  const named = alerts.get(name);
  if (named !== undefined) return named;
  const hint = suggestion(name, alerts.keys()) || '.';
  throw new GamedayError('USAGE', `unknown alert "${name}"${hint} \`gameday drill --list\` shows them all`);
}
