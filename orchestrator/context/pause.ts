/** Computes the record of a resumed run. */

import { waitsForCall } from '../model/crash_points.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { type FaultRecord, initialFaultRecords, type RunRecord } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';

/** How long the load must run again before judging resumes, so that the rules' ranges are filled. */
export const WARM_UP_MS = 20_000;

/** The load profiles that can be resumed: their rate is the same at any point of the load. */
const PROFILES = ['steady', 'smoke', 'soak'];

/** Returns the reason why a run of the scenario cannot be resumed after these injections, or undefined if it can. */
export function whyNotResumable(
  { load, faults, startFrom }: Scenario,
  records: readonly FaultRecord[] = [],
): string | undefined {
  if (!PROFILES.includes(load.profile))
    return `its load has the profile ${load.profile}, not one of ${PROFILES.join(', ')}`;
  const lasting = faults.find(({ kind }) => !FAULTS[kind].isResumable);
  if (lasting !== undefined) return `it has the fault ${lasting.kind}`;
  if (faults.some(waitsForCall)) return 'it has a crash point';
  const permanent = records.find(({ isPermanent, healthBefore }) => isPermanent && healthBefore !== undefined);
  // Taking over undoes every fault, which would bring the lost nodes back.
  if (permanent !== undefined) return `its fault "${permanent.name}" is active and is never healed`;
  return startFrom === undefined ? undefined : 'its nodes start from the previous release';
}

/**
 * Rewinds the record to the last moment at which no fault was under way, and opens a pause there. Later faults are
 * injected again.
 * @param lastSeen when the killed orchestrator was last scraped
 */
export function withPause(record: RunRecord, lastSeen: number, until: number): RunRecord {
  const { phases, faults, scenario, pauses = [] } = record;
  const loading = phases.find(({ name }) => name === 'loading')!;
  const last = pauses.at(-1);
  const start = Math.max(last?.to ?? loading.from, beforeFaults(Math.min(lastSeen, loading.to ?? lastSeen), faults));
  const isStillPaused = last !== undefined && lastSeen <= last.to;
  const { from, killedAt } = isStillPaused ? last : { from: start, killedAt: Math.max(start, lastSeen) };
  const planned = scenario.faults.flatMap(initialFaultRecords);
  // A failed injection is not retried.
  const isOver = ({ recoveredAt = from, error }: FaultRecord) => recoveredAt < from || error !== undefined;
  return {
    ...record,
    phases: [...phases.slice(0, phases.indexOf(loading)), { name: 'loading', from: loading.from }],
    pauses: [...(isStillPaused ? pauses.slice(0, -1) : pauses), { from, killedAt, to: until }],
    faults: faults.map((fault, place) => (isOver(fault) ? fault : planned[place]!)),
    checkers: undefined,
    verdict: undefined,
  };
}

function beforeFaults(time: number, faults: readonly FaultRecord[]): number {
  const underWay = faults.find(
    ({ injectedAt = time, recoveredAt = time, error }) =>
      error === undefined && injectedAt < time && recoveredAt >= time,
  );
  return underWay === undefined ? time : beforeFaults(underWay.injectedAt!, faults);
}
