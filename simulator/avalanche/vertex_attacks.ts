import type { Prng } from '../../kit/prng.ts';
import { UNSIGNED } from '../../services/avalanche/core/statements.ts';
import {
  type Id,
  type NodeIndex,
  type Output,
  type Transaction,
  VERTEX_HEIGHTS_MAX,
  type Vertex,
} from '../../services/avalanche/core/types.ts';
import { simulatedDigest } from './digest.ts';
import type { Insight } from './insight.ts';

type Stated = Output['statements'][number];
type Trouble = Pick<Output, 'statements' | 'messages'>;

const NOTHING: Trouble = { statements: [], messages: [] };
/** One tick in so many. */
const RARITY = 6;
const CHAIN_MAX = 12;

/**
 * The adversary's attacks with vertices, until the faults are healed. They cost honest nodes time, and may cost clients
 * their transactions.
 */
export class VertexAttacks {
  readonly #index: NodeIndex;
  readonly #insight: Insight;
  readonly #random: Prng;

  constructor(index: NodeIndex, insight: Insight, random: Prng) {
    this.#index = index;
    this.#insight = insight;
    this.#random = random;
  }

  tick(): Trouble {
    const transaction = this.#insight.someTransaction(this.#random);
    if (transaction === null || this.#random.integer(0, RARITY) > 0) return NOTHING;
    switch (this.#random.integer(0, 5)) {
      case 0:
        return { ...NOTHING, statements: [this.#misdate(transaction)] };
      case 1:
        return { ...NOTHING, statements: this.#hideParents(transaction) };
      case 2:
        return this.#askForMissing();
      case 3:
        return { ...NOTHING, statements: this.#buildOnVoid(transaction) };
      default:
        return this.#replay();
    }
  }

  /** A client's transaction in a vertex that will soon be void, or that comes from the future. */
  #misdate(transaction: Transaction): Stated {
    const height = Math.max(0, this.#insight.height + this.#random.integer(-VERTEX_HEIGHTS_MAX, 3));
    return { statement: { type: 'vertex', vertex: this.#vertex(height, [], transaction) }, ...this.#audience() };
  }

  /** A chain of which each node is shown the end at most: the rest it has to ask for. */
  #hideParents(transaction: Transaction): Stated[] {
    const chain: Vertex[] = [];
    for (let length = this.#random.integer(1, CHAIN_MAX); length > 0; length--) {
      const last = chain.at(-1);
      chain.push(this.#vertex(this.#insight.height, last === undefined ? [] : [last.id], transaction));
    }
    return chain.map((vertex, i) => {
      const statement = { type: 'vertex', vertex } as const;
      return i === chain.length - 1 ? { statement, ...this.#audience() } : { statement, to: [] };
    });
  }

  /** A vertex that is voted on, with a parent so old that no snapshot needs it. */
  #buildOnVoid(transaction: Transaction): Stated[] {
    const parent = this.#vertex(0, [], transaction);
    const child = this.#vertex(this.#insight.height, [parent.id], transaction);
    return [parent, child].map((vertex) => ({ statement: { type: 'vertex', vertex } }));
  }

  /** Whoever is asked about a vertex that he does not know will want it. */
  #askForMissing(): Trouble {
    const vertices: Id[] = [this.#insight.someVertex(this.#random)?.id ?? 'none', `none${this.#random.integer(0, 9)}`];
    const message = { type: 'query', poll: this.#random.integer(0, 99), vertices } as const;
    return { ...NOTHING, messages: [{ to: this.#some(), message }] };
  }

  /** Something that was said before, perhaps long ago, by anybody. */
  #replay(): Trouble {
    const vertex = this.#insight.someVertex(this.#random);
    return vertex === null ? NOTHING : { ...NOTHING, statements: [{ statement: { type: 'vertex', vertex } }] };
  }

  #vertex(height: number, parents: readonly Id[], transaction: Transaction): Vertex {
    const content = { issuer: this.#index, height, parents, transactions: [transaction] };
    return { ...content, id: simulatedDigest.vertex(content), signature: UNSIGNED };
  }

  /** Everybody, or one. */
  #audience(): { readonly to?: readonly NodeIndex[] } {
    return this.#random.integer(0, 3) === 0 ? {} : { to: this.#some() };
  }

  #some(): NodeIndex[] {
    return [this.#random.pick(this.#insight.honest).index];
  }
}
