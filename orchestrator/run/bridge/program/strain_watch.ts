/** Notes when the bridge itself holds calls up, so that the system is not blamed for it. */
import type { Span, Strain } from '../../../model/index.ts';

const TICK_MS = 10;
/** A timer that is later than this shows a stall. */
const STALL_MS_MIN = 5;
const SECOND_MS = 1000;
/** The share of a second in which the event loop must work to count as busy. */
const BUSY_SHARE = 0.9;
/** Moments in which calls wait for a connection form one span if they are closer than this. */
const CROWDED_GAP_MS = 1000;
/** If a list has more spans than this, the shorter half of them is dropped. */
const SPANS_MAX = 100_000;

export class StrainWatch {
  readonly #connections: number;
  readonly #stalls: Span[] = [];
  readonly #busy: Span[] = [];
  readonly #crowded: Span[] = [];
  #isStarted = false;

  constructor(connections: number) {
    this.#connections = connections;
  }

  /** Starts watching. A second call does nothing. */
  start(): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    let tickedAt = performance.now();
    setInterval(() => {
      const lateMs = performance.now() - tickedAt - TICK_MS;
      tickedAt = performance.now();
      if (lateMs > STALL_MS_MIN) add(this.#stalls, lateMs, 0);
    }, TICK_MS).unref();
    let before = performance.eventLoopUtilization();
    setInterval(() => {
      const { utilization, active, idle } = performance.eventLoopUtilization(before);
      before = performance.eventLoopUtilization();
      if (utilization >= BUSY_SHARE) add(this.#busy, active + idle, SECOND_MS / 2);
    }, SECOND_MS).unref();
  }

  noteCrowded(): void {
    add(this.#crowded, 0, CROWDED_GAP_MS);
  }

  get strain(): Strain {
    return { stalls: this.#stalls, busy: this.#busy, crowded: this.#crowded, connections: this.#connections };
  }
}

/** Adds the span that ends now. It extends the last one if the gap between them is below `gapMs`. */
function add(spans: Span[], durationMs: number, gapMs: number): void {
  const to = Date.now();
  const from = Math.round(to - durationMs);
  const last = spans.at(-1);
  if (last !== undefined && from - last.to < gapMs) spans[spans.length - 1] = { from: last.from, to };
  else spans.push({ from, to });
  if (spans.length <= SPANS_MAX) return;
  spans.sort((a, b) => b.to - b.from - (a.to - a.from)).splice(SPANS_MAX / 2);
  spans.sort((a, b) => a.from - b.from);
}
