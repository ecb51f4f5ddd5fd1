/**
 * Follows the readiness of one member through a load. The system may count each check as a request, and a failed one as an error.
 * So the answers that others got are used, and a check of its own is frequent only just after something has happened.
 */

import type { ClusterNode } from '../node.ts';

type Polled = Pick<ClusterNode, 'state' | 'starts' | 'isOutside' | 'health' | 'lastCheck' | 'isReady'>;

/** The time between two checks. Kubernetes, too, asks a ready member every 10 s. */
const PAUSE_MS = { least: 1000, unready: 3000, ready: 10_000 };
/** Within these limits, the pause is this share of the time since the last event. */
const PAUSE_SHARE = 1 / 3;

export class ReadinessPoll {
  readonly #node: Polled;
  /** All members are ready when the load begins. */
  #isReady = true;
  #isAsking = false;
  #state: Polled['state'];
  #starts: number;
  /** When the last check that counts began. */
  #checkedAt = Date.now();
  /** When its state or its readiness last changed. */
  #changedAt = Number.NEGATIVE_INFINITY;

  constructor(node: Polled) {
    this.#node = node;
    this.#state = node.state;
    this.#starts = node.starts;
  }

  /**
   * Returns whether the member runs and fails its check, and begins a check if one is due.
   * @param faultAt the last injection or heal of any fault
   */
  isUnready(faultAt: number): boolean {
    const { state, isOutside, health, lastCheck } = this.#node;
    const now = Date.now();
    this.#noteLife(now);
    if (health === undefined || state !== 'running' || isOutside) return false;
    const isNews = lastCheck !== undefined && lastCheck.at >= this.#checkedAt;
    if (isNews) this.#checkedAt = lastCheck.at;
    const isReady = health === 'unknown' ? (isNews ? lastCheck.isReady : this.#isReady) : health === 'healthy';
    if (isReady !== this.#isReady) this.#changedAt = now;
    this.#isReady = isReady;
    const calmMs = now - Math.max(faultAt, this.#changedAt);
    const pauseMs = Math.min(Math.max(PAUSE_MS.least, calmMs * PAUSE_SHARE), PAUSE_MS[isReady ? 'ready' : 'unready']);
    if (health !== 'healthy' && now - this.#checkedAt >= pauseMs) void this.#ask(now);
    return !isReady;
  }

  /** A member that has started is not ready before it says so, and what it said in another state no longer counts. */
  #noteLife(now: number): void {
    const { state, starts } = this.#node;
    if (state === this.#state && starts === this.#starts) return;
    if (state === 'stopped' || starts !== this.#starts) this.#isReady = false;
    [this.#state, this.#starts, this.#checkedAt, this.#changedAt] = [state, starts, now, now];
    if (state === 'running' && this.#node.health !== undefined && !this.#node.isOutside) void this.#ask(now);
  }

  async #ask(now: number): Promise<void> {
    if (this.#isAsking) return;
    [this.#isAsking, this.#checkedAt] = [true, now];
    await this.#node.isReady().catch(() => undefined);
    this.#isAsking = false;
  }
}
