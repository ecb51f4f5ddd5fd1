import type { Height, Id, NodeIndex, Vertex } from '../core/types.ts';
import type { Refusal } from '../metrics.ts';
import type { Archive } from '../storage/archive.ts';
import type { Checks } from './checks.ts';
import type { ContentCache } from './content_cache.ts';
import { type Clock, type Environment, PRODUCTION } from './environment.ts';
import type { PeerRequests } from './peer_requests.ts';
import { Quotas } from './quotas.ts';

interface Waiting {
  readonly vertex: Vertex;
  readonly from: number;
  /** Parents that are missing. */
  readonly missing: Set<Id>;
}

/** Options for a vertex that arrives through a relay, or at a relay. */
interface Relayed {
  /** The process that should have the vertex's parents, if that is not the sender. */
  readonly holder?: number;
  /**
   * Called when the vertex's signatures are verified and its issuer is within its limits. Not called if the vertex is
   * here already.
   */
  readonly onValid?: () => void;
}

export interface VerticesParts {
  readonly archive: Pick<Archive, 'putVertices'>;
  readonly cache: ContentCache;
  readonly checks: Pick<Checks, 'vertex'>;
  readonly peerRequests: Pick<PeerRequests, 'request' | 'found' | 'isRequested'>;
  /** It is durable, and so are its parents. */
  readonly onDurable: (vertex: Vertex) => void;
  /** @param from the process that sent it */
  readonly onRefused: (reason: Refusal, from: number) => void;
}

/**
 * Takes vertices into this process: verifies their signatures, obtains their parents, makes them durable, and then gives them to the core. So the archive
 * never has a vertex without its parents, and the core gets vertices in the same order as after a restart, which matters because it prefers the first of
 * two rivals.
 */
export class Vertices {
  readonly #clock: Clock;
  readonly #limits: Environment['limits'];
  readonly #parts: VerticesParts;
  /** On their way to the disk. */
  readonly #storing = new Set<Id>();
  /** Calls of `take` that have not ended. */
  readonly #arriving = new Map<Id, Promise<void>>();
  /** Their signatures are being verified. */
  readonly #checking = new Map<Id, Promise<unknown>>();
  readonly #waiting = new Map<Id, Waiting>();
  readonly #waitingOf: Quotas;
  /** By missing vertex: those that wait for it. */
  readonly #children = new Map<Id, Set<Id>>();
  /** Vertices that are too far ahead. The nodes ask for them later. */
  readonly #far = new Map<Id, Height>();
  /** Number of transactions since the last checkpoint, by issuer. */
  readonly #issued = new Map<NodeIndex, number>();
  /** Number of transactions that came on request, by process and issuer. */
  readonly #asked = new Map<string, number>();
  #askedSinceMs = 0;
  #height: Height;

  /** @param height of the last checkpoint */
  constructor(parts: VerticesParts, height: Height = 0, { clock, limits } = PRODUCTION) {
    this.#clock = clock;
    this.#limits = limits;
    this.#waitingOf = new Quotas(limits.waitingTransactions);
    this.#parts = parts;
    this.#height = height;
  }

  /** Known to be on the disk, or on its way there. */
  has(id: Id): boolean {
    return this.#storing.has(id) || this.#parts.cache.hasVertex(id);
  }

  /** Whether it is on its way to the disk. */
  isStoring(id: Id): boolean {
    return this.#storing.has(id);
  }

  /** Whether it has arrived, and waits for its parents or for the check of its signatures. */
  isWaiting(id: Id): boolean {
    return this.#checking.has(id) || this.#waiting.has(id);
  }

  /** Whether it is too far ahead to be used now. */
  isFar(id: Id): boolean {
    return this.#far.has(id);
  }

