/** The graph of dependencies between transactions, as columns of numbers. */
import { groupByKey } from '../algorithms/order.ts';
import { NONE } from './steps.ts';

/** The kinds of edge, in the order of how many levels allow them in a cycle. `PROCESS` is the order of a session. */
export const PROCESS = 0;
export const WW = 1;
export const WR = 2;
export const RW = 3;
export type EdgeKind = typeof PROCESS | typeof WW | typeof WR | typeof RW;

/**
 * The nodes below `transactions` are transactions. Each other node is a hub: it stands for `rw` edges from all its
 * sources to all its targets, which would be too many. The edges that leave a hub have the kind `RW`, too.
 */
export interface Graph {
  readonly transactions: number;
  readonly nodes: number;
  /** The edges from `node` are those from `offsets[node]` to before `offsets[node + 1]`, in the order of their kinds. */
  readonly offsets: Int32Array;
  readonly targets: Int32Array;
  readonly kinds: Uint8Array;
  /** The steps that an edge connects; `NONE` at a hub, and for `PROCESS`. */
  readonly sourceSteps: Int32Array;
  readonly targetSteps: Int32Array;
}

/** A dependency of one transaction on another, with the steps that prove it. */
export interface Hop {
  readonly source: number;
  readonly target: number;
  readonly kind: EdgeKind | 'realtime';
  readonly sourceStep: number;
  readonly targetStep: number;
}

export class GraphBuilder {
  readonly #owners: Int32Array;
  readonly #transactions: number;
  #hubs = 0;
  /** For each kind, two numbers for each edge: its ends, as steps, hubs, or the complements of transactions. */
  readonly #ends: [number[], number[], number[], number[]] = [[], [], [], []];

  constructor(owners: Int32Array, transactions: number) {
    this.#owners = owners;
    this.#transactions = transactions;
  }

  /** Returns a new hub, which `add` accepts in place of a step. */
  hub(): number {
    return this.#owners.length + this.#hubs++;
  }

  /** Adds an edge between two steps, unless they are of one transaction. */
  add(kind: EdgeKind, source: number, target: number): void {
    if (this.#nodeOf(source) !== this.#nodeOf(target)) this.#ends[kind].push(source, target);
  }

  /** Adds an edge between two transactions of a session. */
  addSuccession(earlier: number, later: number): void {
    this.#ends[PROCESS].push(~earlier, ~later);
  }

  build(): Graph {
    const ends = this.#ends[PROCESS].concat(this.#ends[WW], this.#ends[WR], this.#ends[RW]);
    const firstWw = this.#ends[PROCESS].length / 2;
    const firstWr = firstWw + this.#ends[WW].length / 2;
    const firstRw = firstWr + this.#ends[WR].length / 2;
    const nodes = this.#transactions + this.#hubs;
    const sources = new Int32Array(ends.length / 2).map((_, edge) => this.#nodeOf(ends[2 * edge]!));
    const { offsets, rows } = groupByKey(sources, nodes);
    const stepAt = (end: number) => (end >= 0 && end < this.#owners.length ? end : NONE);
    const kindOf = (edge: number) => (edge < firstWw ? PROCESS : edge < firstWr ? WW : edge < firstRw ? WR : RW);
    return {
      transactions: this.#transactions,
      nodes,
      offsets,
      targets: rows.map((edge) => this.#nodeOf(ends[2 * edge + 1]!)),
      kinds: new Uint8Array(rows.map(kindOf)),
      sourceSteps: rows.map((edge) => stepAt(ends[2 * edge]!)),
      targetSteps: rows.map((edge) => stepAt(ends[2 * edge + 1]!)),
    };
  }

  #nodeOf(end: number): number {
    if (end < 0) return ~end;
    return end < this.#owners.length ? this.#owners[end]! : this.#transactions + end - this.#owners.length;
  }
}
