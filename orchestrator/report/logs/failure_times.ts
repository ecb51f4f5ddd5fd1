/** Says when a run failed, and when all was well. The logs of these times are compared. */

import { analysisOf } from '../../inputs/rules/analysis.ts';
import type { ExitRecord } from '../../model/exits.ts';
import { reasonsOf } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { intersect, subtract, union } from '../../model/spans.ts';
import { worstFirst } from '../../model/timeline/worst.ts';
import type { CriterionResult, EpochMs, Span } from '../../model/verdict.ts';
import { reportWindow } from '../input.ts';
import { differencesAfterFaults } from './suspects.ts';

export interface FailureTimes {
  /** The start of the load. */
  readonly start: EpochMs;
  /** The failures, with the time that led up to them and the faults that they met. */
  readonly failing: readonly Span[];
  /** The load before the first failure, without faults. */
  readonly well: readonly Span[];
  /** Whether the writes of `well` are lost, too. The cause may then have been there from the start. */
  readonly isWellInDoubt: boolean;
  /** Whether a checker has found wrong data. */
  readonly isOfData: boolean;
  /** The times of the faults, with the recovery from each. */
  readonly faults: readonly Span[];
  /** The last part of the load, if the system has not recovered by then from a fault that was healed. */
  readonly unhealed: readonly Span[];
  /** The moments at which something turned: a failure began or ended, a fault struck or healed, a role changed. */
  readonly turns: readonly EpochMs[];
}

/** A rule sees its cause late, by its range and the scrapes. */
const ALERT_LEAD_MS = 15_000;
/** A node may log its trouble before the first operation suffers from it. */
const FINDING_LEAD_MS = 4000;
/** A node logs a moment before or after its clients notice, and k6 begins a moment before its start is recorded. */
export const SLACK_MS = 1000;
const AFTER_FAULT_MS = 3000;
const ONSET_MS = 10_000;

/**
 * Returns null if the run passed, or if nothing in it failed.
 * @param failedRequests when the requests of a plain script failed or were too slow
 */
export function findFailureTimes(record: RunRecord, failedRequests: readonly Span[] = []): FailureTimes | null {
  const { verdict, exits = [], members = [] } = record;
  if (verdict === undefined || verdict.result === 'pass') return null;
  const run = reportWindow(record);
  const faults = faultSpans(record, run.to);
  const failed = verdict.criteria.filter(({ result }) => result === 'fail');
  const reasons = reasonsOf(verdict);
  const isReason = ({ name }: ExitRecord) =>
    !verdict.findings.some(({ subject, isRemark }) => isRemark && subject === name);
  const differences = differencesAfterFaults(record);
  const last = record.faults.findLast(({ healedAt }) => healedAt !== undefined);
  const loadEnd = record.load?.to ?? run.to;
  const isUnhealed =
    last !== undefined &&
    last.healedAt! < loadEnd &&
    (differences.length > 0 || reasons.some(({ kind, result }) => kind === 'recovery' && result === 'fail'));
  // The cause of an incident is logged around its start, and its symptoms all the time.
  const onset = worstFirst(record.incidents)
    .slice(0, 1)
    .map(({ from, to }) => ({
      from: from - Math.min(FINDING_LEAD_MS, (from - run.from) / 5),
      to: Math.min(to, from + ONSET_MS),
      at: from,
    }));
  const dated = [
    ...onset,
    ...failed.flatMap((criterion) => criterionSpans(criterion, run.from, faults)),
    ...exits.filter((exit) => !exit.isAllowed && isReason(exit)).map(({ at }) => ({ from: at - SLACK_MS, to: at })),
    // The cause of what stays different lies in the fault before it.
    ...differences.map(({ span }) => ({
      from: faults.findLast(({ from }) => from <= span.from)?.from ?? span.from,
      to: span.to,
    })),
    ...record.faults.flatMap(({ notBack, injectedAt }) =>
      notBack?.result === 'fail' ? { from: injectedAt!, to: loadEnd } : [],
    ),
    ...failedRequests,
  ];
  if (dated.length === 0 && verdict.result !== 'fail') return null;
  const undated = faults.length > 0 ? faults : [run];
  const spans = dated.length > 0 ? dated : undated;
  const padded = union(spans.map(({ from, to }) => ({ from: from - SLACK_MS, to: to + SLACK_MS })));
  const failing = union([...padded, ...faults.filter((fault) => intersect([fault], padded).length > 0)]);
  const turns = [
    ...padded.flatMap(({ from, to }) => [from + SLACK_MS, to - SLACK_MS]),
    ...onset.map(({ at }) => at),
    ...failed.flatMap(({ provenBy }) => provenBy?.from ?? []),
    ...record.faults.flatMap(({ injectedAt, healedAt }) => [injectedAt ?? [], healedAt ?? []].flat()),
    ...members.flatMap(({ states }) => states.slice(1).map(({ at }) => at)),
  ];
  return {
    start: run.from,
    failing,
    well: subtract([{ from: run.from, to: failing[0]!.from }], faults),
    isWellInDoubt: failed.some((criterion) => isLostFromStart(criterion, run.from)),
    isOfData: failed.some(({ provenBy }) => provenBy !== undefined),
    faults,
    unhealed: isUnhealed ? [{ from: (last.healedAt! + loadEnd) / 2, to: loadEnd }] : [],
    turns: turns.filter((at) => distance(at, failing) === 0),
  };
}

/** The milliseconds from a time to the nearest of the spans; infinite if there is none. */
export function distance(at: EpochMs, spans: readonly Span[]): number {
  let nearest = Number.POSITIVE_INFINITY;
  for (const { from, to } of spans) nearest = Math.min(nearest, Math.max(0, from - at, at - to));
  return nearest;
}

function faultSpans({ faults }: RunRecord, end: EpochMs): Span[] {
  return faults.flatMap(({ injectedAt, healedAt = end, recoveredAt = end }) =>
    injectedAt === undefined ? [] : [{ from: injectedAt, to: Math.max(healedAt, recoveredAt) + AFTER_FAULT_MS }],
  );
}

function criterionSpans(criterion: CriterionResult, start: EpochMs, faults: readonly Span[]): Span[] {
  const { provenBy, expr, firing, pending, outside } = criterion;
  if (provenBy !== undefined) {
    const from = isLostFromStart(criterion, start) ? provenBy.to : provenBy.from;
    return [{ from: from - Math.min(FINDING_LEAD_MS, (from - start) / 5), to: provenBy.to }];
  }
  // A checker's alert fires after the load, which says nothing of when the damage was done.
  if (analysisOf({ expr }).metrics.includes('gameday_checker_pending')) return [];
  const pendingSince = new Map(pending.map(({ from, to }) => [to, from]));
  const all = union(firing);
  const unexcused = outside === undefined ? all : all.filter((span) => subtract([span], faults).length > 0);
  return (unexcused.length > 0 ? unexcused : all).map(({ from, to }) => {
    const since = pendingSince.get(from) ?? from;
    // Half of the time before it is left to compare with.
    return { from: since - Math.min(ALERT_LEAD_MS, (since - start) / 2), to };
  });
}

/** A node that drops its data loses all writes up to that moment, so only the last of them dates the cause. */
function isLostFromStart({ provenBy }: CriterionResult, start: EpochMs): boolean {
  return provenBy !== undefined && provenBy.from < start + 2 * SLACK_MS;
}
