import type { Height, Id, Vertex } from '../core/types.ts';
import type { HostLimits } from './limits.ts';
import type { PeerRequests } from './peer_requests.ts';

/** While requests to a process are open, only one call of `retry` in so many looks for more to ask it for. */
const BUSY_RETRIES = 16;

export type Requests = Pick<PeerRequests, 'request' | 'requestAncestors' | 'isRequested' | 'isIdle'>;

export interface Arrival {
  readonly vertex: Vertex;
  /** The process that should have the vertex's ancestors. */
  readonly holder: number;
  readonly isRequested: boolean;
}

interface Entry {
  readonly height: Height;
  readonly holder: number;
  /** Null for a placeholder. */
  readonly arrival: Arrival | null;
  /** The parents that are not stored. */
  readonly missing: Set<Id>;
}

/** The entries of one holder. */
interface Share {
  readonly whole: Set<Id>;
  transactions: number;
  /** Oldest first. */
  readonly placeholders: Set<Id>;
  /** Entries of other holders that this one should have, too. */
  readonly named: Set<Id>;
}

/**
 * Keeps vertices whose parents are missing, and fetches a graph of any size below them in bounded memory.
 *
 * Ancestors are found from the tip down, and can only be stored from the bottom up. When the share of a holder is full,
 * a requested vertex leaves a placeholder with the ids of its missing parents, and is fetched again when these are
 * stored. When there are too many placeholders, the oldest goes. The descent continues in both cases, so it always
 * reaches a vertex that can be stored, and the next descent is shorter.
 *
 * A descent takes a round trip for each level. So the holder is also asked for the ids of the ancestors, which are then
 * fetched from the bottom up, many at once. It knows only the recent ones, so progress does not depend on that.
 */
export class WaitingVertices {
  readonly #requests: Requests;
  readonly #limits: HostLimits;
  readonly #entries = new Map<Id, Entry>();
  /** By missing parent: the entries that wait for it. */
  readonly #children = new Map<Id, Set<Id>>();
  readonly #shares = new Map<number, Share>();
  #retries = 0;

  constructor(requests: Requests, limits: HostLimits) {
    this.#requests = requests;
    this.#limits = limits;
  }

  has(id: Id): boolean {
    return this.#entries.has(id);
  }

  hasWhole(id: Id): boolean {
    return this.#entries.get(id)?.arrival != null;
  }

  /** The parents that it waits for; undefined if it does not wait. */
  missingOf(id: Id): ReadonlySet<Id> | undefined {
    return this.#entries.get(id)?.missing;
  }

