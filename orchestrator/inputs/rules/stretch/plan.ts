/** Chooses the factor of `stretch: auto` for a rule. `check` does so with the planned times, the judge with the real ones. */
import type { SyntaxNode } from '@lezer/common';
import type { Span } from '../../../model/index.ts';
import { type Criterion, formatDuration, isExcused, noticeMs } from '../../../model/index.ts';
import { operands, selectorsOf } from '../expression.ts';
import { type AlertingRule, dependencies, judgedSpan, type RuleSet, ruleSpan } from '../rule_set.ts';
import { SAMPLES_IN_RANGE_MIN } from '../short_range.ts';
import { offsetLengthMs, rangeLengthMs, selectedMetric } from './parts.ts';
import { type Pace, shortenedMs, windowMs } from './shorten.ts';
import { findTraits, type Traits } from './traits.ts';

/** The times of a run, on any one clock. */
export interface Schedule {
  readonly loading: Span;
  readonly faults: readonly (Span & { readonly name: string })[];
  readonly scrapeMs: number;
}

/** The durations of a rule in stretched time. */
export interface Timing {
  readonly pace: Pace;
  /** How far back the rule looks, including any age that it waits for. */
  readonly spanMs: number;
  readonly forMs: number;
  readonly keepFiringForMs: number;
  /** The longest time from a cause to firing. */
  readonly reactionMs: number;
}

export type StretchPlan =
  | { readonly kind: 'as written' }
  | ({ readonly kind: 'stretched'; readonly traits: Traits } & Timing)
  /** No factor is large enough: the rule needs `neededMs` without a break, and the criterion gives it only `hadMs`. */
  | { readonly kind: 'too short'; readonly neededMs: number; readonly hadMs: number }
  | { readonly kind: 'refused'; readonly because: string; readonly traits: Traits };

/** The factors are round numbers, so that runs of about the same length get the same one. */
const FACTORS = Array.from({ length: 8 }, (_, power) =>
  [1, 1.5, 2, 3, 4, 5, 6, 8].map((digit) => digit * 10 ** power).filter(Number.isInteger),
).flat();

const HEARTBEAT = 'it reads no series, like a heartbeat that always fires, so it says nothing about the system';

/** A rule with any `for` must see three samples in a row, so that one bad scrape does not make it fire. */
const SCRAPES_IN_FOR_MIN = 2;

/**
 * Plans how to judge a rule. A rule that fits into the run stays as it is. Any other gets the smallest factor with
 * which it reacts in half of the time that the criterion looks at, or else as quickly as the scrapes allow. The rule
 * must be judgeable.
 */
export function planStretch(rule: AlertingRule, rules: RuleSet, criterion: Criterion, schedule: Schedule): StretchPlan {
  const { scrapeMs } = schedule;
  const traits = findTraits(rule, rules);
  if (selectorsOf(rule.expression).length === 0) return { kind: 'refused', because: HEARTBEAT, traits };
  const roomFor = (afterFaultMs: number) => Math.max(0, ...judgedWindowLengths(criterion, schedule, afterFaultMs));
  const writtenMs = judgedSpan(rule, rules) + rule.forMs + noticeMs(rule.group.intervalMs, scrapeMs);
  const ageMs = traits.age?.limitMs ?? 0;
  const fits = writtenMs + ageMs <= roomFor(writtenMs + ageMs + rule.keepFiringForMs);
  if (fits && traits.age === undefined) return { kind: 'as written' };
  if (!fits && traits.obstacle !== undefined) return { kind: 'refused', because: traits.obstacle, traits };

  const factorMax = fits ? 1 : (traits.comparedMs ?? Number.POSITIVE_INFINITY) / (SAMPLES_IN_RANGE_MIN * scrapeMs);
  const writtenSpanMs = ruleSpan(rule, rules);
  const timingAt = (factor: number) =>
    stretchedTiming(rule, rules, { factor, scrapeMs, stepMs: rules.evaluationIntervalMs }, { writtenSpanMs, ageMs });
  const factors = FACTORS.filter((factor) => factor === 1 || factor <= factorMax);
  const quickest = timingAt(factors.at(-1)!);
  // If the rule must fire, its cause has to last only as long as `for`, because a shorter fault stays visible in its
  // ranges.
  const neededMs = quickest.reactionMs - (criterion.expect === 'firing' ? quickest.spanMs - ageMs : 0);
  // The judge counts the reaction from the end of a fault, and needs two evaluations after it.
  const hadMs = roomFor(quickest.keepFiringForMs + 2 * quickest.pace.stepMs);
  if (traits.age !== undefined && (ageMs > hadMs || neededMs > hadMs))
    return { kind: 'refused', because: ageText(traits.age), traits };
  if (neededMs > hadMs) return { kind: 'too short', neededMs, hadMs };

  // After the last fault the rule should get the time to show that the system has recovered.
  const pieces = judgedWindowLengths(criterion, schedule, 0);
  const lastMs = criterion.outside === undefined ? 0 : pieces.at(-1)!;
  const availableMs = lastMs >= quickest.reactionMs ? lastMs : Math.max(...pieces);
  const totalMs = ({ reactionMs, keepFiringForMs }: Timing) => reactionMs + keepFiringForMs;
  const aimMs = Math.max(availableMs / 2, totalMs(quickest));
  const factor = factors.find((each) => totalMs(timingAt(each)) <= aimMs)!;
  return { kind: 'stretched', traits, ...timingAt(factor) };
}

