/** The alerts that a scenario does not name. It is read before the rules are known, and a run may be judged again by other rules. */
import type { Scenario } from './scenario.ts';

/** In the place of an alert's name: all alerts that have no criterion. */
export const OTHERS = 'others';

/** What a scenario asks of alerts. */
export type Asked = Pick<Scenario, 'criteria' | 'others' | 'notJudged'>;

/** With a criterion for each of these alerts that the file does not name. Done again with other rules, it is about those. */
export function withOthers<Given extends Asked>(scenario: Given, alerts: Iterable<string>): Given {
  const { others, notJudged = [] } = scenario;
  if (others === undefined) return scenario;
  const own = scenario.criteria.filter(({ byDefault }) => byDefault === undefined);
  // Silence during one fault is asked for on top of silence: what fires elsewhere, or after the load, must not be hidden by it.
  const exceptions = own.filter(({ expect, during }) => expect === 'firing' || during === undefined);
  const named = new Set([...exceptions, ...notJudged].map(({ alert }) => alert));
  const rest = [...alerts].filter((alert) => !named.has(alert));
  return { ...scenario, criteria: [...own, ...rest.map((alert) => ({ alert, ...others, byDefault: true as const }))] };
}

/** Whether a rule with these labels is one of the system's own. Those that every run has say `system: gameday`. */
export function isOwnRule({ labels }: { readonly labels: Readonly<Record<string, string>> }): boolean {
  return labels.system !== 'gameday';
}
