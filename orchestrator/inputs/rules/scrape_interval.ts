/** Fits rule groups to the scrape interval of a production Prometheus: their `interval`, ranges, `for` and annotations. */

import type { SyntaxNode } from '@lezer/common';
import { formatDuration, parseDuration, parsePrometheusDuration } from '../../model/duration.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { durationLiteral } from '../../model/units.ts';
import { conditionsOf } from './conditions.ts';
import {
  binaryOperands,
  calledFunction,
  type Expression,
  operands,
  readExpression,
  selectorsOf,
  textOf,
} from './expression.ts';
import type { FileGroup, FileRule } from './file.ts';
import { SAMPLES_IN_RANGE_MIN } from './short_range.ts';
import { type DurationChange, type Lookback, SAMPLES_IN_OFFSET_MIN, widened } from './widening.ts';

const SUMS_OF_SAMPLES = new Set(['count_over_time', 'sum_over_time']);

/** A rule that cannot be widened without changing its meaning. */
export interface Misfit {
  readonly rule: string;
  /** The reason as a clause. */
  readonly because: string;
  /** The longest scrape interval at which the rule needs no widening. */
  readonly intervalMsMax: number;
}

export interface Fitted {
  readonly groups: readonly FileGroup[];
  /** The names of the rules with a wider range or offset. */
  readonly widened: readonly string[];
  /** The names of the alerts with a longer `for`. */
  readonly slowed: readonly string[];
  readonly misfits: readonly Misfit[];
  /** Warnings about rules that may now miss a fault or report a false one, one sentence each. */
  readonly cautions: readonly string[];
}

interface WideRule {
  readonly written: FileRule;
  readonly name: string;
  readonly expr: string;
  readonly lookbacks: readonly Lookback[];
  readonly metrics: readonly string[];
  readonly cautions: readonly string[];
}

/** Fits the groups to the scrape interval. Groups without an interval are evaluated as often as Prometheus scrapes. */
export function fitToInterval(groups: readonly FileGroup[], intervalMs: number): Fitted {
  const wide = new Map(groups.flatMap(({ rules }) => rules).map((rule) => [rule, wideRule(rule, intervalMs)]));
  const rules = [...wide.values()];
  const changed = rules.filter(({ lookbacks }) => lookbacks.some(isWidened));
  const recordings = Map.groupBy(changed.length === 0 ? [] : rules, ({ written }) => written.record);
  const misfits = rules.flatMap(distortions);
  const slowed: string[] = [];
  const fit = (written: FileRule): FileRule => {
    const rule = wide.get(written)!;
    if (written.alert === undefined) return { ...written, expr: rule.expr };
    const lookbacks = lookbacksBehind(rule, recordings);
    misfits.push(...collisions(rule.name, lookbacks));
    const wait = fitForDuration(written, lookbacks, intervalMs);
    if (isLonger(wait)) slowed.push(rule.name);
    return fittedAlert(rule, lookbacks, wait);
  };
  const fitted = groups.map(({ name, interval, rules, ...rest }) => ({
    name,
    interval: parsePrometheusDuration(interval ?? '0') ? interval : durationLiteral(intervalMs),
    ...rest,
    rules: rules.map(fit),
  }));
  const widenedNames = changed.map(({ name }) => name);
  const cautions = [...new Set(rules.flatMap(({ name, cautions }) => cautions.map((text) => `${name}: ${text}`)))];
  return { groups: fitted, widened: [...new Set(widenedNames)], slowed: [...new Set(slowed)], misfits, cautions };
}

function wideRule(written: FileRule, intervalMs: number): WideRule {
  const expression = readExpression(written.expr);
  const { expr, lookbacks } = widened(expression, intervalMs, written.alert !== undefined);
  return {
    written,
    name: written.alert || written.record || '',
    // The parser's text may have parentheses that the author did not write.
    expr: expr === expression.text ? written.expr : expr,
    lookbacks,
    metrics: selectorsOf(expression).flatMap(({ name }) => name ?? []),
    cautions: [...lookbacks.flatMap(raisedLimit), ...sampleDependences(expression, intervalMs)],
  };
}

