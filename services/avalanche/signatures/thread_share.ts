import { availableParallelism } from 'node:os';
import { Queue } from '../../kit/queue.ts';

/**
 * The next job starts only when the event loop comes round, which takes a busy process several milliseconds. So the pool needs work for that long, and
 * more would only delay writes. More cores finish it sooner, and let the main thread take longer turns.
 */
function jobsMaxOf(cores: number): number {
  return 12 * Math.min(8, Math.max(2, cores));
}

/** While others wait too, clients get one of so many turns: a peer can send valid signatures without end. */
const TURNS = 8;

/** Own signatures, for which others wait; what peers have signed; what clients have, of whom there may be any number. */
export type Urgency = 'first' | 'second' | 'last';

interface ThreadShareOptions {
  readonly jobsMax?: number;
  /** Starts a job that has waited, at once or a little later. */
  readonly defer?: (start: () => void) => void;
}

/**
 * A part of the thread pool. Files and the archive use the pool too, which takes work in the order of its arrival: a thousand signatures at
 * once would keep a write waiting for a second. So all but a few wait here.
 */
export class ThreadShare {
  readonly #jobsMax: number;
  readonly #defer: (start: () => void) => void;
  readonly #lines: Readonly<Record<Urgency, Queue<() => void>>> = {
    first: new Queue(),
    second: new Queue(),
    last: new Queue(),
  };
  #busy = 0;
  #turn = 0;

  constructor({ jobsMax = jobsMaxOf(availableParallelism()), defer = (start) => start() }: ThreadShareOptions = {}) {
    this.#defer = defer;
    this.#jobsMax = jobsMax;
  }

  async run<T>(work: () => Promise<T>, urgency: Urgency = 'second'): Promise<T> {
    if (this.#busy >= this.#jobsMax) await new Promise<void>((resolve) => this.#lines[urgency].push(resolve));
    else this.#busy += 1;
    try {
      return await work();
    } finally {
      // The next one takes its place.
      const { first, second, last } = this.#lines;
      this.#turn = (this.#turn + 1) % TURNS;
      const [sooner, later] = this.#turn === 0 ? [last, second] : [second, last];
      const next = first.shift() ?? sooner.shift() ?? later.shift();
      if (next === undefined) this.#busy -= 1;
      else this.#defer(next);
    }
  }
}
