/** Derives the phases, fault windows and reasons of a run from `run.json`. Pure. */

import { earlyEndText } from '../model/early_end.ts';
import { instanceOf } from '../model/node_address.ts';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { allowedRecoveryMs, objectiveMs } from '../model/recovery.ts';
import type { Span } from '../model/verdict.ts';
import type { FaultWindow } from './inputs.ts';

/** The load tells of an outage's end up to 1.5 s late, and the metrics may then show its length for 2.5 s. */
const OUTAGE_SHOWN_MS = 4000;

/** The time of the load, and the judged window (load and settling). Null if the load never began. */
export function judgedPhases(
  record: RunRecord,
  queryOffsetMs: number,
): { readonly loading: Span; readonly window: Span } | null {
  const loading = record.phases.find((phase) => phase.name === 'loading');
  if (loading === undefined) return null;
  const settling = record.phases.find((phase) => phase.name === 'settling');
  const end = settling?.to ?? settling?.from ?? loading.to ?? record.interrupted?.at;
  if (end === undefined) return null;
  // Rules are evaluated `queryOffsetMs` in the past, so the end of the run was never evaluated.
  const window = { from: loading.from, to: end - queryOffsetMs };
  return window.to <= window.from
    ? null
    : { window, loading: { from: loading.from, to: Math.min(loading.to ?? end, window.to) } };
}

/**
 * The window of each fault, from its injection to the end of the recovery. The recovery counts for at most the
 * time that is allowed, so that a fault cannot excuse a system that does not recover.
 */
export function faultWindows(record: RunRecord, windowEnd: number): FaultWindow[] {
  return record.faults.flatMap((fault) => {
    if (fault.injectedAt === undefined) return [];
    if (fault.isPermanent) return [permanentWindow(record, fault, objectiveMs(record) ?? 0, windowEnd)];
    const allowedMs = allowedRecoveryMs(record, fault);
    const healed = fault.healedAt ?? windowEnd;
    const recoveredAt = (fault.notBack ? undefined : recoveryEnd(fault)) ?? Number.POSITIVE_INFINITY;
    const recovered = Math.min(recoveredAt, healed + allowedMs);
    const window = { name: fault.name, from: fault.injectedAt, healedAt: healed, to: Math.max(healed, recovered) };
    const undiscovered = record.undiscovered?.findLast(({ from }) => window.from <= from && from <= healed);
    const outage = fault.impact?.outages.findLast(({ to }) => to <= window.to);
    const outageShownUntil = outage && Math.min(outage.to + OUTAGE_SHOWN_MS, healed + allowedMs);
    return [{ ...window, rediscoveredAt: undiscovered?.to, outageShownUntil }];
  });
}

/** Returns when the nodes were ready, or the end of an outage that went on then. One that comes back is not excused. */
function recoveryEnd({ recoveredAt, impact }: FaultRecord): number | undefined {
  if (recoveredAt === undefined) return undefined;
  return impact?.outages.find(({ from, to }) => from < recoveredAt && recoveredAt < to)?.to ?? recoveredAt;
}

/** Returns the window of a fault that is never healed. It excuses only the recovery from its injection. */
function permanentWindow(record: RunRecord, fault: FaultRecord, allowedMs: number, windowEnd: number): FaultWindow {
  const { name, injectedAt: from = windowEnd, serviceRecoveredAt } = fault;
  const recoveredAt = (allowedMs > 0 ? recoveryEnd(fault) : fault.recoveredAt) ?? windowEnd;
  // Without a probe, nodes that are ready do not show that clients are served, so all of the objective counts.
  const seenAt = serviceRecoveredAt === undefined ? Math.max(recoveredAt, from + allowedMs) : recoveredAt;
  const to = allowedMs === 0 ? seenAt : Math.min(seenAt, from + allowedMs);
  const lost = (fault.lost ?? []).map((index) => {
    // A simulated node has no address.
    const { url, target } = record.nodes[index] ?? {};
    return { node: String(index), instance: target?.instance ?? (url && instanceOf(url)) };
  });
  return { name, from, to, healedAt: Math.max(to, windowEnd), lost };
}

/** k6's exit code for a load that crossed a threshold, at its end or, with `abortOnFail`, before. */
export const EXIT_CODE_THRESHOLDS = 99;
/** k6's exit code for a load that ran to its end after the script called `exec.test.fail()`. */
export const EXIT_CODE_CALLED_FAILED = 110;
const COMPLETED_EXIT_CODES = new Set([0, EXIT_CODE_THRESHOLDS, EXIT_CODE_CALLED_FAILED]);

/** Whether k6 ran the load, regardless of its result. */
export function hasLoaded({ load }: RunRecord): boolean {
  return load?.exitCode !== undefined && COMPLETED_EXIT_CODES.has(load.exitCode);
}

/** The reasons why the run was not monitored and judged to its end. */
export function runReasons(record: RunRecord): string[] {
  const reasons = [...record.inconclusive];
  const { error, interrupted, scenario, bridge } = record;
  if (bridge?.bottleneck !== undefined && !bridge.setsPace) reasons.push(bridge.bottleneck);
  if (error !== undefined) reasons.push(`the run failed: ${error.message.split('\n', 1)[0]} (${error.code})`);
  const earlyEnd = earlyEndText(record);
  if (earlyEnd !== undefined) reasons.push(earlyEnd);
  if (scenario.criteria.length === 0 && scenario.others?.only?.length !== 0)
    reasons.push('the scenario has no criteria, so there is nothing to judge');
  // A killed orchestrator records no interruption; its settling phase just has no end.
  if (hasLoaded(record) && interrupted === undefined && error === undefined && !hasSettled(record))
    reasons.push('the run ended before it had settled: the last scrapes and checkers are missing');
  return reasons;
}

function hasSettled({ phases }: RunRecord): boolean {
  return phases.some((phase) => phase.name === 'settling' && phase.to !== undefined);
}
