import type { FaultRecord } from './record.ts';

/** The error of an injection starts with this text if the fault could not be healed. */
export const NOT_HEALED = 'could not be healed';

export function hasFailedToHeal({ error }: FaultRecord): boolean {
  return error?.startsWith(NOT_HEALED) === true;
}

/** Whether the effect of the injection was seen, and it has ended as planned. */
export function tookEffect({ effect, noEffect, healedAt, undoneAt }: FaultRecord): boolean {
  return effect !== undefined && noEffect === undefined && (healedAt ?? undoneAt) !== undefined;
}
