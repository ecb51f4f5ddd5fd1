/** Each system builds its JSON Schema of `NodeFaultSet` from these parts, with only the faults that its nodes support. */

const YEAR_MS = 365 * 86_400_000;

/** Returns the schema of an object that allows no other properties. */
export function object<P extends Record<string, unknown>>(properties: P) {
  return { type: 'object', properties, additionalProperties: false } as const;
}

export const share = { type: 'number', minimum: 0, maximum: 1 } as const;
/** The shares of a node's incoming messages that are lost, duplicated and reordered. */
export const messages = { loss: share, duplicate: share, reorder: share } as const;

/** @param known the misbehaviours that this system's nodes support */
export function misbehaviour(known: readonly string[]) {
  return { type: 'array', items: { type: 'string', enum: known }, maxItems: known.length } as const;
}

export const clock = object({
  skew_ms: { type: 'number', minimum: -YEAR_MS, maximum: YEAR_MS },
  rate: { type: 'number', minimum: 0.01, maximum: 10 },
});
