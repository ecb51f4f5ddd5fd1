/**
 * Random operations at random nodes, some on entries that all users share: several users read and update one entry at once, which
 * only the history of all of them can judge. Shared entries are never deleted, so they stay contended to the end. Pure.
 */
import type { LoadInput } from './environment.ts';
import type { Step, Workload } from './workload.ts';

/** The part of a `StoreUser` that `Contention` needs. */
export interface ContendingUser {
  readonly random: { float(): number; below(limit: number): number };
  readonly workload: Workload;
  perform(step: Step, node: number): void;
  readShared(id: string, node: number): void;
  updateShared(id: string, value: string, node: number): void;
}

export interface ContentionOptions {
  /** Share of the operations that go to shared entries. */
  readonly shared: number;
  /** Share of the operations on shared entries that are reads. */
  readonly readShare: number;
  readonly nodes: number;
}

/**
 * Users per shared entry, and the bounds of the number of entries. Fewer entries give more contention; more entries
 * give more varied interleavings.
 */
const USERS_PER_ENTRY = 4;
const ENTRIES_MIN = 4;
const ENTRIES_MAX = 32;

/** How many entries are shared. In an open model nobody knows how many users will be busy at once. */
export function sharedEntries({ closed }: Pick<LoadInput, 'closed'>): number {
  const wanted = closed === undefined ? ENTRIES_MIN * 2 : Math.ceil(closed.concurrency / USERS_PER_ENTRY);
  return Math.max(ENTRIES_MIN, Math.min(ENTRIES_MAX, wanted));
}

export class Contention {
  readonly #user: ContendingUser;
  readonly #options: ContentionOptions;

  constructor(user: ContendingUser, options: ContentionOptions) {
    this.#user = user;
    this.#options = options;
  }

  perform(shared: readonly string[]): void {
    const { random, workload } = this.#user;
    const node = random.below(this.#options.nodes);
    const id = shared[random.below(shared.length)];
    if (id === undefined || random.float() >= this.#options.shared) this.#user.perform(workload.next(), node);
    else if (random.float() < this.#options.readShare) this.#user.readShared(id, node);
    else this.#user.updateShared(id, workload.newValue(), node);
  }
}
