/**
 * Polls a cluster while it recovers from its faults: until a probe succeeds through any node, and then until every node is ready
 * and at most one leads. What the clients saw meanwhile is the business of `load/watch.ts`.
 */

import type { Clock } from '../context/clock.ts';
import { leadershipOf } from '../members/bridge/leaders.ts';
import { isAnyServing } from '../members/serving.ts';
import type { ClusterNode } from '../members/types.ts';
import type { FaultRecord } from '../model/record.ts';
import { Holds, type Look, type Struck } from './holds.ts';

export const POLL_MS = 50;
/** Where the time of a recovery is not judged, failed probes only cost CPU time. */
const UNTIMED_POLL_MS = 250;
const PROBE_TIMEOUT_MS = 1000;

/** One wait for a recovery. */
export interface Wait {
  readonly signal: AbortSignal;
  /** Whether to stop waiting. */
  isOver(): boolean;
  note(change: Partial<FaultRecord>): void;
}

export class RecoveryWatch {
  readonly #clock: Clock;
  readonly #remaining: () => readonly ClusterNode[];
  readonly #pollMs: number;
  /** The number of probes that have begun. */
  #probes = 0;
  #lastProbe: Promise<boolean> | undefined;
  /** The number of polls of the nodes that have begun. */
  #polls = 0;
  #lastPoll: Promise<Look> | undefined;
  /** The last poll that found the system recovered. */
  #lastGood: { readonly poll: number; readonly change: Partial<FaultRecord> } | undefined;

  /** @param remaining the nodes that no permanent fault has lost */
  constructor(clock: Clock, remaining: () => readonly ClusterNode[], isTimed = true) {
    this.#pollMs = isTimed ? POLL_MS : UNTIMED_POLL_MS;
    this.#clock = clock;
    this.#remaining = remaining;
  }

  /** Resolves to whether a probe succeeded. */
  async service({ signal, isOver, note }: Wait): Promise<boolean> {
    const clock = this.#clock;
    for (let seen = this.#probes; !isOver() && !signal.aborted;) {
      // A probe that began before the injection proves nothing. One that began later serves all who wait.
      if (this.#probes === seen) {
        const nodes = this.#remaining().filter(({ service }) => service === undefined);
        this.#probes += 1;
        this.#lastProbe = isAnyServing(nodes, PROBE_TIMEOUT_MS, signal);
      }
      seen = this.#probes;
      if (await this.#lastProbe) {
        note({ serviceRecoveredAt: clock.now() });
        return true;
      }
      await clock.until(clock.now() + this.#pollMs, signal).catch(() => undefined);
    }
    return false;
  }

  /**
   * Waits until the system has recovered. Concurrent callers share their polls, because the next fault may strike before each
   * could poll for itself.
   */
  async system({ signal, isOver, note }: Wait, struck: () => Struck): Promise<void> {
    const held = new Holds();
    const before = this.#polls;
    const good = () => (this.#lastGood !== undefined && this.#lastGood.poll > before ? this.#lastGood : undefined);
    let hasRivals = false;
    for (let seen = before; good() === undefined && !isOver();) {
      if (this.#polls === seen) this.#lastPoll = this.#poll();
      seen = this.#polls;
      const look = await this.#lastPoll!;
      const holds = held.note(look, struck());
      if (holds !== undefined) note({ holds });
      const rivalLeaders = look.rivals;
      if (rivalLeaders !== undefined && !hasRivals) note({ rivalLeaders, rivalShard: look.shard });
      hasRivals ||= rivalLeaders !== undefined;
      if (good() === undefined) await this.#clock.until(this.#clock.now() + this.#pollMs, signal);
    }
    note(good()?.change ?? { healthAfter: await this.health() });
  }

  /**
   * Returns the number of ready nodes, such as `2/3`.
   * @param timeout a node that has not answered when this resolves counts as not ready
   */
  async health(timeout?: Promise<unknown>): Promise<string> {
    const late = timeout === undefined ? [] : [timeout.then(() => false)];
    return fraction(await Promise.all(this.#remaining().map((node) => Promise.race([node.isReady(), ...late]))));
  }

  /** As `health`, from what is known without asking the nodes. */
  knownHealth(isReady: (node: ClusterNode) => boolean): string {
    return fraction(this.#remaining().map(isReady));
  }

  async #poll(): Promise<Look> {
    const at = this.#clock.now();
    this.#polls += 1;
    const poll = this.#polls;
    const remaining = this.#remaining();
    const ready = await Promise.all(remaining.map((node) => node.isReady()));
    const nodes = remaining.filter(({ service }) => service === undefined).map(({ index }) => index);
    const unready = remaining.filter((_, place) => !ready[place]).map(({ index }) => index);
    if (unready.length > 0 || nodes.length === 0) return { at, nodes, unready };
    const { isSettled, rivals, shard } = await leadershipOf(
      this.#remaining().filter(({ service }) => service === undefined),
    );
    if (isSettled && poll > (this.#lastGood?.poll ?? 0))
      this.#lastGood = { poll, change: { recoveredAt: this.#clock.now(), healthAfter: fraction(ready) } };
    return { at, nodes, unready, rivals, shard };
  }
}

function fraction(ready: readonly boolean[]): string {
  return `${ready.filter(Boolean).length}/${ready.length}`;
}
