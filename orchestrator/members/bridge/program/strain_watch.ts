/** Notes when the bridge itself holds calls up, so that the system is not blamed for it. */
import type { Strain, StrainSpan } from '../../../model/bridge.ts';
import { threadTimesReader } from './thread_times.ts';

/** Each tick wakes the process, so the short one, which sees short stalls, is used only where those matter. */
const TICK_MS = { fine: 10, coarse: 50 };
/** A timer that is later than this shows a stall. */
const STALL_MS_MIN = 5;
/** A shorter stall is too common under load to excuse anything. */
const LONG_STALL_MS = 100;
const SECOND_MS = 1000;
/** The share of a second in which the event loop must work to count as busy. */
const BUSY_SHARE = 0.9;
/** Moments in which calls wait for a connection form one span if they are closer than this. */
const CROWDED_GAP_MS = 1000;
/** If a list has more spans than this, the shorter half of them is dropped. */
const SPANS_MAX = 100_000;

type Causes = Omit<StrainSpan, 'from' | 'to'>;

export class StrainWatch {
  readonly #connections: number;
  readonly #stalls: StrainSpan[] = [];
  readonly #busy: StrainSpan[] = [];
  readonly #crowded: StrainSpan[] = [];
  readonly #readTimes = threadTimesReader();
  #openings = 0;
  #tickMs = TICK_MS.coarse;
  #tickedAt = Number.POSITIVE_INFINITY;
  #stalledMs = 0;
  #isStarted = false;

  constructor(connections: number) {
    this.#connections = connections;
  }

  /**
   * Starts watching. A second call does nothing.
   * @param isFine whether stalls of a few milliseconds are wanted
   */
  start(isFine = false): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    if (isFine) this.#tickMs = TICK_MS.fine;
    let ticked = performance.eventLoopUtilization();
    this.#tickedAt = performance.now();
    const sinceTick = this.#meter();
    const sinceSecond = this.#meter();
    setInterval(() => {
      const lateMs = performance.now() - this.#tickedAt - this.#tickMs;
      this.#stalledMs = this.stalledMs;
      this.#tickedAt = performance.now();
      const causes = sinceTick();
      const { active } = performance.eventLoopUtilization(ticked);
      ticked = performance.eventLoopUtilization();
      // A stall begins before the tick that it delays. A coarse tick must not make it look shorter than a fine one does.
      const stallMs = Math.max(lateMs, Math.min(active, lateMs + this.#tickMs - TICK_MS.fine));
      if (lateMs > STALL_MS_MIN) add(this.#stalls, stallMs, 0, causes);
    }, this.#tickMs).unref();
    let before = performance.eventLoopUtilization();
    setInterval(() => {
      const { utilization, active, idle } = performance.eventLoopUtilization(before);
      before = performance.eventLoopUtilization();
      const causes = sinceSecond();
      if (utilization >= BUSY_SHARE) add(this.#busy, active + idle, SECOND_MS / 2, causes);
    }, SECOND_MS).unref();
  }

  noteCrowded(): void {
    add(this.#crowded, 0, CROWDED_GAP_MS);
  }

  /** The driver begins to open a connection. */
  noteOpening(): void {
    this.#openings += 1;
  }

  /** For how long the event loop has stood still in long stalls, including one that has just ended. */
  get stalledMs(): number {
    const lateMs = performance.now() - this.#tickedAt - this.#tickMs;
    return this.#stalledMs + (lateMs >= LONG_STALL_MS ? lateMs : 0);
  }

  get strain(): Strain {
    const { runningMs, starvedMs = 0 } = this.#readTimes();
    const work = { runningMs, heldMs: performance.eventLoopUtilization().active - starvedMs };
    return { work, stalls: this.#stalls, busy: this.#busy, crowded: this.#crowded, connections: this.#connections };
  }

  /** Returns a function that says what has happened since it was called last. */
  #meter(): () => Causes {
    const read = () => ({ ...this.#readTimes(), openings: this.#openings });
    let last = read();
    return () => {
      const [before, now] = [last, read()];
      last = now;
      return {
        runningMs: Math.round(now.runningMs - before.runningMs),
        starvedMs: now.starvedMs === undefined ? undefined : Math.round(now.starvedMs - before.starvedMs!),
        openings: now.openings - before.openings,
      };
    };
  }
}

/** Adds the span that ends now. It extends the last one if the gap between them is below `gapMs`. */
function add(spans: StrainSpan[], durationMs: number, gapMs: number, causes: Causes = {}): void {
  const to = Date.now();
  const from = Math.round(to - durationMs);
  const last = spans.at(-1);
  if (last !== undefined && from - last.to < gapMs) {
    const sums = Object.entries(causes).map(([name, value]) => [
      name,
      value === undefined ? value : value + (last[name as keyof Causes] ?? 0),
    ]);
    spans[spans.length - 1] = { from: last.from, to, ...Object.fromEntries(sums) };
  } else spans.push({ from, to, ...causes });
  if (spans.length <= SPANS_MAX) return;
  spans.sort((a, b) => b.to - b.from - (a.to - a.from)).splice(SPANS_MAX / 2);
  spans.sort((a, b) => a.from - b.from);
}
