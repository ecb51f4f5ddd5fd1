/** Puts a scenario's criteria and objectives into words. */

import { formatSeconds, formatValue } from '../model/format.ts';
import type { Criterion, Objective, Scenario } from '../model/scenario.ts';

const UNITS = { seconds: 's', ratio: 'percentunit', per_second: 'ops' } as const;

/** Describes what a criterion expects, such as `firing during leader-kill within 10 s`. */
export function expectationText(criterion: Criterion & { readonly stretched?: unknown }): string {
  const during = criterion.during === undefined ? '' : ` during ${criterion.during}`;
  const within = criterion.withinMs === undefined ? '' : ` within ${formatSeconds(criterion.withinMs / 1000)}`;
  const outside = criterion.outside === undefined ? '' : ` outside ${criterion.outside}`;
  // This text also names a JUnit test case, so it leaves out a factor that differs from run to run.
  const isChosen = criterion.stretch === 'auto' || criterion.stretched !== undefined;
  const factor = criterion.stretch === undefined ? '' : `, time × ${criterion.stretch}`;
  const stretch = isChosen ? ', time stretched' : factor;
  return `${criterion.expect}${during}${within}${outside}${stretch}`;
}

/** Describes the objectives of a scenario. */
export function formatObjective({ value, unit, timesHealthy }: Objective): string {
  const text = formatValue(value, UNITS[unit]);
  if (timesHealthy === undefined) return text;
  return value === 0 ? `${timesHealthy} × healthy` : `${timesHealthy} × healthy + ${text}`;
}

function listText(objectives: Readonly<Record<string, Objective | null>>): string {
  const texts = Object.entries(objectives).map(
    ([name, objective]) => `${name.replaceAll('_', ' ')} ${objective === null ? 'none' : formatObjective(objective)}`,
  );
  return texts.join(' · ');
}

/** Lists the objectives of the whole run, and then those of each fault. The text is empty if there are none. */
export function objectivesText({ objectives, faults }: Scenario): string {
  const ofFaults = faults.flatMap(({ name, objectives: own }) => (own ? [`during ${name}: ${listText(own)}`] : []));
  return [listText(objectives), ...ofFaults].filter((text) => text !== '').join('; ');
}
