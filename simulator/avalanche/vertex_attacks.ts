import type { Prng } from '../../basics/prng.ts';
import { UNSIGNED } from '../../services/avalanche/core/statements.ts';
import {
  type Id,
  type Limits,
  type NodeIndex,
  type Output,
  PARENTS_MAX,
  type Transaction,
  type Vertex,
} from '../../services/avalanche/core/types.ts';
import { simulatedDigest, transactionOf } from './digest.ts';
import type { Insight } from './insight.ts';

type Stated = Output['statements'][number];
type Trouble = Pick<Output, 'statements' | 'messages'>;

const NOTHING: Trouble = { statements: [], messages: [] };
/** One tick in so many. */
const RARITY = 6;
const CHAIN_MAX = 12;
const BURST_MAX = 5;
const GRAPH_MAX = 24;
/** The adversary's own accounts begin here. */
const OWN_ACCOUNT = 500_000;

/**
 * The adversary's attacks with vertices. They cost honest nodes time, and may cost clients their transactions.
 */
export class VertexAttacks {
  readonly #index: NodeIndex;
  readonly #insight: Insight;
  readonly #limits: Limits;
  readonly #random: Prng;
  /** Recent vertices with a very old parent. */
  #onVoid: Vertex[] = [];
  /** This parent is named again and again, also when nodes are about to forget it. */
  #firstParent: Vertex | undefined;

  constructor(index: NodeIndex, insight: Insight, limits: Limits, random: Prng) {
    this.#limits = limits;
    this.#index = index;
    this.#insight = insight;
    this.#random = random;
  }

  /** Vertices that no honest report has as tips. A checkpoint that shows one leads to a parent that may be forgotten. */
  get staleTips(): Id[] {
    return [...new Set(this.#onVoid.filter(({ height }) => height < this.#insight.height).map(({ id }) => id))];
  }

  /** @param mayBurst false for an adversary that steers: vertices at random would spoil its own plan */
  tick(mayBurst: boolean): Trouble {
    if (this.#insight.height > this.#insight.lastAttackHeight) return NOTHING;
    const transaction = this.#insight.someTransaction(this.#random);
    if (transaction === null || this.#random.integer(0, RARITY) > 0) return NOTHING;
    switch (this.#random.integer(0, mayBurst ? 10 : 5)) {
      case 0:
        return { ...NOTHING, statements: [this.#misdate(transaction)] };
      case 1:
        return { ...NOTHING, statements: this.#hideParents(transaction) };
      case 2:
        return this.#askForMissing();
      case 3:
        return { ...NOTHING, statements: this.#buildOnVoid(transaction) };
      case 4:
        return this.#replay();
      case 5:
        return { ...NOTHING, statements: this.#diamond(transaction) };
      case 6:
        return { ...NOTHING, statements: this.#premature() };
      case 7:
        return { ...NOTHING, statements: this.#graph() };
      default:
        return this.#burst(transaction);
    }
  }

  /** A few vertices that are drawn at random from all that it can sign. Each is sent, or named so that nodes ask for it. */
  #burst(ofClient: Transaction): Trouble {
    const random = this.#random;
    const transactions = [ofClient, ...this.#ownRivals()];
    const to = random.integer(0, 2) === 0 ? this.#insight.honest.map(({ index }) => index) : this.#some();
    const vertices: Vertex[] = [];
    const statements: Stated[] = [];
    const messages: Trouble['messages'][number][] = [];
    for (let count = random.integer(1, BURST_MAX + 1); count > 0; count--) {
      const parents = vertices.length > 0 && random.integer(0, 4) === 0 ? [random.pick(vertices).id] : [];
      const vertex = this.#vertex(this.#someHeight(), parents, random.pick(transactions));
      const isNamed = random.integer(0, 2) === 0;
      vertices.push(vertex);
      statements.push({ statement: { type: 'vertex', vertex }, to: isNamed ? [] : to });
      if (isNamed) messages.push({ to, message: { type: 'query', poll: count, vertices: [vertex.id] } });
    }
    return { statements, messages };
  }

  /** A random graph, from a chain to a wide one. Some honest processes get it, parents first or parents last. */
  #graph(): Stated[] {
    if (this.#insight.isHealed) return [];
    const random = this.#random;
    const width = random.pick([1, 2, GRAPH_MAX]);
    const height = this.#someHeight();
    const vertices: Vertex[] = [];
    for (let count = random.integer(2, GRAPH_MAX + 1); count > 0; count--) {
      const latest = vertices.slice(-width);
      const parents = new Set(latest.slice(0, PARENTS_MAX).map(() => random.pick(latest).id));
      vertices.push(this.#vertex(height, [...parents], this.#insight.someTransaction(random)!));
    }
    if (random.integer(0, 4) === 0) vertices.reverse();
    const to = [...new Set([...this.#some(), ...this.#some()])];
    return vertices.map((vertex) => ({ statement: { type: 'vertex', vertex }, to }));
  }

  /** Two rivals that no client has asked for, new ones at each height. There are none once the faults are healed. */
  #ownRivals(): Transaction[] {
    const { height, isHealed } = this.#insight;
    return isHealed ? [] : [0, 1].map((payload) => transactionOf(OWN_ACCOUNT + height, [0], payload));
  }

  /** Mostly a height at which something changes: that of the chain, or one at the edge of a limit. */
  #someHeight(): number {
    const { vertexHeights, votingHeights } = this.#limits;
    const edge = this.#random.pick([0, 0, 0, 1, 1 - votingHeights, 2 - vertexHeights, vertexHeights]);
    return Math.max(0, this.#insight.height + edge + this.#random.pick([-1, 0, 0, 0, 1]));
  }

  /** A client's transaction in a vertex that will soon be void, or that comes from the future. */
  #misdate(transaction: Transaction): Stated {
    const height = Math.max(0, this.#insight.height + this.#random.integer(-this.#limits.vertexHeights, 3));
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

  /** Three vertices that wait for the next checkpoint, because their root does. The last is reached in two ways. */
  #diamond(transaction: Transaction): Stated[] {
    const { height } = this.#insight;
    const root = this.#vertex(height + 1, [], transaction);
    const side = this.#vertex(height, [root.id], transaction);
    const parents = [root.id, side.id].slice(0, this.#limits.parents);
    const tip = this.#vertex(height, parents, transaction);
    return [root, side, tip].map((vertex) => ({ statement: { type: 'vertex', vertex } }));
  }

  /** A transaction whose sequence is beyond the window of its account, so that its vertex waits until it is void. */
  #premature(): Stated[] {
    if (this.#insight.isHealed) return [];
    const transaction = transactionOf(OWN_ACCOUNT - 1, [this.#limits.sequenceWindow], 0);
    return [{ statement: { type: 'vertex', vertex: this.#vertex(this.#insight.height, [], transaction) } }];
  }

  /** A vertex that is voted on, with a parent so old that no snapshot needs it. */
  #buildOnVoid(transaction: Transaction): Stated[] {
    const { height } = this.#insight;
    const fresh = this.#vertex(0, [], transaction);
    this.#firstParent ??= fresh;
    const parent = this.#onVoid.length % 2 === 0 ? this.#firstParent : fresh;
    const child = this.#vertex(height, [parent.id], transaction);
    this.#onVoid = [...this.#onVoid.filter((each) => each.height > height - this.#limits.vertexHeights), child];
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
