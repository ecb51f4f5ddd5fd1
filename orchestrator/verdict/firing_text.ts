/** Describes the firings of an alert: when, for how long, with which value against which limit, and where. Pure. */
import { counted } from '../../basics/counted.ts';
import { calledFunction, readExpression } from '../inputs/rules/expression.ts';
import { comparisonOf } from '../inputs/rules/limit.ts';
import {
  formatApart,
  formatRuleValue,
  isMeasure,
  objectiveIn,
  objectiveText,
  placesOfLabels,
  ruleUnit,
} from '../inputs/rules/text.ts';
import { formatDuration } from '../model/duration.ts';
import { lengthOf, union } from '../model/spans.ts';
import type { Interval, Span } from '../model/verdict.ts';
import type { RuleFacts, RunFacts } from './inputs.ts';
import { at, underFault } from './sentence.ts';

type QuotedRule = Pick<RuleFacts, 'expr' | 'lowIsBad' | 'annotations'>;
type Circumstances = Pick<RunFacts, 'faults' | 'loading' | 'objectives' | 'objectivesAt' | 'names'>;

/** The part of a firing that a criterion looks at, with the worst value in that part. */
export interface Firing extends Interval {
  /** When the alert began to fire, which may be before that part. */
  readonly since: number;
}

/** A longer expression is not quoted in a sentence. */
const QUOTED_LENGTH_MAX = 70;

/**
 * Returns a text such as `fired for 12 s (+31 s to +43 s) during the fault "leader-dies"; highest value 249 ms, limit 125
 * ms (from the objective write p99 250 ms), at nodes 0, 1 and 2`. It describes the uninterrupted episode that contains
 * `first`, and counts the other episodes.
 */
export function describeFirings(
  first: Span,
  all: readonly Firing[],
  rule: QuotedRule,
  run: Circumstances,
): { readonly reason: string; readonly subjects: readonly Interval['labels'][] } {
  const episodes = union(all);
  const holds = (span: Span, { from }: Span) => span.from <= from && from < span.to;
  const episode = episodes.find((span) => holds(span, first))!;
  const told = all.filter((firing) => holds(episode, firing));
  const others = all.filter((firing) => !holds(episode, firing));
  const since = told.reduce((earliest, firing) => Math.min(earliest, firing.since), episode.from);
  const parts = [
    `fired for ${formatDuration(lengthOf(episode))} (${spanText(episode, run)})${underFault(episode, run.faults)}`,
    since < episode.from ? `, and had been firing since ${at(since, run.loading)}` : '',
    describeValue(told, rule, run),
    otherTimes(others, run),
  ];
  const subjects = new Map([...told, ...others].map(({ labels }) => [JSON.stringify(labels), labels]));
  return { reason: parts.join(''), subjects: [...subjects.values()] };
}

/** Describes the slowest recovery, since the times at which that rule fired tell a reader nothing. It is empty without values. */
export function describeSlowRecovery(firings: readonly Firing[]): string {
  const [worst] = firings.filter(({ peak, limit }) => peak && limit).sort((a, b) => b.peak! - a.peak!);
  if (worst?.labels.fault === undefined) return '';
  const [took, objective] = formatApart('seconds', worst.peak!, worst.limit!);
  return `the recovery from the fault "${worst.labels.fault}" took at least ${took}, and the objective is ${objective}`;
}

/** Returns a text such as `; highest value 249 ms, limit 125 ms, at node 0`. */
export function describeValue(firings: readonly Firing[], rule: QuotedRule, run: Circumstances): string {
  return valueText(firings, rule, run) + placeText(firings, run);
}

function spanText({ from, to }: Span, { loading }: Circumstances): string {
  return `${at(from, loading)} to ${at(to, loading)}`;
}

function placeText(firings: readonly Firing[], { names }: Circumstances): string {
  const place = placesOfLabels(
    firings.map(({ labels }) => labels),
    names,
  );
  return place === '' ? '' : `, at ${place}`;
}

function otherTimes(firings: readonly Firing[], run: Circumstances): string {
  const episodes = union(firings);
  if (episodes.length === 0) return '';
  const whole = { from: episodes[0]!.from, to: episodes.at(-1)!.to };
  return `; ${counted(episodes.length, 'more time')} (${spanText(whole, run)})${placeText(firings, run)}`;
}

function valueText(firings: readonly Firing[], rule: QuotedRule, run: Circumstances): string {
  const { expr, annotations, lowIsBad } = rule;
  const [worst] = firings
    .filter(({ peak }) => peak !== null)
    .sort((a, b) => (lowIsBad ? a.peak! - b.peak! : b.peak! - a.peak!));
  if (worst === undefined || !isMeasure(expr, annotations)) return '';
  const comparison = comparisonOf(readExpression(expr));
  const unit = ruleUnit(annotations, expr);
  const measured = (value: string) => measuredText(value, rule, unit === null ? comparison?.value : undefined);
  // A limit of 0 adds no information, so it is left out.
  if (!worst.limit) return `; ${measured(formatRuleValue(worst.peak!, annotations, expr))}`;
  const [value, limit] = formatApart(unit, worst.peak!, worst.limit);
  return `; ${measured(value)}, ${limitText(limit, comparison?.limit ?? '', firings, run)}`;
}

/** Whether the expression is a series or its last value, and computes nothing. */
function isBare(expr: string): boolean {
  const { root, text } = readExpression(expr);
  return root.name === 'VectorSelector' || calledFunction(root, text) === 'last_over_time';
}

/** @param expr the side of the comparison that gives the limit */
function limitText(limit: string, expr: string, firings: readonly Firing[], run: Circumstances): string {
  const objective = objectiveIn(expr, run.objectives);
  if (objective === null) return `limit ${limit}`;
  if (isBare(expr)) return `objective ${objective.name} ${limit}`;
  // A fault may have an objective of its own, so its value is quoted only if it did not change meanwhile.
  const times = firings.flatMap(({ since, to }) => [since, to]);
  const [stated, ...others] = new Set(
    times.map((time) => objectiveText(expr, run.objectivesAt?.(time) ?? run.objectives)),
  );
  return `limit ${limit} (from the objective ${(others.length === 0 && stated) || objective.name})`;
}

/**
 * Says what the value is: by the annotation `measures`, by its unit, or by the expression that gives it.
 * @param source that expression, if the value has no unit
 */
function measuredText(value: string, { annotations, lowIsBad }: QuotedRule, source: string | undefined): string {
  if (annotations.measures) return `${annotations.measures.trim()}: ${lowIsBad ? 'down' : 'up'} to ${value}`;
  const extreme = `${lowIsBad ? 'lowest' : 'highest'} value ${value}`;
  const quoted = source?.replaceAll(/\s+/g, ' ');
  return quoted === undefined || quoted.length > QUOTED_LENGTH_MAX ? extreme : `${extreme} of \`${quoted}\``;
}
