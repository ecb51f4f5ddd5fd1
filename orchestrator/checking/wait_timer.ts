/** Measures how long the final reads have waited for something. */

/** A longer gap between two polls counts only this much, so that a suspended machine does not use up the wait. */
const GAP_MS_MAX = 3000;

export class WaitTimer {
  /** The time since the first poll. */
  totalMs = 0;
  /** The time from the last change to the latest poll. */
  stillMs = 0;
  #polledAt: number | undefined;

  /** Records that a poll begins. */
  poll(): void {
    const now = performance.now();
    const gapMs = Math.min(now - (this.#polledAt ?? now), GAP_MS_MAX);
    this.#polledAt = now;
    this.totalMs += gapMs;
    this.stillMs += gapMs;
  }

  change(): void {
    this.poll();
    this.stillMs = 0;
  }
}
