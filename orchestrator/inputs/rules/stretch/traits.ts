/** Finds the properties of an alerting rule and its recording rules that decide how `stretch: auto` reads its result. */
import { noticeMs } from '../../../model/scrape_times.ts';
import {
  binaryOperands,
  calledFunction,
  isAbsent,
  isComparison,
  operands,
  selectorsOf,
  textOf,
} from '../expression.ts';
import { type AlertingRule, judgedSpan, type RuleSet } from '../rule_set.ts';
import {
  evaluateConstant,
  offsetLengthMs,
  type Part,
  partsIn,
  partsOf,
  quoted,
  selectedMetric,
  withoutParentheses,
} from './parts.ts';

export interface Traits {
  /** Why longer data would not tell what the rule does. */
  readonly obstacle?: string;
  /** Why a firing would say nothing: the rule compares a timestamp with 0. */
  readonly awaitsJob?: string;
  /** Of the ages that the rule compares, the one with the highest limit. An unknown limit is infinite. */
  readonly age?: { readonly quoted: string; readonly limitMs: number; readonly isOfProcess: boolean };
  /** Whether it reads how often something happens, other than in a ratio. */
  readonly readsEvents: boolean;
  /** Whether it only tests if values are too high, so that neither an idle system nor a lack of past makes it fire. */
  readonly isRising: boolean;
  /** Whether it asks how fast a gauge rises or falls. */
  readonly followsTrend: boolean;
  /** Whether it reads only the last two samples of a range. */
  readonly isMomentary: boolean;
  /** Whether it has a negative number or `abs`. */
  readonly expectsNegative: boolean;
  /** Whether its value depends on the number of samples in a range. */
  readonly countsSamples: boolean;
  /** The metrics that it gives to a function for counters. */
  readonly rated: readonly string[];
}

const HEARTBEAT = 'it reads no series, like a heartbeat that always fires, so it says nothing about the system';

const OF_COUNTERS = new Set(['rate', 'irate', 'increase', 'resets']);
const OF_EVENTS = new Set([...OF_COUNTERS, 'delta', 'idelta', 'changes']);
const OF_SAMPLES = new Set(['count_over_time', 'sum_over_time', 'changes', 'resets', 'irate', 'idelta']);
const TRENDS = new Set(['predict_linear', 'deriv', 'double_exponential_smoothing', 'holt_winters']);

const isNegativeNumber = (part: Part) =>
  part.node.name === 'NumberDurationLiteral' && part.text[part.node.from] === '-';

export function findTraits(rule: AlertingRule, rules: RuleSet): Traits {
  const parts = partsOf(rule, rules);
  const calling = (names: ReadonlySet<string>) =>
    parts.filter(({ node, text }) => names.has(calledFunction(node, text)));
  const [age] = parts
    .filter(isAge)
    .map((part) => {
      const whole = part.node.name === 'FunctionCall' ? around(part) : part;
      const isOfProcess = partsIn(whole).some((inner) => /uptime|(start|boot)_time/i.test(selectedMetric(inner)));
      return { quoted: quoted(whole), limitMs: ageLimitMs(part), isOfProcess };
    })
    .sort((a, b) => b.limitMs - a.limitMs);
  return {
    obstacle: obstacleOf(rule, rules),
    awaitsJob: parts.flatMap((part) => awaitedJob(part) ?? [])[0],
    age,
    readsEvents: calling(OF_EVENTS).length > 0 && !parts.some(isRatio),
    isRising: age === undefined && calling(TRENDS).length === 0 && !parts.some(mayHoldWhenIdle),
    isMomentary: calling(new Set(['irate'])).length > 0,
    followsTrend: calling(new Set([...TRENDS, 'delta', 'idelta'])).length > 0,
    expectsNegative:
      calling(new Set(['abs'])).length > 0 ||
      parts.some((part) => part.node.name === 'UnaryExpr' || isNegativeNumber(part)),
    countsSamples: calling(OF_SAMPLES).length > 0,
    rated: calling(OF_COUNTERS).flatMap((call) => partsIn(call).flatMap((part) => selectedMetric(part) || [])),
  };
}

/** Says why the rule cannot be judged in stretched time. Returns undefined if it can. */
export function obstacleOf(rule: AlertingRule, rules: RuleSet): string | undefined {
  if (selectorsOf(rule.expression).length === 0) return HEARTBEAT;
  return partsOf(rule, rules).flatMap((part) => obstacleIn(part) ?? [])[0];
}

