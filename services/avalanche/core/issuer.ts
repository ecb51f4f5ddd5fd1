import type { Prng } from '../../../kit/prng.ts';
import type { Chain } from './chain.ts';
import { type Conflicts, inputsOf } from './conflicts.ts';
import { type Graph, VERTICES_OF_ISSUER_MAX } from './graph.ts';
import type { Outbox } from './outbox.ts';
import { UNSIGNED } from './statements.ts';
import { type ConsensusConfig, type Digest, type Id, TRANSACTIONS_MAX, type Transaction } from './types.ts';

/** Makes vertices of what clients submit, and of what has lost its vertex. */
export class Issuer {
  readonly #config: ConsensusConfig;
  readonly #digest: Digest;
  readonly #random: Prng;
  readonly #chain: Chain;
  readonly #conflicts: Conflicts;
  readonly #graph: Graph;
  /** What clients have submitted here and no checkpoint has decided. */
  readonly #submitted = new Map<Id, Transaction>();
  /** What waits for the next vertex. */
  readonly #pending = new Map<Id, Transaction>();
  /** Preferred transactions in no virtuous vertex, by the tick at which this node issues them again: not all do it at once. */
  #loose = new Map<Id, number>();
  #nextTick = 0;

  constructor(config: ConsensusConfig, digest: Digest, random: Prng, chain: Chain, conflicts: Conflicts, graph: Graph) {
    this.#config = config;
    this.#digest = digest;
    this.#random = random;
    this.#chain = chain;
    this.#conflicts = conflicts;
    this.#graph = graph;
  }

  /** Sees to it that the transaction is decided, whatever becomes of the vertices that hold it. */
  submit(transaction: Transaction): void {
    const { id } = transaction;
    if (this.#submitted.has(id) || this.#chain.stateOf(transaction) !== 'open') return;
    this.#submitted.set(id, transaction);
    if (this.#conflicts.get(id) === undefined) this.#pending.set(id, transaction);
  }

  /** It is decided. */
  forget(id: Id): void {
    this.#submitted.delete(id);
    this.#pending.delete(id);
  }

  tick(tick: number, outbox: Outbox): void {
    if (tick % this.#config.repeatTicks === 0) this.#findLoose(tick);
    if (tick >= this.#nextTick) this.issue(tick, outbox);
  }

  /** Makes a vertex, if anything waits for one. */
  issue(tick: number, outbox: Outbox): void {
    if (this.#pending.size === 0 || this.#graph.countOf(this.#config.index) >= VERTICES_OF_ISSUER_MAX) return;
    this.#nextTick = tick + this.#config.vertexTicks;
    const transactions = this.#take(outbox);
    if (transactions.length === 0) return;
    const content = {
      issuer: this.#config.index,
      height: this.#chain.height,
      parents: this.#graph.parents(this.#random),
      transactions,
    };
    outbox.state({ type: 'vertex', vertex: { ...content, id: this.#digest.vertex(content), signature: UNSIGNED } });
  }

  /** Up to `TRANSACTIONS_MAX` without rivals among each other; the others wait for the next vertex. */
  #take(outbox: Outbox): Transaction[] {
    const taken: Transaction[] = [];
    const inputs = new Set<string>();
    for (const [id, transaction] of this.#pending) {
      if (taken.length === TRANSACTIONS_MAX) break;
      const own = inputsOf(transaction);
      if (own.some((input) => inputs.has(input))) continue;
      this.#pending.delete(id);
      if (this.#chain.stateOf(transaction) !== 'open') {
        outbox.tell({ type: 'rejected', transaction: id, wasAccepted: false });
        this.#submitted.delete(id);
        continue;
      }
      for (const input of own) inputs.add(input);
      taken.push(transaction);
    }
    return taken;
  }

  #findLoose(tick: number): void {
    for (const [id, transaction] of this.#submitted)
      if (this.#conflicts.get(id) === undefined) this.#pending.set(id, transaction);
    const loose = new Map<Id, number>();
    for (const { transaction } of this.#graph.loose().keys()) {
      const { id } = transaction;
      const due =
        this.#loose.get(id) ??
        tick + this.#random.integer(1, this.#config.stakes.length + 1) * this.#config.repeatTicks;
      if (tick < due) loose.set(id, due);
      else this.#pending.set(id, transaction);
    }
    this.#loose = loose;
  }
}
