/** What the faults and nodes of a scenario with `judge: safety` have to show. Single injections may find no target, or come too late. */
import { rivalsText } from './bridge.ts';
import { recoveryStart } from './permanent_faults.ts';
import { type FaultRecord, injectionName, type RunRecord } from './record.ts';

/** The start of the error of an injection whose heal has failed. */
export const NOT_HEALED = 'could not be healed';

export function hasFailedToHeal({ error }: FaultRecord): boolean {
  return error?.startsWith(NOT_HEALED) === true;
}

/** Whether the effect of the injection was seen, and it has ended as planned. */
export function tookEffect({ effect, noEffect, healedAt, undoneAt }: FaultRecord): boolean {
  return effect !== undefined && noEffect === undefined && (healedAt ?? undoneAt) !== undefined;
}

/** Sentences on what has not come back after the faults: nodes, or else the service. Such a system was hardly tested. */
export function lastingDamage(record: Pick<RunRecord, 'casualties' | 'servesNobody' | 'faults'>): readonly string[] {
  const { casualties, servesNobody, faults } = record;
  if (casualties !== undefined) return casualties;
  const fault = faults.find((each) => recoveryStart(each) !== undefined && each.recoveredAt === undefined);
  if (fault === undefined) return servesNobody ? ['no node served a client when the run ended'] : [];
  const why = fault.rivalLeaders === undefined ? '' : `: ${rivalsText(fault.rivalLeaders)}`;
  return [`the system had not recovered from "${injectionName(fault)}" when the run ended${why}`];
}
