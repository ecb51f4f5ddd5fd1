import type { ConsensusNode, Id, Input, NodeIndex, Output } from '../../services/avalanche/core/types.ts';
import type { Insight } from './insight.ts';
import type { AdaptivePolls } from './types.ts';

/** Answers each query with what hurts most, given what every honest node prefers just then. */
export class AdaptiveVoter implements ConsensusNode {
  readonly #node: ConsensusNode;
  readonly #polls: AdaptivePolls;
  readonly #insight: Insight;

  constructor(node: ConsensusNode, polls: AdaptivePolls, insight: Insight) {
    this.#node = node;
    this.#polls = polls;
    this.#insight = insight;
  }

  step(input: Input): Output {
    const output = this.#node.step(input);
    // The node inside answers a query that it holds in a later step.
    const messages = output.messages.filter(({ message }) => message.type !== 'votes');
    if (input.type === 'message' && input.message.type === 'query') {
      const { from, message } = input;
      const preferred = message.vertices.map((id) => this.#votes(id, from));
      messages.push({ to: [from], message: { type: 'votes', poll: message.poll, preferred } });
    }
    return { ...output, messages };
  }

  #votes(vertex: Id, asker: NodeIndex): number {
    let votes = 0;
    for (const [bit, { id }] of (this.#insight.vertex(vertex)?.transactions ?? []).entries())
      if (this.#says(id, asker)) votes |= 1 << bit;
    return votes;
  }

  #says(id: Id, asker: NodeIndex): boolean {
    const rivals = this.#insight.rivalsOf(id);
    switch (this.#polls) {
      case 'hold':
        return this.#insight.prefers(asker, id);
      case 'split': {
        const support = this.#insight.support(id);
        return rivals.some((rival) => this.#insight.support(rival) > support);
      }
      case 'divide': {
        const earlier = rivals.filter((rival) => rival < id).length;
        return (asker + earlier) % 2 === 0;
      }
    }
  }
}
