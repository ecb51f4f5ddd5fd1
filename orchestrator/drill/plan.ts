/** Finds the drill scenarios of the chosen alerts. Each scenario runs once, however many alerts it drills. */

import { posix } from 'node:path';
import { type Alerts, rulesNamed } from '../inputs/alerts.ts';
import { isTestDrill } from '../model/drill.ts';
import { GamedayError } from '../model/error.ts';

export interface Drill {
  /** The name in the annotation `drill`, such as `kv/drills/no-majority`. */
  readonly scenario: string;
  /** The chosen alerts that must fire in this scenario. */
  readonly alerts: readonly string[];
}

/**
 * Returns the drills in the order of the rules. If `chosen` is empty, all alerts are drilled. Throws USAGE for an alert
 * that is unknown or has no drill.
 */
export function planDrills(rules: Alerts, chosen: readonly string[]): Drill[] {
  for (const name of chosen) rulesNamed(name, rules);
  const byScenario = new Map<string, string[]>();
  for (const [name, named] of rules) {
    if (chosen.length > 0 && !chosen.includes(name)) continue;
    const drills = new Set(named.flatMap(({ annotations }) => annotations.drill ?? []));
    if (drills.size === 0)
      throw new GamedayError(
        'USAGE',
        `${name} has no drill: add a \`drill\` annotation with a scenario name to its rule`,
      );
    const test = [...drills].find(isTestDrill);
    if (test !== undefined)
      throw new GamedayError('USAGE', `the drill of ${name} is not a scenario, but the test ${test}`);
    for (const drill of drills) byScenario.set(drill, [...(byScenario.get(drill) ?? []), name]);
  }
  return [...byScenario].map(([scenario, alerts]) => ({ scenario, alerts }));
}

/** Names the scenario in the same folder as a drill in which nothing happens, and every alert must stay silent. */
export function healthyBeside(drill: string): string {
  return posix.join(posix.dirname(drill), 'healthy');
}
