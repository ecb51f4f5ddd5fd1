/**
 * Finds one quantity with which an alert can be brought to fire and to stay silent. The estimate of PromQL here only
 * aims the behaviours at the alert's limit. It decides no result: Prometheus does.
 */
import type { SyntaxNode } from '@lezer/common';
import type { Prng } from '../../../../basics/prng.ts';
import { computedDuration } from '../../../inputs/rules/computed_duration.ts';
import { calledFunction, children, operands, parseExpression, textOf } from '../../../inputs/rules/expression.ts';
import type { Alert } from './rules.ts';
import { limitAround, type Source, selects } from './sources.ts';

/** A source in a steady state. `level` is an age for a timestamp, and NaN without a series. `pace` is per second. */
export interface Steady {
  level: number;
  pace: number;
}

export interface Lever {
  /** The state of each source while the lever is not moved. */
  readonly state: readonly Steady[];
  readonly source: number;
  readonly field: keyof Steady;
  readonly good: number;
  readonly bad: number;
  /** The value between `good` and `bad` at which the alert turns. Absent if it asks for one value, or for more than 0. */
  readonly limit?: number;
}

/** NaN stands for an empty result. */
type Estimate = (state: readonly Steady[]) => number;

const ATTEMPTS = 300;
const NOW = 2e9;

/** @param traffic the requests per second */
export function findLever(alert: Alert, sources: readonly Source[], traffic: number, prng: Prng): Lever | undefined {
  const estimate = estimator(alert, alert.expr, sources);
  const numbers = (alert.expr.match(/\b\d+(\.\d+)?(e\d+)?\b/g) ?? []).map(Number);
  const variables = sources.flatMap((source, index) =>
    fieldsOf(source, prng).map((field) => ({ source: index, field, values: candidates(source, field, numbers) })),
  );
  variables.sort((a, b) => Number(sources[b.source]!.isTrouble) - Number(sources[a.source]!.isTrouble));
  for (let attempt = 0; attempt < ATTEMPTS && variables.length > 0; attempt++) {
    const state = sources.map((source) => usualState(source, traffic));
    for (let i = 0; i < Math.ceil(attempt / 40); i++) {
      const { source, field, values } = prng.pick(variables);
      state[source]![field] = prng.pick(values);
    }
    for (const { source, field, values } of variables) {
      const fires = (value: number) =>
        !Number.isNaN(estimate(state.map((steady, i) => (i === source ? { ...steady, [field]: value } : steady))));
      const bad = values.find(fires);
      const good = values.find((value) => !fires(value));
      if (bad === undefined || good === undefined) continue;
      return { state, source, field, good, bad, limit: limitBetween(good, bad, fires) };
    }
  }
  return undefined;
}

function fieldsOf({ kind }: Source, prng: Prng): (keyof Steady)[] {
  if (kind === 'gauge' || kind === 'timestamp') return ['level'];
  if (kind === 'counter' || kind === 'resetting') return ['pace'];
  return prng.float() < 0.5 ? ['pace', 'level'] : ['level', 'pace'];
}

const IS_UP = /(^|_)up$/;

function usualState({ kind, name, isTrouble }: Source, traffic: number): Steady {
  const level = IS_UP.test(name) ? 1 : /bytes/.test(name) ? 1e9 : 1000;
  return { level, pace: kind === 'counter' && !isTrouble ? traffic : 0 };
}

function candidates(source: Source, field: keyof Steady, numbers: readonly number[]): number[] {
  const absent = source.mayBeAbsent ? [Number.NaN] : [];
  if (field === 'pace') return source.kind === 'trend' ? [0, 1, -1, 1e7, -1e7] : [0, 0.5, 20, 1e3, 1e6, 1e9];
  if (IS_UP.test(source.name)) return [1, 0, ...absent];
  if (source.kind === 'timestamp') return [1, 1e3, 1e7, -1e8];
  return [0, 1, ...numbers, 500, 1000, 2000, 5e8, 1e9, 2e9, ...absent];
}

function limitBetween(good: number, bad: number, fires: (value: number) => boolean): number | undefined {
  let [silent, firing] = [good, bad];
  for (let i = 0; i < 80; i++) {
    const middle = (silent + firing) / 2;
    if (fires(middle)) firing = middle;
    else silent = middle;
  }
  return Math.abs(firing) > 1e-6 && fires(firing * 0.8) !== fires(firing * 1.25) ? firing : undefined;
}

