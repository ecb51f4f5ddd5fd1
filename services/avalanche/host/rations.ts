import type { Environment } from './environment.ts';

/**
 * Limits how fast others may send what was requested. A checkpoint may need any amount of that, so a ration is renewed
 * after `renewMs`, and not only with the next checkpoint.
 */
export class Rations<Key> {
  readonly #max: number;
  readonly #environment: Environment;
  readonly #used = new Map<Key, number>();
  #renewedMs = 0;

  /** @param max for each key; the last use may exceed it */
  constructor(max: number, environment: Environment) {
    this.#max = max;
    this.#environment = environment;
  }

  hasRoom(key: Key): boolean {
    const { clock, limits } = this.#environment;
    if (clock.now() > this.#renewedMs + limits.renewMs) this.renew();
    return (this.#used.get(key) ?? 0) < this.#max;
  }

  use(key: Key, amount: number): void {
    this.#used.set(key, (this.#used.get(key) ?? 0) + amount);
  }

  renew(): void {
    this.#used.clear();
    this.#renewedMs = this.#environment.clock.now();
  }
}
