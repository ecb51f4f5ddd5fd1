/** Parts of the JSON Schemas of `NodeFaultSet`: each system's nodes take those faults that they can have. */

const YEAR_MS = 365 * 86_400_000;

/** Nothing beside the properties. */
export function object<P extends Record<string, unknown>>(properties: P) {
  return { type: 'object', properties, additionalProperties: false } as const;
}

export const share = { type: 'number', minimum: 0, maximum: 1 } as const;
export const clockSkew = { type: 'number', minimum: -YEAR_MS, maximum: YEAR_MS } as const;
/** The shares of a node's incoming messages that are lost, duplicated and reordered. */
export const messages = { loss: share, duplicate: share, reorder: share } as const;

/** @param known the misbehaviours that this system's nodes support */
export function misbehaviour(known: readonly string[]) {
  return { type: 'array', items: { type: 'string', enum: known }, maxItems: known.length } as const;
}
