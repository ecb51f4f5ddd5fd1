/** Detects jumps of the wall clock, which times the clients' operations and Prometheus' samples. */

/** The largest drift between two samples that is not a step, in addition to `SLEW`. */
const STEP_MS = 5;
/** The allowed drift as a share of the time between two samples. A kernel slews the clock by at most half of this. */
const SLEW = 0.001;
/** A sample of both clocks that takes longer was interrupted, and is discarded. */
const SAMPLE_MS_MAX = 2;
const SAMPLE_EVERY_MS = 500;
/** The smallest jump that invalidates the stored series. Rules are evaluated and nodes are scraped every second. */
const JUMP_MS_MIN = 1000;

export interface WatchedClocks {
  /** Whole epoch milliseconds. */
  readonly wall: () => number;
  /** Milliseconds since any fixed moment, on a clock that never jumps. */
  readonly monotonic: () => number;
}

export class ClockWatch {
  readonly #clocks: WatchedClocks;
  /** The steps detected so far. A resumed run adds those that the killed orchestrator detected. */
  readonly seen: { readonly ms: number; readonly text: string }[] = [];
  #last: { readonly from: number; readonly to: number; readonly at: number } | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(clocks: WatchedClocks = { wall: () => Date.now(), monotonic: () => performance.now() }) {
    this.#clocks = clocks;
  }

  start(): void {
    this.sample();
    this.#timer = setInterval(() => this.sample(), SAMPLE_EVERY_MS).unref();
  }

  /** Describes the steps detected so far. Any step makes the order of operations unreliable. */
  steps(): readonly string[] {
    this.sample();
    return this.seen.map(({ text }) => text);
  }

  /**
   * Stops watching.
   * @returns the reason why the stored series are unreliable, or an empty list
   */
  stop(): readonly string[] {
    clearInterval(this.#timer);
    this.sample();
    const jump = this.seen.find(({ ms }) => Math.abs(ms) >= JUMP_MS_MIN);
    return jump === undefined
      ? []
      : [`the clock of this machine jumped ${jump.text}, so the timing of events is unreliable`];
  }

  sample(): void {
    const before = this.#clocks.monotonic();
    const wall = this.#clocks.wall();
    const after = this.#clocks.monotonic();
    if (after - before > SAMPLE_MS_MAX) return;
    // The offset of the wall clock from the monotonic one is a range, because the wall clock is truncated to whole milliseconds.
    const offset = { from: wall - after, to: wall + 1 - before, at: after };
    const last = this.#last;
    this.#last = offset;
    if (last === undefined) return;
    const step = offset.from > last.to ? offset.from - last.to : Math.min(0, offset.to - last.from);
    if (Math.abs(step) <= STEP_MS + SLEW * (after - last.at)) return;
    const text = `by ${step > 0 ? '+' : ''}${Math.round(step)} ms before ${new Date(wall).toISOString()}`;
    this.seen.push({ ms: step, text });
  }
}