function raisedLimit({ limit, range, offset }: Lookback): string[] {
  if (limit === undefined) return [];
  const { fromMs, toMs } = range.fromMs > 0 ? range : offset;
  const change = `${limit.from} in ${formatDuration(fromMs)} became ${limit.to} in ${formatDuration(toMs)}`;
  return [`the limit of ${change}, which a short burst may not reach`];
}

function isLonger({ fromMs, toMs }: DurationChange): boolean {
  return toMs > fromMs;
}

function isWidened({ range, offset }: Lookback): boolean {
  return isLonger(range) || isLonger(offset);
}

/** Returns the lookbacks of a rule and of the recording rules that it reads, directly or not. */
function lookbacksBehind(rule: WideRule, recordings: ReadonlyMap<string | undefined, readonly WideRule[]>): Lookback[] {
  const reached = new Set([rule]);
  for (const { metrics } of reached)
    for (const recording of metrics.flatMap((metric) => recordings.get(metric) ?? [])) reached.add(recording);
  return [...reached].flatMap(({ lookbacks }) => lookbacks);
}

function distortions({ name, lookbacks }: WideRule): Misfit[] {
  return lookbacks
    .filter(({ isDistorted }) => isDistorted)
    .map((lookback) => ({
      rule: name,
      because: `\`${oneLine(lookback)}\` would mean something else over ${formatDuration(lookback.range.toMs || lookback.offset.toMs)}`,
      intervalMsMax: intervalMsMax(lookback),
    }));
}

/** Finds two windows on one series that widening would make the same, so that nothing is left to compare. */
function collisions(rule: string, lookbacks: readonly Lookback[]): Misfit[] {
  const alike = Map.groupBy(lookbacks, ({ subject, range, offset }) => `${range.toMs} ${offset.toMs} ${subject}`);
  return [...alike.values()].flatMap(([first, ...others]) => {
    const other = others.find(
      ({ range, offset }) => range.fromMs !== first!.range.fromMs || offset.fromMs !== first!.offset.fromMs,
    );
    if (other === undefined) return [];
    const because = `\`${oneLine(first!)}\` and \`${oneLine(other)}\` would become the same`;
    return [{ rule, because, intervalMsMax: Math.min(intervalMsMax(first!), intervalMsMax(other)) }];
  });
}

function oneLine({ text }: Lookback): string {
  return text.replaceAll(/\s+/g, ' ');
}

function intervalMsMax({ range, offset }: Lookback): number {
  const limits = [range.fromMs / SAMPLES_IN_RANGE_MIN, offset.fromMs / SAMPLES_IN_OFFSET_MIN];
  return Math.min(...limits.filter((ms) => ms > 0));
}

/**
 * Computes the new `for` of an alert. Any `for` must cover two scrapes, so that one bad sample does not make the alert
 * fire. It also grows in proportion to a widened range, in which a short event stays visible for longer.
 */
function fitForDuration(alert: FileRule, lookbacks: readonly Lookback[], intervalMs: number): DurationChange {
  const fromMs = parsePrometheusDuration(alert.for ?? '0') ?? 0;
  const ranges = lookbacks.map(({ range }) => range).filter(isLonger);
  // One event is visible for a range less two intervals. If one event could make the alert fire before, it must still
  // be able to.
  const shareOf = (range: DurationChange) =>
    fromMs < range.fromMs ? Math.min((fromMs / range.fromMs) * range.toMs, range.toMs - 2 * intervalMs) : range.toMs;
  const neededMs = Math.max(intervalMs, ...ranges.map(shareOf));
  const isEnough = fromMs === 0 || fromMs >= neededMs;
  return { fromMs, toMs: isEnough ? fromMs : Math.ceil(neededMs / intervalMs) * intervalMs };
}

