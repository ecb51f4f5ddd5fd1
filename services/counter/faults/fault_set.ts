import { messages, misbehaviour, object } from '../../kit/fault_schema.ts';

/**
 * Misbehaviours of a node, for alerts that no fault from outside can trigger.
 *
 * | misbehaviour | what the node does |
 * |---|---|
 * | `lose-increments` | answers one operation in ten with success, and does not count it |
 * | `forget-idempotency` | ignores the `Idempotency-Key` |
 * | `garble` | publishes one delta in twenty with a wrong byte |
 * | `miscount` | adds 1 to the counters of every twentieth delta that it applies |
 */
export const MISBEHAVIOURS = ['lose-increments', 'forget-idempotency', 'garble', 'miscount'] as const;
export type Misbehaviour = (typeof MISBEHAVIOURS)[number];

export const NODE_FAULT_KINDS = ['message_loss', 'message_duplication', 'message_reordering', 'misbehave'] as const;

/** JSON Schema of the `NodeFaultSet`s that this node takes: its messages are those that the stream sends it. */
export const faultSetSchema = object({
  messages: object(messages),
  misbehaviour: misbehaviour(MISBEHAVIOURS),
});