/** Whether a run of this length and scrape interval can judge the rule in real time. Its processes are too new for an age. */
export function fitsInto(lengthMs: number, rule: AlertingRule, rules: RuleSet, scrapeMs: number): boolean {
  const reactionMs = judgedSpan(rule, rules) + rule.forMs + noticeMs(rule.group.intervalMs, scrapeMs);
  const isHeartbeat = selectorsOf(rule.expression).length === 0;
  return reactionMs <= lengthMs && !isHeartbeat && findTraits(rule, rules).age === undefined;
}

/** Whether the part divides by something that is measured, or makes a quantile or mean of a histogram. */
function isRatio({ node, text }: Part): boolean {
  if (/^histogram_(quantile|fraction|avg|std)/.test(calledFunction(node, text))) return true;
  return node.getChild('Div') !== null && Number.isNaN(evaluateConstant({ node: binaryOperands(node)[1], text }));
}

const CALENDAR = new Set(['minute', 'hour', 'day_of_week', 'day_of_month', 'day_of_year', 'month', 'year']);
const TIMESTAMP = /(timestamp|last_\w*time)(_seconds)?$/;

function obstacleIn({ node, text }: Part): string | undefined {
  const name = calledFunction(node, text);
  return CALENDAR.has(name) && operands(node).length === 0
    ? `\`${name}()\` depends on when the run takes place`
    : undefined;
}

function awaitedJob(part: Part): string | undefined {
  const { node, text } = part;
  if (!isComparison(node) || node.getChild('Eql') === null) return undefined;
  const [left, right] = binaryOperands(node);
  const isTimestamp = partsIn({ node: left, text }).some((inner) => TIMESTAMP.test(selectedMetric(inner)));
  return isTimestamp && evaluateConstant({ node: right, text }) === 0
    ? `${quoted(part)} waits for a periodic job, which may not have run yet in a new process`
    : undefined;
}

const INSTANT = /_time(stamp)?_seconds$/;

/**
 * Returns whether the part is the time since something. `expiry - time()` is not: what is left does not depend on the
 * run.
 */
function isAge(part: Part): boolean {
  const { node, text } = part;
  if (/uptime/i.test(selectedMetric(part))) return node.parent?.name !== 'MatrixSelector';
  if (calledFunction(node, text) === 'time') {
    const operation = around(part).node;
    return operation.getChild('Sub') === null || operands(operation)[0]!.to >= node.to;
  }
  if (node.name !== 'BinaryExpr' || node.getChild('Sub') === null) return false;
  const [now, since] = binaryOperands(node).map((side) => selectedMetric({ node: withoutParentheses(side), text }));
  return INSTANT.test(now!) && /_(boot|start)_time_seconds$/.test(since!);
}

/** Returns the operation or call of which the part is an operand, or the part itself if it is the root. */
function around({ node, text }: Part): Part {
  let outer = node.parent;
  while (outer?.name === 'ParenExpr' || outer?.name === 'FunctionCallBody') outer = outer.parent;
  return { node: outer === null || outer.type.isTop ? node : outer, text };
}

/** Returns the constant that an age is compared with, in milliseconds. */
function ageLimitMs(part: Part): number {
  const isClock = part.node.name === 'FunctionCall';
  let age = isClock ? around(part) : part;
  if (isClock && age.node.getChild('Sub') === null) return Number.POSITIVE_INFINITY;
  while (around(age).node !== age.node && keepsValue(around(age))) age = around(age);
  const { node, text } = around(age);
  const limits = isComparison(node) ? binaryOperands(node).map((side) => evaluateConstant({ node: side, text })) : [];
  return (limits.find((limit) => limit >= 0) ?? Number.POSITIVE_INFINITY) * 1000;
}

function keepsValue({ node, text }: Part): boolean {
  const operator = node.getChild('AggregateOp');
  return operator !== null && /^(min|max|avg)$/i.test(textOf(operator, text));
}

function mayHoldWhenIdle(part: Part): boolean {
  const { node, text } = part;
  if (isAbsent(node, text) || offsetLengthMs(part) !== 0) return true;
  if (node.getChild('Unless') !== null || node.getChild('Sub') !== null) return true;
  if (!isComparison(node)) return false;
  const limit = evaluateConstant({ node: binaryOperands(node)[1], text });
  if (node.getChild('Neq') !== null) return limit !== 0;
  return Number.isNaN(limit) || (node.getChild('Gtr') === null && node.getChild('Gte') === null);
}
