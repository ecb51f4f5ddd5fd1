import type { Prng } from '../../../kit/prng.ts';
import { type Candidate, Conflicts } from '../../../services/avalanche/core/conflicts.ts';
import type { PollParameters } from '../../../services/avalanche/core/parameters.ts';
import { StakeSampler } from '../../../services/avalanche/core/sampler.ts';

/** One of two rivals. */
export type Side = 0 | 1;

/**
 * Tier one alone, in rounds: nodes with one unit of stake each, two rival transactions, sampled polls as in Avalanche, and the core's rule. The last nodes are
 * the adversary's. There are no checkpoints.
 */
export class PollingNetwork {
  readonly parameters: PollParameters;
  readonly nodes: number;
  /** How many are honest: those from 0 on. */
  readonly honest: number;
  readonly #sampler: StakeSampler;
  readonly #random: Prng;
  readonly #members: { readonly conflicts: Conflicts; readonly sides: readonly [Candidate, Candidate] }[];
  /** The side that each honest node preferred when the round began. */
  #answers: readonly Side[] = [];

  /** @param supporters honest nodes that prefer side 0, the first ones; the others prefer side 1 */
  constructor(parameters: PollParameters, nodes: number, adversaries: number, supporters: number, random: Prng) {
    this.parameters = parameters;
    this.nodes = nodes;
    this.honest = nodes - adversaries;
    this.#sampler = new StakeSampler(new Array<number>(nodes).fill(1));
    this.#random = random;
    this.#members = Array.from({ length: this.honest }, (_, node) => {
      const conflicts = new Conflicts(parameters);
      // A node prefers the transaction that it hears of first.
      const first = conflicts.add(RIVALS[node < supporters ? 0 : 1]);
      const second = conflicts.add(RIVALS[node < supporters ? 1 : 0]);
      return { conflicts, sides: node < supporters ? [first, second] : [second, first] };
    });
    this.endRound();
  }

  prefers(node: number, side: Side): boolean {
    return this.#members[node]!.sides[side].isPreferred;
  }

  hasAccepted(node: number, side: Side): boolean {
    return this.#members[node]!.sides[side].isAccepted;
  }

  /** Honest nodes that prefer a side. */
  support(side: Side): number {
    return this.#members.filter(({ sides }) => sides[side].isPreferred).length;
  }

  /**
   * One poll of a node.
   * @param help whose votes the adversary gives: one side, or none
   */
  poll(node: number, help: Side | null): void {
    const votes = [0, 0];
    for (const drawn of this.#sampler.draw(this.parameters.sampleSize, this.#random)) {
      const side = drawn < this.honest ? this.#answers[drawn]! : help;
      if (side !== null) votes[side]! += 1;
    }
    const { conflicts, sides } = this.#members[node]!;
    for (const side of [0, 1] as const) conflicts.record(sides[side], votes[side]!);
  }

  /** From now on the answers show what nodes prefer by now. */
  endRound(): void {
    this.#answers = this.#members.map(({ sides }) => (sides[0].isPreferred ? 0 : 1));
  }
}

const NOTHING = new Uint8Array(0);
const RIVAL = { account: 'a', sequences: [0], payload: NOTHING, publicKey: NOTHING, signature: NOTHING };
const RIVALS = [
  { id: '0', ...RIVAL },
  { id: '1', ...RIVAL },
] as const;
