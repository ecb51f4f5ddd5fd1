/** Says what the run itself shows about a rule that is too slow for it. Pure. */

import type { Schedule } from '../../inputs/rules/stretch/plan.ts';
import type { Traits } from '../../inputs/rules/stretch/traits.ts';
import { type Criterion, isExcused } from '../../model/scenario.ts';
import { noticeMs } from '../../model/scrape_times.ts';
import { lengthOf, longest } from '../../model/spans.ts';
import type { CriterionResult, Interval } from '../../model/verdict.ts';
import type { AlertLife } from '../alert_state.ts';
import { judgeCriterion } from '../evaluate.ts';
import type { RuleData, RuleFacts, RunFacts } from '../inputs.ts';
import { at } from '../sentence.ts';

/** A rule as it was evaluated on the run's own samples. */
export interface Written {
  readonly rule: RuleFacts;
  readonly data: RuleData;
  readonly run: RunFacts;
  readonly traits: Traits;
  readonly schedule: Schedule;
}

/**
 * Returns the criterion's result by the firings that a range of a few seconds does not explain. A count that is too high
 * already can only grow, an age that began to fire under load is not the youth of a new process, and what began after the
 * load is in no continuation.
 */
export function judgeCertainFirings(criterion: Criterion, written: Written): CriterionResult {
  const { rule, data, run, traits } = written;
  const isCount = traits.readsEvents && traits.isRising && !traits.followsTrend && !traits.isMomentary;
  const isCertain = (from: number) =>
    isCount || (traits.age !== undefined && from > settledAt(written)) || isLate(from, written);
  const firing = data.life.firing.filter((fired) => {
    const from = beginOf(fired, data.life);
    return isCertain(from) && !isExcusedAt(from, criterion, written);
  });
  const facts = { ...data, life: { pending: [], firing }, disagreement: null };
  return judgeCriterion({ ...criterion, outside: undefined }, rule, facts, run);
}

/** Objects to a condition that began as the load ended, and had no time to fire. */
export function lateCondition(criterion: Criterion, written: Written): string | undefined {
  const { data, run } = written;
  // A condition that came and went under load is in the continuations.
  const usualMs = lengthOf(longest(data.life.pending.filter(({ to }) => to <= run.loading.to)));
  const pending = data.life.pending.find(
    (each) =>
      isLate(each.from, written) &&
      each.to > data.grid.toMs &&
      lengthOf(each) > 2 * usualMs &&
      !isExcusedAt(each.from, criterion, written),
  );
  return (
    pending &&
    `its condition became true at ${at(pending.from, run.loading)}, as the load ended, and stayed true until the end: make the run longer, or mark it \`not_judged\``
  );
}

/** Whether the rule's condition held from the start, as `time() - process_start_time_seconds < 60` does. */
export function heldAsProcessWasNew(written: Written): boolean {
  const { pending, firing } = written.data.life;
  return written.traits.age !== undefined && [...pending, ...firing].some(({ from }) => from <= settledAt(written));
}

function settledAt({ rule, data, schedule }: Written): number {
  return Math.max(schedule.loading.from, data.grid.fromMs) + noticeMs(rule.intervalMs, schedule.scrapeMs);
}

/** A rule that asks for enough traffic holds on a healthy system once the load is over, and a trend of seconds says little. */
function isLate(from: number, { traits, schedule }: Written): boolean {
  return (
    from > schedule.loading.to - schedule.scrapeMs && !traits.followsTrend && (traits.isRising || !traits.readsEvents)
  );
}

/** A rule with a long range remembers a fault for the rest of the run, so only an instant one is judged after it. */
function isExcusedAt(time: number, { outside }: Criterion, { rule, run, schedule }: Written): boolean {
  const afterMs = rule.spanMs + noticeMs(rule.intervalMs, schedule.scrapeMs);
  return run.faults.some((fault) => isExcused(outside, fault) && fault.from <= time && time <= fault.to + afterMs);
}

/** When the condition of a firing began to hold. */
function beginOf(fired: Interval, { pending }: AlertLife): number {
  const key = ({ labels }: Interval) => JSON.stringify(labels);
  return pending.find((before) => before.to === fired.from && key(before) === key(fired))?.from ?? fired.from;
}
