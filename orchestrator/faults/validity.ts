/** Decides whether an injection proves anything. Pure. */

import { rivalsText } from '../model/bridge.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { recoveryStart } from '../model/permanent_faults.ts';
import type { FaultRecord } from '../model/record.ts';

/** Returns the reason why a completed injection proves nothing, or undefined if it is valid. */
export function whyInvalid(outcome: FaultRecord, outcomes: readonly FaultRecord[]): string | undefined {
  const { kind, armedAt, injectedAt, recoveredAt, healthBefore, healthAskedAt, isPermanent, rivalLeaders } = outcome;
  if (injectedAt === undefined || recoveryStart(outcome) === undefined) return undefined;
  const struckAt = armedAt ?? injectedAt;
  const explains = (other: FaultRecord) =>
    other !== outcome && (isUnderWay(other, struckAt) || isUnderWay(other, healthAskedAt ?? struckAt));
  if (!isAllReady(healthBefore) && !outcomes.some(explains))
    return `it was injected when only ${healthBefore} nodes were ready`;
  // If the run ends before the objective `recovery` expires, no alert can say whether the recovery was in time.
  if (recoveredAt !== undefined) return undefined;
  const ending = kind === 'operate' ? 'it was accepted' : `it was ${FAULTS[kind].needsNoHeal ? 'complete' : 'healed'}`;
  const what = isPermanent ? 'it is never healed, and the rest of the system' : `${ending}, but the system`;
  const why = rivalLeaders === undefined ? '' : `: ${rivalsText(rivalLeaders, outcome.rivalShard)}`;
  return `${what} had not recovered when the run ended${why}`;
}

/** Whether the time lies between the fault's injection and the end of its recovery. */
function isUnderWay({ injectedAt, recoveredAt }: FaultRecord, time: number): boolean {
  return injectedAt !== undefined && injectedAt <= time && time <= (recoveredAt ?? Number.POSITIVE_INFINITY);
}

/** Whether a count such as `3/3` says that all nodes are ready. */
function isAllReady(health: string | undefined): boolean {
  const [ready, all] = health?.split('/') ?? [];
  return ready === all;
}
