/** Builds the text of a reason: when an alert fired, for how long, with which value and during which fault. */

import { listText } from '../../kit/list_text.ts';
import { formatRuleValue, isMeasure, labelsText, objectiveText } from '../home/rules/text.ts';
import { formatDuration } from '../model/duration.ts';
import type { Objective } from '../model/scenario.ts';
import type { Interval, Span } from '../model/verdict.ts';
import type { RunFacts } from './inputs.ts';
import { intersect, lengthOf } from './spans.ts';

/** The time from a fault's injection until the system has recovered. */
interface FaultSpan extends Span {
  readonly name: string;
  readonly healedAt?: number;
}

/** Formats a time relative to the start of the load: `+31 s`. */
export function at(time: number, loading: Span): string {
  const ms = time - loading.from;
  return `${ms < 0 ? '−' : '+'}${formatDuration(Math.abs(ms))}`;
}

export function activeFaults(interval: Span, faults: readonly FaultSpan[]): string[] {
  return faults.filter((fault) => fault.from < interval.to && interval.from < fault.to).map((fault) => fault.name);
}

/** The parts of a rule that a reason quotes. */
interface QuotedRule {
  readonly expr: string;
  readonly lowIsBad: boolean;
  readonly annotations: Readonly<Record<string, string>>;
}

interface Circumstances {
  readonly faults: readonly FaultSpan[];
  readonly loading: Span;
  readonly objectives: Readonly<Record<string, Objective>>;
  readonly objectivesAt?: RunFacts['objectivesAt'];
}

/**
 * Describes a firing: `fired for 12 s (+31 s to +43 s) while leader-dies was active; highest value 627 ms, objective
 * write p99 100 ms, at node 1`.
 */
export function describeFiring(
  fired: Interval,
  rule: QuotedRule,
  { faults, loading, objectives, objectivesAt }: Circumstances,
): string {
  const what = labelsText(fired.labels);
  const place = what === '' ? '' : `, at ${what}`;
  const objective = objectiveText(rule.expr, objectivesAt?.(fired.from) ?? objectives);
  const value =
    fired.peak === null || !isMeasure(rule.expr, rule.annotations)
      ? ''
      : `; ${rule.lowIsBad ? 'lowest' : 'highest'} value ${formatRuleValue(fired.peak, rule.annotations)}${objective === null ? '' : `, objective ${objective}`}`;
  const when = `${at(fired.from, loading)} to ${at(fired.to, loading)}`;
  return `fired for ${formatDuration(lengthOf(fired))} (${when})${underFault(fired, faults)}${value}${place}`;
}

/**
 * Relates a span to the faults: ` while leader-dies was active`, `, 3 s of it while …` or
 * `, 5 s after leader-dies was over`.
 */
export function underFault(span: Span, faults: readonly FaultSpan[]): string {
  const broken = faults.map((fault) => ({ ...fault, to: Math.min(fault.healedAt ?? fault.to, fault.to) }));
  const active = namesOf(activeFaults(span, broken));
  if (active !== null) {
    const shared = intersect([span], broken).reduce((sum, piece) => sum + lengthOf(piece), 0);
    const part = shared < lengthOf(span) ? `, ${formatDuration(shared)} of it` : '';
    return `${part} while ${active} active`;
  }
  const recovering = activeFaults(span, faults);
  if (recovering.length > 0) return ` while the system recovered from ${listText([...new Set(recovering)])}`;
  const last = faults.filter((fault) => fault.to <= span.from).sort((a, b) => b.to - a.to)[0];
  return last === undefined
    ? ' with no fault active'
    : `, ${formatDuration(span.from - last.to)} after ${last.name} was over`;
}

/** `leader-dies was`, `a and b were`; null for none. A fault may have been injected several times. */
function namesOf(all: readonly string[]): string | null {
  const names = [...new Set(all)];
  return names.length === 0 ? null : `${listText(names)} ${names.length === 1 ? 'was' : 'were'}`;
}

/** Says which series a rule lacks. An objective is given by its name in the scenario. */
export function describeMissing([first, ...more]: readonly string[], { objectives }: RunFacts): string {
  const objective = /^gameday_objective_(\w+)_(seconds|ratio|per_second)/.exec(first!)?.[1];
  if (objective !== undefined)
    return objective in objectives
      ? `this run has no series for the objective \`${objective}\``
      : `the scenario has no objective \`${objective}\``;
  const others = more.length === 0 ? '' : ` (nor ${more.map((selector) => `\`${selector}\``).join(', ')})`;
  return `no series matched \`${first}\`${others}: silence without data proves nothing`;
}
