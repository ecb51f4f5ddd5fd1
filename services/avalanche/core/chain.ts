import { fail } from '../../../basics/assert.ts';
import type { ChainSnapshot, Height, Id, Limits, Spending, Vertex } from './types.ts';

/** The changes that a checkpoint makes. They are the same at every node; see `resolve.ts`. */
export interface Resolution {
  /** The transactions that become final. No two of them are rivals. */
  readonly final: readonly Spending[];
  readonly contested: readonly Spending[];
  /** Vertices whose transactions are all decided from here on. */
  readonly settled: readonly Id[];
}

/** The state before the first checkpoint. */
export const BEGINNING: ChainSnapshot = { height: 0, last: '', accounts: [], settled: [], contested: [] };

/** The chain for those that only read it: all but the voter. */
export type ChainView = Omit<Chain, 'spend' | 'advance'>;

/** The state that all nodes share after a checkpoint. */
export class Chain {
  readonly #limits: Limits;
  #height: Height;
  #last: Id;
  #contested: readonly Spending[];
  /** By account: all sequences below this one are spent. */
  readonly #bases = new Map<Id, number>();
  /** Spent sequences above the base, for the few accounts that have any; fewer than `sequenceWindow` each. */
  readonly #above = new Map<Id, Set<number>>();
  readonly #settled: Map<Id, Height>;

  constructor(limits: Limits, snapshot = BEGINNING) {
    this.#limits = limits;
    this.#height = snapshot.height;
    this.#last = snapshot.last;
    this.#contested = snapshot.contested;
    for (const [id, base, above] of snapshot.accounts) {
      this.#bases.set(id, base);
      if (above.length > 0) this.#above.set(id, new Set(above));
    }
    this.#settled = new Map(snapshot.settled);
  }

  /** Height of the last checkpoint. */
  get height(): Height {
    return this.#height;
  }

  /** Id of the last checkpoint. */
  get last(): Id {
    return this.#last;
  }

  get contested(): readonly Spending[] {
    return this.#contested;
  }

  /** `premature`: too far beyond the account's first unspent sequence. */
  stateOf({ account, sequences }: Spending): 'open' | 'spent' | 'premature' {
    const base = this.#bases.get(account) ?? 0;
    const above = this.#above.get(account);
    for (const sequence of sequences) if (sequence < base || above?.has(sequence)) return 'spent';
    return sequences.at(-1)! < base + this.#limits.sequenceWindow ? 'open' : 'premature';
  }

  /** Whether a vertex has to wait for a later checkpoint. Its issuer may be ahead of this node. */
  isPremature({ height, transactions }: Vertex): boolean {
    return height > this.#height || transactions.some((each) => this.stateOf(each) === 'premature');
  }

  /** Whether a vertex is young enough to get votes, and children. */
  isRecent({ height }: Pick<Vertex, 'height'>): boolean {
    return height > this.#height - this.#limits.votingHeights;
  }

  /** Whether a vertex has expired for the next checkpoint. The transactions of such a vertex must be issued again. */
  isVoid({ height }: Pick<Vertex, 'height'>): boolean {
    return height <= this.#height + 1 - this.#limits.vertexHeights;
  }

  /** Whether all its transactions were decided at one of the last `vertexHeights` checkpoints. */
  isSettled(vertex: Id): boolean {
    return this.#settled.has(vertex);
  }

  /** The checkpoint that has settled a vertex. It is above the vertex's own height. */
  settledAt(vertex: Id): Height | undefined {
    return this.#settled.get(vertex);
  }

  /** Spends the inputs of a transaction that is final. */
  spend({ id, account, sequences }: Spending): void {
    let base = this.#bases.get(account) ?? 0;
    let above = this.#above.get(account);
    for (const sequence of sequences) {
      if (sequence < base || above?.has(sequence)) fail(`${id}: sequence ${sequence} of ${account} is spent twice`);
      if (sequence === base) base += 1;
      else above = (above ?? new Set<number>()).add(sequence);
    }
    if (above !== undefined) {
      while (above.delete(base)) base += 1;
      if (above.size === 0) this.#above.delete(account);
      else this.#above.set(account, above);
    }
    this.#bases.set(account, base);
  }

  /** Goes on to the next checkpoint, whose final transactions have been spent. */
  advance(checkpoint: Id, { contested, settled }: Omit<Resolution, 'final'>): void {
    this.#height += 1;
    this.#last = checkpoint;
    this.#contested = contested;
    for (const vertex of settled) this.#settled.set(vertex, this.#height);
    for (const [vertex, height] of this.#settled) {
      // They were added in the order of heights.
      if (height > this.#height - this.#limits.vertexHeights) break;
      this.#settled.delete(vertex);
    }
  }

  snapshot(): ChainSnapshot {
    return {
      height: this.#height,
      last: this.#last,
      accounts: [...this.#bases].map(([id, base]) => [
        id,
        base,
        [...(this.#above.get(id) ?? [])].sort((a, b) => a - b),
      ]),
      settled: [...this.#settled],
      contested: this.#contested,
    };
  }
}
