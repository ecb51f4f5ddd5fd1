import { availableParallelism } from 'node:os';
import { Queue } from '../../../kit/queue.ts';

/** libuv has four threads unless told otherwise. */
const THREADS_MAX = 3;

/** Own signatures, for which others wait; what peers have signed; what clients have, of whom there may be any number. */
export type Urgency = 'first' | 'second' | 'last';

/**
 * A part of the thread pool. Files and the archive use the pool too, which takes work in the order of its arrival: a thousand signatures at
 * once would keep a write waiting for a second. So they wait here, and one thread is always left.
 */
export class ThreadShare {
  readonly #threads: number;
  readonly #lines: Readonly<Record<Urgency, Queue<() => void>>> = {
    first: new Queue(),
    second: new Queue(),
    last: new Queue(),
  };
  #busy = 0;

  /** @param threads as many as there are cores, unless given: more finish no earlier */
  constructor(threads = Math.min(THREADS_MAX, availableParallelism())) {
    this.#threads = threads;
  }

  async run<T>(work: () => Promise<T>, urgency: Urgency = 'second'): Promise<T> {
    if (this.#busy >= this.#threads) await new Promise<void>((resolve) => this.#lines[urgency].push(resolve));
    else this.#busy += 1;
    try {
      return await work();
    } finally {
      // The next one takes over the thread.
      const { first, second, last } = this.#lines;
      const next = first.shift() ?? second.shift() ?? last.shift();
      if (next === undefined) this.#busy -= 1;
      else next();
    }
  }
}
