/** Watches whether the wall clock, by which clients time their operations and Prometheus its samples, runs evenly. */

/** Beyond so much between two looks it has stepped … */
const STEP_MS = 5;
/** … beside this share of the time between them: a kernel that sets a clock right by slewing it does at most half of that. */
const SLEW = 0.001;
/** A look at both clocks that was interrupted for longer says nothing about either. */
const LOOK_MS_MAX = 2;
const LOOK_EVERY_MS = 500;
/** Rules are evaluated and nodes are scraped every second: from here on it is not known what happened when. */
const JUMP_MS_MIN = 1000;

export interface WatchedClocks {
  /** Epoch milliseconds, whole ones. */
  readonly wall: () => number;
  /** Milliseconds since any fixed moment, on a clock that never jumps. */
  readonly monotonic: () => number;
}

export class ClockWatch {
  readonly #clocks: WatchedClocks;
  /** A resumed run adds those of the killed orchestrator. */
  readonly seen: { readonly ms: number; readonly text: string }[] = [];
  #last: { readonly from: number; readonly to: number; readonly at: number } | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(clocks: WatchedClocks = { wall: () => Date.now(), monotonic: () => performance.now() }) {
    this.#clocks = clocks;
  }

  start(): void {
    this.look();
    this.#timer = setInterval(() => this.look(), LOOK_EVERY_MS).unref();
  }

  /** Those that were seen up to now, in words: by any of them operations may be in another order. */
  steps(): readonly string[] {
    this.look();
    return this.seen.map(({ text }) => text);
  }

  /** @returns why nothing can be concluded from the stored series, if so */
  stop(): readonly string[] {
    clearInterval(this.#timer);
    this.look();
    const jump = this.seen.find(({ ms }) => Math.abs(ms) >= JUMP_MS_MIN);
    return jump === undefined
      ? []
      : [`the clock of this machine jumped ${jump.text}, so it is not known what happened when`];
  }

  look(): void {
    const before = this.#clocks.monotonic();
    const wall = this.#clocks.wall();
    const after = this.#clocks.monotonic();
    if (after - before > LOOK_MS_MAX) return;
    // Wall minus monotonic; the wall clock is cut off to whole milliseconds.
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
