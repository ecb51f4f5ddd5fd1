import type { Prng } from '../../../basics/prng.ts';
import { StakeSampler } from './sampler.ts';
import { type Side, Snowflake, type SnowflakeParameters } from './snowflake.ts';

/**
 * Sampled polls as in Avalanche, in rounds: nodes with one unit of stake each, and two rival transactions. The last
 * nodes are the adversary's. There are no checkpoints.
 */
export class PollingNetwork {
  readonly parameters: SnowflakeParameters;
  readonly nodes: number;
  /** How many are honest: those from 0 on. */
  readonly honest: number;
  readonly #sampler: StakeSampler;
  readonly #random: Prng;
  readonly #members: readonly Snowflake[];
  /** The side that each honest node preferred when the round began. */
  #answers: readonly Side[] = [];

  /** @param supporters honest nodes that prefer side 0, the first ones; the others prefer side 1 */
  constructor(parameters: SnowflakeParameters, nodes: number, adversaries: number, supporters: number, random: Prng) {
    this.parameters = parameters;
    this.nodes = nodes;
    this.honest = nodes - adversaries;
    this.#sampler = new StakeSampler(new Array<number>(nodes).fill(1));
    this.#random = random;
    this.#members = Array.from(
      { length: this.honest },
      (_, node) => new Snowflake(parameters, node < supporters ? 0 : 1),
    );
    this.endRound();
  }

  prefers(node: number, side: Side): boolean {
    return this.#members[node]!.preference === side;
  }

  hasAccepted(node: number, side: Side): boolean {
    return this.#members[node]!.isAccepted && this.prefers(node, side);
  }

  /** Honest nodes that prefer a side. */
  support(side: Side): number {
    return this.#members.filter(({ preference }) => preference === side).length;
  }

  /**
   * One poll of a node.
   * @param help whose votes the adversary gives: one side, or none
   */
  poll(node: number, help: Side | null): void {
    const votes: [number, number] = [0, 0];
    for (const drawn of this.#sampler.draw(this.parameters.sampleSize, this.#random)) {
      const side = drawn < this.honest ? this.#answers[drawn]! : help;
      if (side !== null) votes[side] += 1;
    }
    this.#members[node]!.record(...votes);
  }

  /** From now on the answers show what nodes prefer by now. */
  endRound(): void {
    this.#answers = this.#members.map(({ preference }) => preference);
  }
}
