/** Describes the objectives of a scenario. */

import { formatValue } from '../model/format.ts';
import type { Objective, Scenario } from '../model/scenario.ts';

const UNITS = { seconds: 's', ratio: 'percentunit', per_second: 'ops' } as const;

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
