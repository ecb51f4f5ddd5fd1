/** What the faults of a scenario with `judge: safety` have to show. Single injections may find no target, or come too late. */
import type { FaultRecord } from './record.ts';

/** The start of the error of an injection whose heal has failed. */
export const NOT_HEALED = 'could not be healed';

export function hasFailedToHeal({ error }: FaultRecord): boolean {
  return error?.startsWith(NOT_HEALED) === true;
}

/** Whether the effect of the injection was seen, and it has ended as planned. */
export function tookEffect({ effect, noEffect, healedAt, undoneAt }: FaultRecord): boolean {
  return effect !== undefined && noEffect === undefined && (healedAt ?? undoneAt) !== undefined;
}
