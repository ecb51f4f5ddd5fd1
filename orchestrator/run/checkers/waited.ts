/** How long the final reads have waited for something. */

/** A longer gap between two looks counts as this, so that a machine that stands still proves nothing. */
const GAP_MS_MAX = 3000;

export class Waited {
  /** Since the first look. */
  totalMs = 0;
  /** From the last change to the latest look. */
  stillMs = 0;
  #lookedAt: number | undefined;

  /** A look begins. */
  look(): void {
    const now = performance.now();
    const gapMs = Math.min(now - (this.#lookedAt ?? now), GAP_MS_MAX);
    this.#lookedAt = now;
    this.totalMs += gapMs;
    this.stillMs += gapMs;
  }

  change(): void {
    this.look();
    this.stillMs = 0;
  }
}
