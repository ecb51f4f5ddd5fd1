/**
 * Watches replicas after the load until they converge, or until it is clear that they will not. A replica that is
 * behind is not wrong. Replicas are stuck only if they keep answering, differ, and none of them changes for a long
 * time.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeEntries } from '../../../checkers/index.ts';
import type { NodeState } from '../../model/checkers.ts';

/** What one poll showed of one node: its index and hash, or its entries. */
export type Replica = NodeState | NodeEntries;

/** The conditions under which the replicas of a run must converge. */
export interface Terms {
  /**
   * How long the replicas may stay unchanged before they count as stuck. With 0 they are polled once, and never count
   * as stuck.
   */
  readonly stuckAfterMs: number;
  /** The nodes that say they lead. */
  leaders(): Promise<readonly number[]>;
  /**
   * Returns why these nodes, with these leaders, need not converge, or undefined if they must.
   * @param replicas how many there are in all; by default every node is one
   */
  excuse(nodes: readonly number[], leaders: readonly number[], replicas?: number): string | undefined;
}

export interface WatchOptions<Seen extends Replica> {
  /** Reads the nodes that answer now. */
  see(): Promise<readonly Seen[]>;
  /** The nodes that must answer. Any other node must keep answering once it has answered. */
  readonly required: readonly number[];
  readonly terms: Terms;
  readonly pollMs: number;
  readonly signal: AbortSignal;
  /** Tests replace the clock. */
  readonly clock?: { now(): number; wait(ms: number): Promise<unknown> };
}

/** How a watch ended. Replicas have `met` if they have the same index, or the same entries. */
export type Settled<Seen extends Replica = Replica> = {
  readonly replicas: readonly Seen[];
  readonly seconds: number;
} & (
  | { readonly outcome: 'met' }
  | { readonly outcome: 'stuck'; readonly leaders: readonly number[] }
  | { readonly outcome: 'excused'; readonly excuse: string }
  | { readonly outcome: 'open'; readonly silent: readonly number[] }
);

/**
 * A longer gap between two polls counts only this much, because the machine may have been suspended together with the
 * nodes.
 */
const STEP_MS_MAX = 3000;
/** A watch that takes this many times `stuckAfterMs` ends without a result, because the machine is too slow. */
const OVERRUN_MAX = 4;

export class ReplicaWatch<Seen extends Replica> {
  readonly #options: WatchOptions<Seen>;
  readonly #clock: NonNullable<WatchOptions<Seen>['clock']>;
  readonly #required: Set<number>;
  #latest: readonly Seen[] | undefined;
  #firstAt = 0;
  #latestAt = 0;
  /** For how long no replica has changed. */
  #stillMs = 0;

  constructor(options: WatchOptions<Seen>) {
    const { signal } = options;
    this.#options = options;
    this.#clock = options.clock ?? { now: () => performance.now(), wait: (ms) => delay(ms, undefined, { signal }) };
    this.#required = new Set(options.required);
  }

  /** Records a poll that was made for another purpose, so that the watch need not repeat it. */
  note(replicas: readonly Seen[]): void {
    const now = this.#clock.now();
    const before = this.#latest;
    if (before === undefined) this.#firstAt = now;
    const isStill = before?.length === replicas.length && before.every((old, at) => isUnchanged(old, replicas[at]!));
    this.#stillMs = isStill ? this.#stillMs + Math.min(now - this.#latestAt, STEP_MS_MAX) : 0;
    this.#latest = replicas;
    this.#latestAt = now;
    for (const { node } of replicas) this.#required.add(node);
  }

  /**
   * Polls until the watch ends.
   * @param isWaiting false ends the watch after at most one poll
   * @param stillMsMax shortens the time for which the replicas may stay unchanged
   */
  async settle(isWaiting = true, stillMsMax = Number.POSITIVE_INFINITY): Promise<Settled<Seen>> {
    const { see, pollMs, terms } = this.#options;
    const stuckAfterMs = isWaiting ? terms.stuckAfterMs : 0;
    if (this.#latest === undefined) this.note(await see());
    for (;;) {
      const replicas = this.#latest!;
      const watchedMs = this.#latestAt - this.#firstAt;
      const silent = [...this.#required].filter((node) => !replicas.some((replica) => replica.node === node));
      const differ = replicas.slice(1).some((replica) => !haveMet(replicas[0]!, replica));
      const common = { replicas, seconds: Math.round(watchedMs / 1000) };
      if (!differ && silent.length === 0) return { ...common, outcome: 'met' };
      const isStill = differ && this.#stillMs > 0 && isWaiting;
      if (isStill && this.#stillMs >= Math.min(stuckAfterMs, stillMsMax)) return this.#stuck(replicas);
      if (watchedMs >= stuckAfterMs * (isStill ? OVERRUN_MAX : 1)) return { ...common, outcome: 'open', silent };
      await this.#clock.wait(pollMs);
      this.note(await see());
    }
  }

  async #stuck(replicas: readonly Seen[]): Promise<Settled<Seen>> {
    const { terms } = this.#options;
    const leaders = await terms.leaders();
    const nodes = replicas.map(({ node }) => node);
    const excuse = terms.excuse(nodes, leaders);
    const common = { replicas, seconds: Math.round(this.#stillMs / 1000) };
    return excuse === undefined ? { ...common, outcome: 'stuck', leaders } : { ...common, outcome: 'excused', excuse };
  }
}

export function haveMet(one: Replica, other: Replica): boolean {
  if ('entries' in one) return isSame(one.entries, (other as NodeEntries).entries);
  return one.index === (other as NodeState).index;
}

function isUnchanged(before: Replica, now: Replica): boolean {
  if (before.node !== now.node || !haveMet(before, now)) return false;
  return 'entries' in before || before.hash === (now as NodeState).hash;
}

export function isSame(one: NodeEntries['entries'], other: NodeEntries['entries']): boolean {
  if (one.size !== other.size) return false;
  for (const [key, value] of one) if (other.get(key) !== value) return false;
  return true;
}
