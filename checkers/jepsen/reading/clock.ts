/** Compares the `:time` of the entries with their order in the file. */
import { SyntaxProblem } from './edn.ts';
import type { Event } from './event.ts';

/** What the clock knows about one process. */
export interface Watched {
  /** The latest time in the file up to the last entry of the process. */
  seen: number;
}

/** The fields of a call that say when it ran. */
interface Placed {
  readonly outcome: 'ok' | 'fail' | 'info';
  start: number;
  end: number;
  readonly line: number;
  readonly endLine: number;
}

export class Clock {
  /** The first line whose time is below an earlier one's; 0 if there is none. */
  backAt = 0;
  /**
   * The first line that shows that the entries were not written as they happened; 0 if there is none. A process takes
   * the time and then waits for its turn to write, so one entry may be late. But its next time is taken after that.
   */
  contradictedAt = 0;
  #latest = Number.NEGATIVE_INFINITY;
  /** The time of each entry, by its position. */
  #times = new Float64Array(1024);

  take({ time, type, line }: Event, position: number, process: Watched): void {
    // An operation that ends in :info stays open, so that entry orders nothing.
    if (type === 'info') return;
    if (position >= this.#times.length) {
      const larger = new Float64Array(2 * position);
      larger.set(this.#times);
      this.#times = larger;
    }
    this.#times[position] = time;
    if (time > this.#latest) this.#latest = time;
    else if (time < this.#latest) this.backAt ||= line;
    if (time < process.seen) this.contradictedAt ||= line;
    process.seen = this.#latest;
  }

  /**
   * Returns copies of the calls with the positions that their entries have in the order of their times. Operations
   * that touch at one time are concurrent.
   * @throws SyntaxProblem for a call without times, or one that ends before it begins
   */
  sorted<Call extends Placed>(calls: readonly Call[]): Call[] {
    const copies = calls.map((call) => ({ ...call }));
    const moments = copies.flatMap((call) => {
      // A call without an invocation has no whole position, and may have begun at any time.
      const start = Number.isInteger(call.start) ? this.#times[call.start]! : -Number.MAX_VALUE;
      const end = call.outcome === 'info' ? start : this.#times[call.end]!;
      if (Number.isNaN(start) || Number.isNaN(end))
        throw new SyntaxProblem(
          'the entry has no :time to order it by',
          Number.isNaN(start) ? call.line : call.endLine,
        );
      if (end < start) throw new SyntaxProblem('by its :time the operation ends before it begins', call.endLine);
      return [
        { call, time: start, isEnd: false },
        ...(call.outcome === 'info' ? [] : [{ call, time: end, isEnd: true }]),
      ];
    });
    moments.sort((a, b) => a.time - b.time || Number(a.isEnd) - Number(b.isEnd));
    for (const [position, { call, isEnd }] of moments.entries()) call[isEnd ? 'end' : 'start'] = position;
    return copies.sort((a, b) => a.start - b.start);
  }
}
