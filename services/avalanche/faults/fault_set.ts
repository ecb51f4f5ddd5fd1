import { messages, misbehaviour, object, share } from '../../kit/fault_schema.ts';
import type { Attacks } from '../core/byzantine/misbehave.ts';

/**
 * The attacks that hosted nodes can be told to run. They apply to `hosting.misbehaving_share` of the nodes, or to all
 * if that is absent. Several attacks combine into one attack on polls and one on checkpoints.
 */
const ATTACKS = {
  votes_random: { votes: 'random' },
  votes_reject: { votes: 'reject' },
  votes_accept: { votes: 'accept' },
  votes_collude: { votes: 'collude' },
  votes_sybil: { votes: 'sybil' },
  checkpoints_withhold: { checkpoints: 'withhold' },
  checkpoints_equivocate: { checkpoints: 'equivocate' },
} as const satisfies Readonly<Record<string, Attacks>>;

type Attack = keyof typeof ATTACKS;

/**
 * Misbehaviours of the whole process, independent of its nodes: `garble` corrupts one in ten frames that it sends,
 * `corrupt_record` corrupts a record of its archive, `claim_final` tells clients that every transaction is final, and
 * `dawdle` delays each input by 5 ms per node.
 */
const OF_PROCESS = ['garble', 'corrupt_record', 'claim_final', 'dawdle'] as const;

export type Misbehaviour = Attack | (typeof OF_PROCESS)[number];
export const MISBEHAVIOURS: readonly Misbehaviour[] = [...(Object.keys(ATTACKS) as Attack[]), ...OF_PROCESS];

export const NODE_FAULT_KINDS = ['message_loss', 'message_duplication', 'message_reordering', 'misbehave'] as const;

/** JSON Schema of the `NodeFaultSet`s that this process takes: its messages are those of other processes. */
export const faultSetSchema = object({
  messages: object(messages),
  hosting: object({ misbehaving_share: share }),
  misbehaviour: misbehaviour(MISBEHAVIOURS),
});

/** The attacks that a node runs under these misbehaviours; null if there are none. */
export function attacksIn(misbehaviours: readonly string[]): Attacks | null {
  const attacks = misbehaviours.flatMap((name) => (name in ATTACKS ? [ATTACKS[name as Attack]] : []));
  return attacks.length === 0 ? null : Object.assign({}, ...attacks);
}

/**
 * Whether a node is one of a share: spread evenly over all, so that processes that are told the same have the right number together, and never one
 * too many.
 * @param index among all validators
 */
export function isAmong(index: number, share: number): boolean {
  const upTo = (count: number) => Math.floor(count * share + 1e-9);
  return upTo(index + 1) > upTo(index);
}
