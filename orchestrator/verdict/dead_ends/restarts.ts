/** Finds the rules whose `for` starts again and again although their condition does not end. */

import type { AlertingRule } from '../../inputs/rules/rule_set.ts';
import type { DeadEnd, Interval, Span } from '../../model/verdict.ts';
import { keyOf, labelsAgree } from '../../programs/prometheus/pieces.ts';
import { hasValueTemplate } from '../rule_queries.ts';
import { asWritten } from './find.ts';
import type { Probe } from './probe.ts';
import { numbersOf, opened } from './site.ts';

/** Fewer starts may be the blips that `for` is meant to swallow. */
const STARTS_MIN = 3;

/** With `{{ $value }}` in a label, each value is another alert, so one that keeps changing never outlasts `for`. */
export async function renewedByValue(probe: Probe, rule: AlertingRule): Promise<DeadEnd | undefined> {
  const [label, template = ''] = Object.entries(rule.labels).find(([, text]) => hasValueTemplate(text)) ?? [];
  if (label === undefined) return undefined;
  const { root, text } = rule.expression;
  // A value that is rounded may stay the same, so only the rule's own results count then.
  const values = /\{\{-?\s*(\$value|\.Value)\s*-?\}\}/.test(template) ? opened({ node: root, text }) : text;
  if (!(await probe.hasValue(`changes((${values}\n)[${5 * probe.stepMs}ms:${probe.stepMs}ms]) >= ${STARTS_MIN}`)))
    return undefined;
  return {
    before: `${label}: `,
    part: template,
    after: '',
    when: 'while its value changes',
    cause: `the label \`${label}\` contains the value, so each new value creates a new alert and restarts \`for\``,
    advice: 'put the value in an annotation',
  };
}

/**
 * In a crash loop each failed scrape ends the series, and with it the time that the alert has been pending. A series
 * that the scenario's own faults end says nothing about the rule.
 */
export async function endedByGaps(
  probe: Probe,
  rule: AlertingRule,
  pending: readonly Interval[],
  faults: readonly Span[] = [],
): Promise<DeadEnd | undefined> {
  const { root, text } = rule.expression;
  const healthy = `${numbersOf(opened({ node: root, text }))} unless (${text}\n)`;
  const isEndedByFault = ({ to: end }: Interval) =>
    faults.some(({ from, to }) => end >= from - probe.stepMs && end <= to + probe.stepMs);
  const unprovoked = pending.filter((spell) => !isEndedByFault(spell));
  for (const spells of Map.groupBy(unprovoked, ({ labels }) => keyOf(labels)).values()) {
    const last = spells.slice(-STARTS_MIN);
    // Rules of one name may be pending at the same time.
    if (last.length < STARTS_MIN || last.some(({ from }, i) => i > 0 && from < last[i - 1]!.to)) continue;
    const span = { from: last[0]!.from, to: last.at(-1)!.from };
    const isOwn = (labels: Interval['labels']) => labelsAgree(labels, last[0]!.labels);
    if (!(await probe.results(text, span)).some(isOwn) || (await probe.results(healthy, span)).some(isOwn)) continue;
    const place = { before: '', part: asWritten(text), after: '' };
    const cause = `it was pending ${spells.length} times, and \`for\` restarted because`;
    // Only NaN is unequal to itself.
    const value = `(${opened({ node: root, text })}\n)`;
    if ((await probe.results(`${value} != ${value}`, span)).some(isOwn))
      return {
        ...place,
        when: 'while events are rare',
        cause: `${cause} the range had no event, which gives 0/0`,
        advice: 'make the range longer than the time between two events',
      };
    return {
      ...place,
      when: 'while its series come and go',
      cause: `${cause} the series disappeared, not because the condition cleared`,
      advice: 'bridge the gaps with `last_over_time`',
    };
  }
  return undefined;
}