  /**
   * Resolves when it is durable, or waits for its parents.
   * @param from the process that sent it
   */
  take(vertex: Vertex, from: number, relayed: Relayed = {}): Promise<void> {
    const taken = this.#take(vertex, from, relayed);
    const forget = () => void this.#arriving.delete(vertex.id);
    if (!this.#arriving.has(vertex.id)) this.#arriving.set(vertex.id, taken.then(forget, forget));
    return taken;
  }

  /** Resolves when those that are being taken have reached the nodes, wait for their parents, or were refused. */
  async arrived(ids: readonly Id[]): Promise<void> {
    for (const id of ids) if (this.#arriving.has(id)) await this.#arriving.get(id);
  }

  async #take(vertex: Vertex, from: number, { holder = from, onValid }: Relayed): Promise<void> {
    const { checks, cache, onRefused } = this.#parts;
    const { id, height, parents } = vertex;
    const isKnown = () => this.has(id) || this.#waiting.has(id);
    if (isKnown()) return;
    if (height > this.#height + this.#limits.vertexHeights) return this.#leave(vertex);
    // Anybody can send an old vertex again, which must not count against its issuer.
    if (height <= this.#height - this.#limits.vertexHeights && !this.#parts.peerRequests.isRequested(id)) return;
    // Wait for parents that are being verified, so that they are not requested. Do not wait for their syncs: a chain shares one.
    const checked = Promise.all([checks.vertex(vertex), ...parents.map((parent) => this.#checking.get(parent))]).then(
      ([isValid]) => isValid,
    );
    this.#checking.set(id, checked);
    const isValid = await checked;
    this.#checking.delete(id);
    if (!isValid) return onRefused('signature', from);
    // Another copy was verified at the same time.
    if (isKnown()) return;
    if (!this.#isWelcome(vertex, from)) return onRefused('overload', from);
    onValid?.();
    const far = parents.filter((parent) => !this.has(parent));
    const found = far.length === 0 ? [] : (await cache.find(far)).vertices.map((parent) => parent.id);
    if (isKnown()) return;
    const missing = far.filter((parent) => !found.includes(parent) && !this.has(parent));
    if (missing.length === 0) await this.store(vertex);
    else if (!this.#wait({ vertex, from: holder, missing: new Set(missing) })) onRefused('overload', from);
  }

  /** Resolves when it and all that waited for it are durable. @throws when the disk has failed */
  async store(vertex: Vertex): Promise<void> {
    const written = [this.#write(vertex)];
    const ids = [vertex.id];
    // It grows while it is walked through. Recursion could be thousands of calls deep.
    for (const id of ids)
      for (const child of this.#childrenOf(id)) {
        const { vertex, missing } = child;
        missing.delete(id);
        if (missing.size > 0) continue;
        this.#forget(child);
        written.push(this.#write(vertex));
        ids.push(vertex.id);
      }
    await Promise.all(written);
  }

  /** No process has it: gives up everything that waits for it. */
  abandon(id: Id): void {
    const ids = [id];
    for (const lost of ids)
      for (const child of this.#childrenOf(lost)) {
        this.#forget(child);
        this.#parts.onRefused('parent', child.from);
        ids.push(child.vertex.id);
      }
  }

  /** @param height of a checkpoint that the core knows */
  reached(height: Height): void {
    this.#height = Math.max(this.#height, height);
    this.#issued.clear();
    this.#asked.clear();
    for (const [id, far] of this.#far) if (far <= this.#height + this.#limits.vertexHeights) this.#far.delete(id);
  }

  async #write(vertex: Vertex): Promise<void> {
    const { archive, cache, peerRequests, onDurable } = this.#parts;
    this.#storing.add(vertex.id);
    peerRequests.found(vertex.id);
    await archive.putVertices([vertex]);
    cache.keepVertex(vertex);
    this.#storing.delete(vertex.id);
    onDurable(vertex);
  }

  /** Vertices with heights that are never reached could fill the archive for ever. */
  #leave({ id, height }: Vertex): void {
    this.#parts.peerRequests.found(id);
    this.abandon(id);
    this.#far.set(id, height);
    // The ids of far vertices are only a hint, which saves requests.
    if (this.#far.size > this.#limits.farIds) this.#far.clear();
  }

  /** Whether the limits of its issuer, and of the process that sends it, leave room for it. */
  #isWelcome({ id, issuer, transactions }: Vertex, from: number): boolean {
    if (!this.#parts.peerRequests.isRequested(id))
      return fits(this.#issued, issuer, transactions.length, this.#limits.issuedTransactions);
    const nowMs = this.#clock.now();
    if (nowMs > this.#askedSinceMs + this.#limits.renewMs) {
      this.#asked.clear();
      this.#askedSinceMs = nowMs;
    }
    return fits(this.#asked, `${from}/${issuer}`, transactions.length, this.#limits.requestedTransactions);
  }

  /** @returns whether there is room for it */
  #wait(waiting: Waiting): boolean {
    const { vertex, from, missing } = waiting;
    const unknown = [...missing].filter((parent) => !this.#waiting.has(parent));
    if (this.#waitingOf.isFull(from) || !this.#parts.peerRequests.request(unknown, from)) return false;
    this.#waitingOf.add(from, vertex.transactions.length);
    this.#waiting.set(vertex.id, waiting);
    for (const parent of missing) {
      const children = this.#children.get(parent) ?? new Set();
      this.#children.set(parent, children.add(vertex.id));
    }
    return true;
  }

  /** Removes and returns those that wait for it. */
  #childrenOf(id: Id): Waiting[] {
    const children = [...(this.#children.get(id) ?? [])];
    this.#children.delete(id);
    return children.flatMap((child) => this.#waiting.get(child) ?? []);
  }

  #forget({ vertex, from }: Waiting): void {
    this.#waiting.delete(vertex.id);
    this.#waitingOf.remove(from, vertex.transactions.length);
  }
}

/** Adds to the count of a key, unless that would exceed `max`. */
function fits<Key>(counts: Map<Key, number>, key: Key, amount: number, max: number): boolean {
  const count = (counts.get(key) ?? 0) + amount;
  if (count > max) return false;
  counts.set(key, count);
  return true;
}
