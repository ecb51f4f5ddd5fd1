/**
 * Finds all alerts that inhibit an alert. Alertmanager names only the first, so it is asked which alerts match each
 * inhibit rule.
 */
import { parse } from 'yaml';
import type { ListedAlert } from './alert_book.ts';

/** Sends a GET to Alertmanager's API. The path is the part after `/api/v2/`. */
export type Ask = <Answer>(path: string) => Promise<Answer>;

type Texts = Readonly<Record<string, string>>;
type Side = 'source' | 'target';

/** An entry of `inhibit_rules` as Alertmanager writes it: each string in `…_matchers` is one matcher. */
export type InhibitRule = { readonly equal?: readonly string[] } & {
  readonly [Field in `${Side}_match` | `${Side}_match_re`]?: Texts;
} & { readonly [Field in `${Side}_matchers`]?: readonly string[] };

export async function readInhibitRules(ask: Ask): Promise<readonly InhibitRule[]> {
  const { config } = await ask<{ config: { original: string } }>('status');
  return parse(config.original, { schema: 'failsafe' }).inhibit_rules ?? [];
}

/** Maps the fingerprint of each currently inhibited alert to the fingerprints of its inhibitors. */
export async function findInhibitors(
  ask: Ask,
  rules: readonly InhibitRule[],
  alerts: readonly ListedAlert[],
): Promise<Map<string, string[]>> {
  const inhibited = alerts.filter(({ status }) => status.inhibitedBy.length > 0);
  const found = new Map(inhibited.map(({ fingerprint, status }) => [fingerprint, [...status.inhibitedBy]]));
  if (found.size === 0) return found;
  for (const rule of rules) {
    const [sources, targets] = await Promise.all([matching(ask, rule, 'source'), matching(ask, rule, 'target')]);
    for (const [target, labels] of targets) {
      for (const [source, sourceLabels] of sources) {
        // Alerts that match both sides of a rule do not inhibit each other.
        if (sources.has(target) && targets.has(source)) continue;
        if ((rule.equal ?? []).every((name) => labels[name] === sourceLabels[name])) found.get(target)?.push(source);
      }
    }
  }
  return found;
}

/** Returns the labels, by fingerprint, of the alerts that match one side of the rule. */
async function matching(ask: Ask, rule: InhibitRule, side: Side): Promise<Map<string, Texts>> {
  const written = (operator: string, values: Texts = {}) =>
    Object.entries(values).map(([name, value]) => `${name}${operator}${JSON.stringify(value)}`);
  const matchers = [
    ...(rule[`${side}_matchers`] ?? []),
    ...written('=', rule[`${side}_match`]),
    ...written('=~', rule[`${side}_match_re`]),
  ];
  const query = matchers.map((matcher) => `filter=${encodeURIComponent(matcher)}`).join('&');
  const alerts = await ask<readonly ListedAlert[]>(`alerts?${query}`);
  return new Map(alerts.map(({ fingerprint, labels }) => [fingerprint, labels]));
}
