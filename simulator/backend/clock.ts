import { setImmediate as turn } from 'node:timers/promises';
import type { Clock } from '../../orchestrator/context/clock.ts';
import type { Machines } from '../cluster/machines.ts';

/** The time of the simulation, for code that was written for a real clock. That code must wait for nothing else. */
export class VirtualClock implements Clock {
  readonly #machines: Pick<Machines, 'now' | 'runUntil'>;
  readonly #beginsAt: number;
  #sleepers: { readonly at: number; readonly wake: () => void }[] = [];

  /** @param beginsAt epoch milliseconds of the simulation's first moment */
  constructor(machines: Pick<Machines, 'now' | 'runUntil'>, beginsAt: number) {
    this.#machines = machines;
    this.#beginsAt = beginsAt;
  }

  readonly now = (): number => this.#beginsAt + Math.floor(this.#machines.now / 1000);

  async until(at: number, signal?: AbortSignal): Promise<void> {
    if (at > this.now()) await new Promise<void>((wake) => this.#sleepers.push({ at: Math.ceil(at), wake }));
    signal?.throwIfAborted();
  }

  /** Runs the simulation until `to`, in epoch milliseconds. It pauses at each wake-up until the woken code waits again. */
  async advance(to: number): Promise<void> {
    for (await turn(); this.now() < to; await turn()) {
      const next = Math.min(to, ...this.#sleepers.map(({ at }) => at));
      this.#machines.runUntil(1000 * (next - this.#beginsAt));
      for (const { at, wake } of this.#sleepers) if (at <= next) wake();
      this.#sleepers = this.#sleepers.filter(({ at }) => at > next);
    }
  }
}
