/**
 * Adds criteria for the alerts that a scenario does not name. This is a separate step because a scenario is read before
 * the rules are known, and a run may be judged again by other rules.
 */
import type { Criterion, Scenario } from './scenario.ts';

/** The name that a criterion uses in place of an alert's, to mean all alerts without a criterion. */
export const OTHERS = 'others';

/** The alert for a dead node outside a run. A run has TargetMissing for that, and this one only if a criterion names it. */
export const NODE_ALERT = 'ClusterNodeDown';

/** The fields of a scenario that say how alerts are judged. */
export type Asked = Pick<Scenario, 'criteria' | 'others' | 'notJudged'>;

/**
 * Adds the default criterion for each of `alerts` that the scenario does not name. Default criteria from an earlier
 * call are replaced.
 */
export function withOthers<Given extends Asked>(scenario: Given, alerts: Iterable<string>): Given {
  const { others, notJudged = [] } = scenario;
  if (others === undefined) return scenario;
  const own = scenario.criteria.filter(({ byDefault }) => byDefault === undefined);
  // `silent` with `during` adds to the default criterion, so that it cannot hide a firing at another time.
  const exceptions = own.filter(({ expect, during }) => expect === 'firing' || during === undefined);
  const named = new Set([...exceptions, ...notJudged].map(({ alert }) => alert));
  const { only, ...expected } = others;
  const rest = [...alerts].filter((alert) => !named.has(alert) && (only?.includes(alert) ?? true));
  return {
    ...scenario,
    criteria: [...own, ...rest.map((alert) => ({ alert, ...expected, byDefault: true as const }))],
  };
}

/** Whether a rule belongs to the system. Gameday's shared rules have the label `system: gameday`. */
export function isOwnRule({ labels }: { readonly labels: Readonly<Record<string, string>> }): boolean {
  return labels.system !== 'gameday';
}

/**
 * Whether the judge lengthens the data for the alert. `stretch: auto` on `others` does not apply to the shared
 * rules, which are made for short runs.
 */
export function isAutomatic({ stretch, byDefault }: Criterion, isOwnAlert: boolean): boolean {
  return stretch === 'auto' && (isOwnAlert || byDefault === undefined);
}
