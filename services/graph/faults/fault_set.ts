import { clock, messages, misbehaviour, object } from '../../kit/fault_schema.ts';

/**
 * The misbehaviours that a node can be told to show: one for each condition that an alert watches and that no external
 * fault can cause.
 *
 * | misbehaviour | what the node does |
 * |---|---|
 * | `lose-writes` | answers one creation in three with success, and does not make it |
 * | `withhold` | tells the others what it has, and sends them nothing of it |
 * | `garble` | sends one letter in ten with a wrong character |
 * | `miscopy` | puts one operation in ten of other nodes into its graph with other properties |
 */
export const MISBEHAVIOURS = ['lose-writes', 'withhold', 'garble', 'miscopy'] as const;
export type Misbehaviour = (typeof MISBEHAVIOURS)[number];

export const NODE_FAULT_KINDS = [
  'message_loss',
  'message_duplication',
  'message_reordering',
  'clock_skew',
  'misbehave',
] as const;

/** JSON Schema of the `NodeFaultSet`s that this node takes: its messages are those that come through the relay. */
export const faultSetSchema = object({
  messages: object(messages),
  clock,
  misbehaviour: misbehaviour(MISBEHAVIOURS),
});
