import type { Prng } from '../../../basics/prng.ts';
import type { Clock } from '../../../services/avalanche/host/environment.ts';
import { happens } from '../../distribution.ts';
import type { NodeNumber } from '../../types.ts';
import type { World } from '../../world.ts';
import type { Letter } from '../types.ts';

/** Some signatures and reads take a while, so that later ones overtake them. The others take no time. */
const SLOW_WORK = { share: 0.1, msMax: 3 };

/** The event loop of a process, in virtual time. The data of each of its timers is the function to call. */
export class EventLoop implements Clock {
  readonly #world: World<Letter>;
  readonly #number: NodeNumber;
  readonly #random: Prng;
  readonly soon: Clock['soon'];

  constructor(world: World<Letter>, number: NodeNumber, soon: Clock['soon']) {
    this.#world = world;
    this.#number = number;
    this.#random = world.fork(`threads ${number}`);
    this.soon = soon;
  }

  readonly now = (): number => this.#world.machine(this.#number).clock.monotonic(this.#world.now) / 1000;

  after(delayMs: number, action: () => void): void {
    this.#world.timer(this.#number, 1000 * delayMs, 0, action);
  }

  every(intervalMs: number, action: () => void): () => void {
    let isStopped = false;
    const repeat = () => {
      if (isStopped) return;
      action();
      this.after(intervalMs, repeat);
    };
    this.after(intervalMs, repeat);
    return () => {
      isStopped = true;
    };
  }

  /** Gives the result of work that a real process does on another thread. */
  fromThread<Result>(result: Result): Promise<Result> {
    if (!happens(this.#random, SLOW_WORK.share)) return Promise.resolve(result);
    return new Promise((resolve) => this.after(SLOW_WORK.msMax * this.#random.float(), () => resolve(result)));
  }
}
