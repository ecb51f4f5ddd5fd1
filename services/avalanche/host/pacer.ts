import { Queue } from '../../../kit/queue.ts';

/** Messages in a tick. With 500 processes a statement takes a fifth of a second, and a fifth of a main thread meanwhile. */
export const PACE = 25;

interface Job<Item> {
  readonly item: Item;
  /** How many of the other processes have it. */
  sent: number;
}

/**
 * Sends statements about checkpoints to all other processes, a few in each tick. All processes send theirs at the same time; at once, they would keep
 * every main thread from the vertices and votes that clients wait for. Each begins with its neighbour, so that they arrive evenly, too.
 */
export class Pacer<Item> {
  readonly #process: number;
  readonly #processes: number;
  readonly #send: (item: Item, to: readonly number[]) => void;
  readonly #jobs = new Queue<Job<Item>>();
  readonly #waiting = new Set<Item>();
  #left = PACE;

  constructor(process: number, processes: number, send: (item: Item, to: readonly number[]) => void) {
    this.#process = process;
    this.#processes = processes;
    this.#send = send;
  }

  /** A repeat of what is still being sent is left out. */
  add(item: Item): void {
    if (this.#processes === 1 || this.#waiting.has(item)) return;
    this.#waiting.add(item);
    this.#jobs.push({ item, sent: 0 });
    this.#work();
  }

  tick(): void {
    this.#left = PACE;
    this.#work();
  }

  #work(): void {
    for (let job = this.#jobs.first; job !== undefined && this.#left > 0; job = this.#jobs.first) {
      const { item, sent } = job;
      const length = Math.min(this.#left, this.#processes - 1 - sent);
      this.#left -= length;
      job.sent += length;
      if (job.sent === this.#processes - 1) this.#waiting.delete(this.#jobs.shift()!.item);
      this.#send(
        item,
        Array.from({ length }, (_, i) => (this.#process + 1 + sent + i) % this.#processes),
      );
    }
  }
}