const filter = (holds: (a: number, b: number) => boolean) => (a: number, b: number) =>
  !Number.isNaN(b) && holds(a, b) ? a : Number.NaN;

const OPERATORS: Readonly<Record<string, (a: number, b: number) => number>> = {
  Add: (a, b) => a + b,
  Sub: (a, b) => a - b,
  Mul: (a, b) => a * b,
  // A division by 0 is no state to aim at.
  Div: (a, b) => (b === 0 ? Number.NaN : a / b),
  Eql: filter((a, b) => a === b),
  Neq: filter((a, b) => a !== b),
  Gtr: filter((a, b) => a > b),
  Gte: filter((a, b) => a >= b),
  Lss: filter((a, b) => a < b),
  Lte: filter((a, b) => a <= b),
  And: filter(() => true),
  Or: (a, b) => (Number.isNaN(a) ? b : a),
  Unless: (a, b) => (Number.isNaN(b) ? a : Number.NaN),
};

/** Estimates the value of an expression in a steady state, as if each of its parts had one series. */
function estimator(alert: Alert, expr: string, sources: readonly Source[]): Estimate {
  const { root, text } = parseExpression(expr);
  const sum = (node: SyntaxNode, field: keyof Steady, isCounted = (_: Source) => true): Estimate => {
    if (node.name !== 'VectorSelector') return sum(operands(node)[0]!, field, isCounted);
    const selector = textOf(node, text);
    const recorded = alert.recordings.get(selector.split('{')[0]!);
    if (recorded !== undefined) return estimator(alert, recorded, sources);
    const read = [...sources.keys()].filter(
      (i) => isCounted(sources[i]!) && sources[i]!.series.some((labels) => selects(selector, labels)),
    );
    const value = (i: number, { [field]: own }: Steady) => (sources[i]!.kind === 'timestamp' ? NOW - own : own);
    return (state) => (read.length === 0 ? Number.NaN : read.reduce((total, i) => total + value(i, state[i]!), 0));
  };
  const call = (node: SyntaxNode, name: string, parts: readonly Estimate[]): Estimate => {
    const [first, second] = parts as [Estimate, Estimate];
    const inner = operands(node).at(name === 'histogram_quantile' ? 1 : 0)!;
    const range = inner?.getChild('DurationExpr');
    const seconds = range ? computedDuration(range, text)! / 1000 : 0;
    if (name === 'time') return () => NOW;
    if (name.startsWith('absent')) return (state) => (Number.isNaN(first(state)) ? 1 : Number.NaN);
    if (name === 'clamp_min') return (state) => Math.max(first(state), second(state));
    if (name === 'histogram_quantile') {
      const buckets = bucketsIn(inner);
      const [slow, limit] = [sum(buckets, 'pace', ({ isTrouble }) => isTrouble), limitAround(node, text)];
      const all = sum(buckets, 'pace');
      return (state) => (slow(state) / all(state) > 1 - first(state) ? 2 * limit : limit / 2);
    }
    if (!/^(i?rate|deriv|increase|delta|changes|resets|predict_linear)$/.test(name)) return parts.at(0) ?? (() => 0);
    const pace = sum(inner, 'pace');
    if (name === 'predict_linear') return (state) => first(state) + pace(state) * second(state);
    return /rate|deriv/.test(name) ? pace : (state) => pace(state) * seconds;
  };
  const bucketsIn = (node: SyntaxNode): SyntaxNode =>
    node.name === 'VectorSelector' ? node : bucketsIn(operands(node).at(node.name === 'BinaryExpr' ? 0 : -1)!);
  const visit = (node: SyntaxNode): Estimate => {
    if (node.name === 'VectorSelector') return sum(node, 'level');
    const written = textOf(node, text);
    if (node.name === 'NumberDurationLiteral' || node.name === 'StringLiteral') return () => Number(written);
    const parts = operands(node).map(visit);
    const last = parts.at(-1)!;
    if (node.name === 'FunctionCall') return call(node, calledFunction(node, text), parts);
    if (node.name === 'UnaryExpr') return (state) => -last(state);
    if (node.name === 'AggregateExpr' && written.startsWith('count')) return (state) => 0 * last(state) + 1;
    if (node.name !== 'BinaryExpr') return last;
    const operate = children(node).flatMap(({ name }) => OPERATORS[name] ?? [])[0] ?? (() => Number.NaN);
    const result: Estimate = (state) => operate(parts[0]!(state), last(state));
    return node.getChild('BoolModifier') === null ? result : (state) => Number(!Number.isNaN(result(state)));
  };
  return visit(root);
}
