/** Collects a dot for each operation of the history, and thins them if the chart has no room for all. */
import { readTimings, type Timing } from '../inputs/index.ts';
import type { Span } from '../model/index.ts';

/** Up to this many operations of one outcome are all kept. */
const DOTS_MAX = 10_000;
/** Beyond that, one is kept for each cell of a grid. A cell is about as large as a dot on a laptop's screen. */
const COLUMNS = 400;
const ROWS_PER_DECADE = 12;
/** Shorter latencies share the lowest row. */
export const LATENCY_MS_MIN = 0.1;

export type Dot = Pick<Timing, 'start' | 'ms'>;

export interface OutcomeDots {
  readonly outcome: Timing['outcome'];
  /** The number of operations, which is more than that of the dots if they are thinned. */
  readonly count: number;
  readonly dots: readonly Dot[];
}

export interface OperationDots {
  /** The outcomes that occurred, in the order in which they are drawn: failures on top. */
  readonly outcomes: readonly OutcomeDots[];
  /** False for the history of an older version, which lacks refused operations. */
  readonly isComplete: boolean;
  /** The number of operations that began after the window and have no dot. This happens in a run that was killed. */
  readonly later?: number;
}

/** Thins each outcome separately, so that a million successes never take the place of one failure. */
export class DotCollector {
  later = 0;
  readonly #window: Span;
  readonly #outcomes = {
    ok: new Dots(),
    unknown: new Dots(),
    failed: new Dots(),
  } satisfies Record<Timing['outcome'], Dots>;

  constructor(window: Span) {
    this.#window = window;
  }

  add({ outcome, start, ms }: Timing): void {
    const { from, to } = this.#window;
    if (start > to) {
      this.later += 1;
      return;
    }
    const column = Math.floor(Math.max(0, (start - from) / (to - from)) * COLUMNS);
    const row = ms === null ? -1 : Math.floor(Math.log10(Math.max(1, ms / LATENCY_MS_MIN)) * ROWS_PER_DECADE);
    // The outcome was read from a file, so it may be any string.
    if (Object.hasOwn(this.#outcomes, outcome))
      this.#outcomes[outcome].add({ start, ms }, row * (COLUMNS + 1) + column);
  }

  outcomes(): OutcomeDots[] {
    return Object.entries(this.#outcomes)
      .filter(([, { count }]) => count > 0)
      .map(([outcome, dots]) => ({ outcome: outcome as Timing['outcome'], count: dots.count, dots: dots.kept() }));
  }
}

class Dots {
  count = 0;
  readonly #first: Dot[] = [];
  /** The slowest operation of each cell. */
  readonly #cells = new Map<number, Dot>();

  add(dot: Dot, cell: number): void {
    this.count += 1;
    if (this.count <= DOTS_MAX) this.#first.push(dot);
    const known = this.#cells.get(cell);
    if (known === undefined || (dot.ms ?? 0) > (known.ms ?? 0)) this.#cells.set(cell, dot);
  }

  kept(): Dot[] {
    return this.count <= DOTS_MAX ? this.#first : [...this.#cells.values()];
  }
}

/** This many operations are read even after an abort, since that takes only a tenth of a second. */
const ALWAYS_READ = 100_000;

/**
 * Reads the dots, or returns null if the run has no history. It rejects if the signal aborts while a long history is
 * read.
 */
export async function readOperationDots(
  runDirectory: string,
  window: Span,
  signal?: AbortSignal,
): Promise<OperationDots | null> {
  const collector = new DotCollector(window);
  let count = 0;
  const coverage = await readTimings(runDirectory, (timing) => {
    count += 1;
    if (count > ALWAYS_READ) signal?.throwIfAborted();
    collector.add(timing);
  });
  if (coverage === null) return null;
  return { outcomes: collector.outcomes(), isComplete: coverage === 'all', later: collector.later };
}