function ageText({ quoted, limitMs }: NonNullable<Traits['age']>): string {
  const limit = Number.isFinite(limitMs) ? ` with ${formatDuration(limitMs)}` : '';
  return `it compares the age ${quoted}${limit}, but no clock is stretched, and the processes of a run are new`;
}

/**
 * Returns the lengths of the pieces of the load that the criterion looks at, if each fault reaches `afterFaultMs`
 * beyond its end.
 */
function judgedWindowLengths(
  { during, outside }: Criterion,
  { loading, faults }: Schedule,
  afterFaultMs: number,
): number[] {
  const named = faults.filter(({ name }) => name === during);
  // The rule has to fit into each injection.
  if (named.length > 0) return [Math.min(...named.map(({ from, to }) => Math.min(to, loading.to) - from))];
  const pieces: number[] = [];
  let start = loading.from;
  for (const { from, to } of faults.filter((fault) => isExcused(outside, fault)).sort((a, b) => a.from - b.from)) {
    pieces.push(Math.min(from, loading.to) - start);
    start = Math.max(start, to + afterFaultMs);
  }
  return [...pieces, loading.to - start];
}

function stretchedTiming(
  rule: AlertingRule,
  rules: RuleSet,
  pace: Pace,
  fixed: { writtenSpanMs: number; ageMs: number },
): Timing {
  const { writtenSpanMs, ageMs } = fixed;
  const { scrapeMs, stepMs } = pace;
  const spanMs = shortenedSpan(rule, rules, pace);
  // If a range could not be shortened by the whole factor, `for` keeps its proportion to it, so that a single event is
  // no more likely to fire the alert.
  const share = Math.min(1, rule.forMs / Math.max(1, writtenSpanMs));
  const leastMs = Math.max(SCRAPES_IN_FOR_MIN * scrapeMs, Math.round((share * spanMs) / stepMs) * stepMs);
  const forMs = shortenedMs(rule.forMs, pace, leastMs);
  return {
    pace,
    spanMs: spanMs + ageMs,
    forMs,
    keepFiringForMs: shortenedMs(rule.keepFiringForMs, pace, stepMs),
    reactionMs: spanMs + ageMs + forMs + noticeMs(shortenedMs(rule.group.intervalMs, pace, stepMs), scrapeMs),
  };
}

/** Returns how far back the shortened rule looks, through its recording rules. */
function shortenedSpan(rule: AlertingRule, rules: RuleSet, pace: Pace): number {
  const recorded = new Map<string, number>();
  const reach = (node: SyntaxNode, text: string): number => {
    const part = { node, text };
    const inner = operands(node).map((operand) => reach(operand, text));
    const own = windowMs(rangeLengthMs(part), pace) + Math.max(0, windowMs(offsetLengthMs(part), pace));
    return own + Math.max(recorded.get(selectedMetric(part)) ?? 0, ...inner);
  };
  for (const { name, expression } of dependencies(rule, rules))
    recorded.set(name, Math.max(recorded.get(name) ?? 0, reach(expression.root, expression.text)));
  return reach(rule.expression.root, rule.expression.text);
}