function fittedAlert({ written, expr }: WideRule, lookbacks: readonly Lookback[], wait: DurationChange): FileRule {
  const alert = { ...written, expr, ...(isLonger(wait) ? { for: durationLiteral(wait.toMs) } : {}) };
  if (written.annotations === undefined) return alert;
  const stretches = lookbacks.flatMap(({ range, offset, isScaledBack }) =>
    [range, offset].map((stretch) => (isScaledBack ? { ...stretch, toMs: stretch.fromMs } : stretch)),
  );
  // A duration in the text may be a threshold, too, in seconds or in milliseconds.
  const numbers = [...written.expr.matchAll(/(?<![\w.])\d+(\.\d+)?(?![\w.])/g)].map(([text]) => Number(text));
  const thresholds = numbers.flatMap((number) => [number, number * 1000]).map((ms) => ({ fromMs: ms, toMs: ms }));
  const meanings = Map.groupBy([...stretches, wait, ...thresholds], ({ fromMs }) => fromMs);
  const annotations = Object.entries(written.annotations).map(([name, text]) => [
    name,
    name.endsWith('_url') ? text : withDurations(text, meanings),
  ]);
  return { ...alert, annotations: Object.fromEntries(annotations) };
}

/** Matches a template, which is left alone, or a duration: `10s`, `10 s`, `2 minutes`, and `minute` in `the last minute`. */
const DURATION_IN_TEXT =
  /\{\{.*?\}\}|(?<![\w.,:/=-])(\d+)( ?)(s|secs?|seconds?|m|mins?|minutes?)\b|(?<=\b(?:last|past) )minute\b/gs;

/** Rewrites each duration in the text that can mean only one thing. */
function withDurations(text: string, meanings: ReadonlyMap<number, readonly DurationChange[]>): string {
  return text.replaceAll(DURATION_IN_TEXT, (found, amount = '1', space = ' ', unit = 'm') => {
    if (found.startsWith('{{')) return found;
    const [first, ...others] = meanings.get(parseDuration(`${amount}${unit[0]}`)!) ?? [];
    if (first === undefined || !isLonger(first) || others.some(({ toMs }) => toMs !== first.toMs)) return found;
    return space === '' ? durationLiteral(first.toMs) : formatDuration(first.toMs);
  });
}

/**
 * Describes each such comparison in one clause. The rule is not changed, because only its author knows the interval
 * that it was written for.
 */
function sampleDependences(expression: Expression, intervalMs: number): string[] {
  if (intervalMs <= SCRAPE_MS) return [];
  const interval = formatDuration(intervalMs);
  return conditionsOf(expression).flatMap(({ value, comparison }) => {
    const limit = Number(comparison?.limit);
    if (!(limit > 0)) return [];
    const { root, text } = readExpression(value);
    const node = innermost(root, text);
    const shown = `\`${textOf(node, text).replaceAll(/\s+/g, ' ')}\``;
    if (limit > 1 && addsUpSamples(node, text))
      return [`${shown} grows with the number of samples, and there is one every ${interval}`];
    if (limit * 1000 < SAMPLES_IN_OFFSET_MIN * intervalMs && isAge(node, text))
      return [
        `${shown} is compared with ${formatDuration(limit * 1000)}, and grows by ${interval} between two scrapes`,
      ];
    return [];
  });
}

/** Returns the expression within parentheses, and within the aggregations that keep its scale. */
function innermost(node: SyntaxNode, text: string): SyntaxNode {
  const aggregation = node.getChild('AggregateOp');
  const keepsScale = aggregation !== null && /^(sum|min|max|avg)$/i.test(textOf(aggregation, text));
  return node.name === 'ParenExpr' || keepsScale ? innermost(operands(node).at(-1)!, text) : node;
}

function addsUpSamples(node: SyntaxNode, text: string): boolean {
  if (node.name !== 'FunctionCall' || !SUMS_OF_SAMPLES.has(calledFunction(node, text))) return false;
  // A subquery with a step has its own number of samples.
  const [range] = operands(node);
  return range?.name !== 'SubqueryExpr' || range.getChildren('DurationExpr').length < 2;
}

function isAge(node: SyntaxNode, text: string): boolean {
  return (
    node.getChild('Sub') !== null && node.name === 'BinaryExpr' && textOf(binaryOperands(node)[0], text) === 'time()'
  );
}
