/**
 * What a run with `judge: safety` must show about its faults and nodes. A single injection may find no target or come
 * too late without spoiling the run.
 */
import { rivalsText } from './bridge.ts';
import { recoveryStart } from './permanent_faults.ts';
import { type FaultRecord, injectionName, type RunRecord } from './record.ts';

/** The error of an injection starts with this text if the fault could not be healed. */
export const NOT_HEALED = 'could not be healed';

export function hasFailedToHeal({ error }: FaultRecord): boolean {
  return error?.startsWith(NOT_HEALED) === true;
}

/** Whether the effect of the injection was seen, and it has ended as planned. */
export function tookEffect({ effect, noEffect, healedAt, undoneAt }: FaultRecord): boolean {
  return effect !== undefined && noEffect === undefined && (healedAt ?? undoneAt) !== undefined;
}

/**
 * Returns a sentence for each node that did not come back after the faults, or else one if the service did not. Such a
 * run has hardly tested the system.
 */
export function lastingDamage(
  record: Pick<RunRecord, 'casualties' | 'servesNobody' | 'excusedOutage' | 'isLeftBroken' | 'faults'>,
): readonly string[] {
  const { casualties, servesNobody, excusedOutage, isLeftBroken, faults } = record;
  if (casualties !== undefined) return casualties;
  if (excusedOutage !== undefined) return [excusedOutage];
  const fault = faults.find((each) => recoveryStart(each) !== undefined && each.recoveredAt === undefined);
  if (fault === undefined && servesNobody) return ['no node served a client when the run ended'];
  if (fault === undefined) return isLeftBroken ? ['several nodes said that they lead when the run ended'] : [];
  const why = fault.rivalLeaders === undefined ? '' : `: ${rivalsText(fault.rivalLeaders, fault.rivalShard)}`;
  return [`the system had not recovered from "${injectionName(fault)}" when the run ended${why}`];
}
