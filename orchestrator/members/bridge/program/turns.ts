/**
 * Lets the driver work on one new connection at a time, for all nodes together. Attempts that begin together would block
 * the event loop for the sum of their work, and use up each other's time limit.
 */
import { setTimeout as delay } from 'node:timers/promises';

const LOOK_MS = 10;
/** The driver is at work if the process has used this much processor time between two looks. */
const WORKING_MS = 15;
/** An attempt in which the driver has not worked for this long waits for its node, and the next may begin. */
const WAITING_MS = 50;
/** The limit of a turn, and of the rest after it. */
const TURN_MS_MAX = 1000;

interface TurnClock {
  now(): number;
  /** Returns the milliseconds of processor time that the process has used. */
  processorMs(): number;
  wait(ms: number): Promise<unknown>;
}

const systemClock: TurnClock = {
  now: () => performance.now(),
  processorMs() {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
  },
  wait: delay,
};

export class OpeningTurns {
  readonly #clock: TurnClock;
  /** Resolves when the turn that was given last is over. */
  #turns: Promise<unknown> = Promise.resolve();
  /** Resolves when the bridge has rested from the last attempt that followed a failure. */
  #retries: Promise<unknown> = Promise.resolve();

  constructor(clock = systemClock) {
    this.#clock = clock;
  }

  /**
   * Returns a function that runs one node's attempts in their turns. Attempts that follow a failure take at most half of
   * the time, however many nodes fail.
   */
  ofNode(): <T>(open: () => Promise<T>) => Promise<T> {
    let hasFailed = false;
    return <T>(open: () => Promise<T>) =>
      new Promise<T>((resolve) => {
        const attempt = () => {
          const opening = open();
          resolve(opening);
          return opening.then(
            () => (hasFailed = false),
            () => (hasFailed = true),
          );
        };
        if (!hasFailed) return void this.#inTurn(attempt);
        this.#retries = this.#retries.then(async () => this.#clock.wait(await this.#inTurn(attempt)));
      });
  }

  /** Resolves at the end of the turn, with the time for which the driver kept the event loop. */
  #inTurn(attempt: () => Promise<unknown>): Promise<number> {
    const turn = this.#turns.then(() => this.#follow(attempt));
    // Between two turns, the event loop serves the calls that have arrived.
    this.#turns = turn.then((workedMs) => workedMs > 0 && this.#clock.wait(LOOK_MS));
    return turn;
  }

  async #follow(attempt: () => Promise<unknown>): Promise<number> {
    const { now, processorMs, wait } = this.#clock;
    let [lookedAt, used] = [now(), processorMs()];
    let [workedMs, waitedMs] = [0, 0];
    let isOver = false;
    const over = attempt().then(() => (isOver = true));
    while (!isOver && waitedMs < WAITING_MS && workedMs < TURN_MS_MAX) {
      await Promise.race([over, wait(LOOK_MS)]);
      const isWorking = processorMs() - used >= WORKING_MS;
      if (isWorking) workedMs += now() - lookedAt;
      waitedMs = isWorking ? 0 : waitedMs + now() - lookedAt;
      [lookedAt, used] = [now(), processorMs()];
    }
    return Math.min(workedMs, TURN_MS_MAX);
  }
}
