import { hash64 } from '../../../../basics/hash.ts';
import type { Prng } from '../../../../basics/prng.ts';
import type { ConsensusNode, Id, Input, Message, NodeIndex, Output } from '../types.ts';

/**
 * How a node lies in polls: `random` bits; `reject` and `accept` everything; `collude`: all that do so vote alike, whatever they prefer;
 * `sybil`: against its preference, again and again, and under further names where it runs in a process (`accomplices.ts`).
 */
export type VoteAttack = 'random' | 'reject' | 'accept' | 'collude' | 'sybil';

type Letters = Output['messages'];

/** Polls after the one that it was asked in to which a Sybil answers unasked, and how often. */
const STUFFED_POLLS = 4;
const STUFFED_TIMES = 3;

/** Answers queries with lies; in all else the node stays as it is. */
export class LyingVoter implements ConsensusNode {
  readonly #node: ConsensusNode;
  readonly #attack: VoteAttack;
  readonly #random: Prng;

  constructor(node: ConsensusNode, attack: VoteAttack, random: Prng) {
    this.#node = node;
    this.#attack = attack;
    this.#random = random;
  }

  step(input: Input): Output {
    const output = this.#node.step(input);
    const others = output.messages.filter(({ message }) => message.type !== 'votes');
    const count = this.#attack === 'sybil' ? STUFFED_POLLS * STUFFED_TIMES : 1;
    const lie = lieTo(input, output, this.#attack, this.#random);
    if (lie === null) return { ...output, messages: others };
    const lies: Letters = Array.from({ length: count }, (_, i) => ({
      to: lie.to,
      message: { ...lie.message, poll: lie.message.poll + (i % STUFFED_POLLS) },
    }));
    return { ...output, messages: [...others, ...lies] };
  }
}

/** A liar's answer to an input; null unless that is a query. @param honest what the core has put out for it */
export function lieTo(
  input: Input,
  honest: Output,
  attack: VoteAttack,
  random: Prng,
): { readonly to: readonly NodeIndex[]; readonly message: Message & { readonly type: 'votes' } } | null {
  if (input.type !== 'message' || input.message.type !== 'query') return null;
  const { poll, vertices } = input.message;
  const [truth = []] = honest.messages.flatMap(({ message }) => (message.type === 'votes' ? [message.preferred] : []));
  // The core holds a query back while it stores its yes.
  const preferred = vertices.map((id, i) => lyingVotes(attack, id, truth[i] ?? ~0, random));
  return { to: [input.from], message: { type: 'votes', poll, preferred } };
}

/** A liar's answer about a vertex, a bit for each transaction. @param honest what it prefers */
export function lyingVotes(attack: VoteAttack, vertex: Id, honest: number, random: Prng): number {
  switch (attack) {
    case 'random':
      return random.nextUint32();
    case 'reject':
      return 0;
    case 'accept':
      return 0xffffffff;
    case 'collude':
      return hash64(vertex).lo;
    case 'sybil':
      return ~honest;
  }
}