  /** Requests the missing parents. @returns false if the vertex is refused for lack of room */
  add(arrival: Arrival, missing: readonly Id[]): boolean {
    const { vertex, holder, isRequested } = arrival;
    const { waitingTransactions, placeholders } = this.#limits;
    const share = this.#shareOf(holder);
    const isWhole = share.transactions < waitingTransactions;
    if (!isWhole && (!isRequested || placeholders === 0)) return false;
    this.#remove(vertex.id);
    this.#entries.set(vertex.id, {
      holder,
      height: vertex.height,
      arrival: isWhole ? arrival : null,
      missing: new Set(missing),
    });
    for (const parent of missing)
      this.#children.set(parent, (this.#children.get(parent) ?? new Set<Id>()).add(vertex.id));
    if (isWhole) {
      share.whole.add(vertex.id);
      share.transactions += vertex.transactions.length;
    } else share.placeholders.add(vertex.id);
    const unknown = missing.filter((parent) => !this.has(parent));
    this.#requests.request(unknown, holder);
    const isDeep = share.whole.size + share.placeholders.size >= this.#limits.deepVertices;
    if (isDeep && isRequested && unknown.length > 0) this.#requests.requestAncestors(vertex.id, holder);
    if (share.placeholders.size > placeholders) this.#remove(share.placeholders.values().next().value!);
    return true;
  }

  /**
   * A vertex is being stored.
   * @param sender the process that has sent it, if any
   * @returns the vertices that can be stored after it, parents first
   */
  release(id: Id, sender?: number): Arrival[] {
    this.#remove(id);
    const released: Arrival[] = [];
    const ids = [id];
    // It grows while it is walked through. Recursion could be thousands of calls deep.
    for (const parent of ids) {
      for (const child of this.#children.get(parent) ?? []) {
        const { arrival, holder, missing } = this.#entries.get(child)!;
        missing.delete(parent);
        if (missing.size > 0) continue;
        if (arrival === null) this.#fetchAgain(child, holder, sender);
        else {
          this.#remove(child);
          released.push(arrival);
          ids.push(child);
        }
      }
      this.#children.delete(parent);
    }
    return released;
  }

  /** A process should have this waiting vertex, and so its ancestors. Its holder may have fallen silent. */
  name(id: Id, process: number): void {
    this.#shareOf(process).named.add(id);
  }

  /**
   * Drops the entries that need a vertex.
   * @param holder only those of this process, if given
   * @returns the holder of each
   */
  abandon(id: Id, holder?: number): number[] {
    const holders: number[] = [];
    const above = new Set([id]);
    for (const each of above) {
      for (const child of this.#children.get(each) ?? []) above.add(child);
      const entry = this.#entries.get(each);
      if (entry === undefined || (holder !== undefined && entry.holder !== holder)) continue;
      holders.push(entry.holder);
      this.#remove(each);
    }
    return holders;
  }

  /** Drops the entries below a height. They need no parents any more, and are taken at once if they are requested again. */
  dropBelow(height: Height): void {
    for (const [id, entry] of this.#entries) if (entry.height < height) this.#remove(id);
  }

  /** Requests what a limit has left out, or a silent holder has not sent. To be called regularly. */
  retry(): void {
    this.#retries += 1;
    for (const [process, { whole, placeholders, named }] of this.#shares) {
      if (!this.#requests.isIdle(process) && this.#retries % BUSY_RETRIES > 0) continue;
      const tips = [...named].filter((id) => this.has(id));
      named.clear();
      this.#requests.request(this.#lowest([...tips, ...whole, ...placeholders]), process);
      if (whole.size + placeholders.size === 0) this.#shares.delete(process);
    }
  }

  /** What these entries need next: ancestors that have not come, and placeholders whose parents are stored. */
  #lowest(ids: readonly Id[]): Id[] {
    const lowest: Id[] = [];
    const below = new Set(ids);
    for (const id of below) {
      const missing = this.missingOf(id);
      if (missing === undefined || missing.size === 0) lowest.push(id);
      else for (const parent of missing) below.add(parent);
    }
    return lowest.reverse();
  }

  /** Requests a placeholder, and with it those that can be stored after it, parents first. */
  #fetchAgain(id: Id, holder: number, sender = holder): void {
    if (this.#requests.isRequested(id)) return;
    const next = new Set([id]);
    for (const parent of next)
      for (const child of this.#children.get(parent) ?? []) {
        if (next.size >= this.#limits.idsInRequest) break;
        if ([...this.missingOf(child)!].every((each) => next.has(each))) next.add(child);
      }
    const ids = [...next].filter((each) => !this.hasWhole(each));
    for (const process of [holder, sender]) this.#requests.request(ids, process);
  }

  #remove(id: Id): void {
    const entry = this.#entries.get(id);
    if (entry === undefined) return;
    this.#entries.delete(id);
    const share = this.#shareOf(entry.holder);
    share.whole.delete(id);
    share.placeholders.delete(id);
    share.transactions -= entry.arrival?.vertex.transactions.length ?? 0;
    for (const parent of entry.missing) {
      const children = this.#children.get(parent)!;
      children.delete(id);
      if (children.size === 0) this.#children.delete(parent);
    }
  }

  #shareOf(process: number): Share {
    let share = this.#shares.get(process);
    if (share === undefined) {
      share = { whole: new Set(), transactions: 0, placeholders: new Set(), named: new Set() };
      this.#shares.set(process, share);
    }
    return share;
  }
}
