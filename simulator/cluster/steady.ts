/** A steady load without faults, rules or a run directory, for benchmarks and tests. */
import type { Machines } from './machines.ts';
import type { ModelSystem } from './types.ts';

/** Processes start within this time, so that their timers do not fall together. */
export const START_SPREAD_US = 1_000_000;

/** A client that was refused waits so long, as in `loadtests/avalanche/bench.ts`. */
const REFUSED_US = 50_000;

export function startAll(machines: Machines, { processes }: ModelSystem): void {
  const random = machines.fork('starts');
  for (const [index, each] of processes.entries())
    machines.after(random.integer(0, START_SPREAD_US), () => {
      machines.start(index);
      each.start();
    });
  machines.runUntil(machines.now + 2 * START_SPREAD_US);
}

export class SteadyLoad {
  readonly #machines: Machines;
  readonly #system: ModelSystem;
  served = 0;

  constructor(machines: Machines, system: ModelSystem) {
    this.#machines = machines;
    this.#system = system;
  }

  /** Until a time, each of so many clients begins an iteration when its last one has ended. */
  keepBusy(clients: number, untilUs: number): void {
    const iterate = () =>
      this.#system.clients.iterate((ok) => {
        this.served += Number(ok);
        if (this.#machines.now < untilUs) this.#machines.after(ok ? 0 : REFUSED_US, iterate);
      });
    for (let client = 0; client < clients; client++) iterate();
  }

  /** Lets a second pass, with evenly spaced iterations. */
  second(iterations: number): void {
    const beginUs = this.#machines.now;
    for (let number = 0; number < iterations; number++) {
      this.#machines.runUntil(beginUs + Math.round((1e6 * number) / iterations));
      this.#system.clients.iterate((ok) => {
        this.served += Number(ok);
      });
    }
    this.#machines.runUntil(beginUs + 1e6);
  }
}
