import type { Height, Transaction } from '../../../../services/avalanche/core/types.ts';
import type { Micros } from '../../../types.ts';
import { BYTES } from '../costs.ts';
import { STORED, VERIFIED } from './events.ts';
import type { Host } from './host.ts';
import { KNOWN, MISSED, ON_ITS_WAY, SharedVertex, STORING } from './ledger.ts';
import type { Visit } from './messages.ts';

/** As `REMIND_MS` of the real host. */
const ASK_AGAIN_US = 250_000;

/** Issues the vertices of one process, and takes in those of the others. */
export class Vertices {
  readonly #process: Host;
  /** By the process that issued them: vertices that did not arrive. They are asked for when that process is heard of. */
  readonly #missed = new Map<number, { readonly vertices: SharedVertex[]; askedUs: Micros }>();
  /** Until then new vertices wait for a parent that was asked for. */
  #blockedUs: Micros = 0;
  /** When the last vertex that has arrived is durable. */
  #durableUs: Micros = 0;
  /** Their votes wait for a checkpoint that their issuers know, or for the last certificate to be durable. */
  #early: Visit[] = [];
  #isStoring = false;
  /** Not settled, in the order in which they came. Between two checkpoints it only grows. */
  known: SharedVertex[] = [];
  /** In those. */
  transactions = 0;

  constructor(host: Host) {
    this.#process = host;
  }

  has(vertex: SharedVertex): boolean {
    return vertex.states[this.#process.index] === KNOWN;
  }

  issue(transactions: readonly Transaction[]): void {
    const { machines, index, costs, network, height, polls, relays, requests, batches } = this.#process;
    const issuedUs = machines.now;
    machines.at(index, costs.issue(transactions.length), () => {
      const { issued } = network.shared;
      const vertex = new SharedVertex(`v${issued.vertices}`, index, height, transactions, machines.count);
      Object.assign(vertex.times, { issuedUs, sentUs: machines.now });
      issued.vertices += 1;
      issued.bytes += vertex.bytes;
      network.ledger.add(vertex);
      batches.stored(transactions);
      this.#take(vertex);
      for (const { id } of transactions) requests.happened({ type: 'processing', transaction: id, vertex: vertex.id });
      relays.spread(vertex, polls.first(vertex));
    });
  }

  /** A client has sent a transaction of another process's vertex here, too. */
  watch(vertex: SharedVertex, transaction: Transaction): void {
    const { conflicts, polls, requests } = this.#process;
    if (conflicts.get(transaction.id) === undefined) conflicts.add(transaction);
    requests.happened({ type: 'processing', transaction: transaction.id, vertex: vertex.id });
    polls.watch(vertex);
  }

  arrived(visit: Visit): void {
    const { machines, index, costs } = this.#process;
    const { vertex } = visit;
    const { length } = vertex.transactions;
    machines.received(index, vertex.bytes);
    this.heardOf(vertex.process);
    const state = vertex.states[index];
    if (state === STORING || state === KNOWN) {
      machines.post(index, Math.max(costs.readAgain(length), state === KNOWN ? 0 : this.#durableUs), STORED, 0, visit);
      return;
    }
    const verifiedUs = costs.read(length);
    if (visit.relay === index) machines.post(index, verifiedUs, VERIFIED, 0, visit);
    vertex.states[index] = STORING;
    this.#durableUs = Math.max(costs.write(verifiedUs, length), this.#blockedUs);
    machines.post(index, this.#durableUs, STORED, 0, visit);
  }

  stored(visit: Visit): void {
    const { height, relays } = this.#process;
    this.#take(visit.vertex);
    if (this.#isStoring || visit.vertex.issuedAt > height) this.#early.push(visit);
    else relays.vote(visit);
  }

  miss(vertex: SharedVertex): void {
    const { index } = this.#process;
    if (vertex.states[index] !== ON_ITS_WAY) return;
    vertex.states[index] = MISSED;
    const missed = this.#missed.get(vertex.process) ?? { vertices: [], askedUs: -ASK_AGAIN_US };
    missed.vertices.push(vertex);
    this.#missed.set(vertex.process, missed);
  }

  heardOf(peer: number): void {
    if (this.#missed.size > 0) this.#ask(peer);
  }

  /** The process knows this checkpoint now. */
  reached(height: Height): void {
    this.known = this.known.filter(({ settledAt }) => settledAt > height);
    this.transactions = this.known.reduce((sum, { transactions }) => sum + transactions.length, 0);
    this.#isStoring = true;
  }

  /** The certificate of this checkpoint is durable. */
  certified(height: Height): void {
    if (height < this.#process.height) return;
    this.#isStoring = false;
    for (const visit of this.#early.splice(0)) this.stored(visit);
  }

  /** Marks every open vertex that was not yet durable here as missed. */
  crash(): void {
    const { network, index } = this.#process;
    this.#blockedUs = this.#durableUs = 0;
    this.#early = [];
    this.#isStoring = false;
    for (const vertex of network.ledger.open) {
      if (vertex.states[index] === STORING) vertex.states[index] = ON_ITS_WAY;
      this.miss(vertex);
    }
  }

  /** The core takes in a durable vertex. */
  #take(vertex: SharedVertex): void {
    const { index, costs, network, conflicts, height } = this.#process;
    if (this.has(vertex)) return;
    vertex.states[index] = KNOWN;
    costs.takeVertex(vertex.transactions.length);
    this.#process.checkpoints.yieldTo(vertex.transactions.length);
    if (vertex.settledAt <= height) return;
    this.known.push(vertex);
    this.transactions += vertex.transactions.length;
    if (!network.shared.hasRivals && vertex.process !== index) return;
    for (const transaction of vertex.transactions)
      if (conflicts.get(transaction.id) === undefined && network.ledger.outcome(transaction, height) === null)
        conflicts.add(transaction);
    this.#process.keepPreferences();
  }

  #ask(peer: number): void {
    const { machines, index } = this.#process;
    const missed = this.#missed.get(peer);
    const roundTripUs = missed === undefined ? 0 : machines.links.roundTripUs(index, peer);
    if (missed === undefined || machines.now < missed.askedUs + roundTripUs + ASK_AGAIN_US) return;
    const wanted = [...missed.vertices];
    const bytes = wanted.reduce((sum, each) => sum + each.bytes, 0);
    // While the answer to the last request waits for the main thread, there is no need for another.
    missed.askedUs = Math.max(machines.resources.freeAt(index), machines.resources.freeAt(peer));
    this.#blockedUs = Math.max(this.#blockedUs, machines.now + roundTripUs);
    machines.send(index, peer, BYTES.want(wanted.length), () =>
      machines.send(peer, index, bytes, () => this.#found(wanted, peer)),
    );
  }

  #found(vertices: readonly SharedVertex[], peer: number): void {
    const { machines, index, costs } = this.#process;
    for (const vertex of vertices.filter(({ states }) => states[index] === MISSED)) {
      const { length } = vertex.transactions;
      vertex.states[index] = STORING;
      this.#durableUs = costs.write(costs.read(length), length);
      machines.at(index, this.#durableUs, () => this.#take(vertex));
    }
    const left = this.#missed.get(peer)?.vertices.filter(({ states }) => states[index] === MISSED) ?? [];
    if (left.length === 0) this.#missed.delete(peer);
    else this.#missed.set(peer, { vertices: left, askedUs: -ASK_AGAIN_US });
  }
}
