/** Limits the work under way for each process, so that none of them can crowd out the others. */
export class Quotas {
  readonly #max: number;
  readonly #taken = new Map<number, number>();
  readonly #waiting = new Map<number, (() => void)[]>();

  /** @param max for each process; the last work that begins may exceed it */
  constructor(max: number) {
    this.#max = max;
  }

  isFull(process: number): boolean {
    return (this.#taken.get(process) ?? 0) >= this.#max;
  }

  add(process: number, amount = 1): void {
    this.#taken.set(process, (this.#taken.get(process) ?? 0) + amount);
  }

  /** Adds, unless the quota is full. @returns whether it did */
  take(process: number, amount: number): boolean {
    if (this.isFull(process)) return false;
    this.add(process, amount);
    return true;
  }

  clear(): void {
    for (const [process, amount] of this.#taken) this.remove(process, amount);
  }

  remove(process: number, amount = 1): void {
    this.add(process, -amount);
    if (this.isFull(process)) return;
    for (const go of this.#waiting.get(process) ?? []) go();
    this.#waiting.delete(process);
  }

  /** Resolves when there is room for more work of the process. */
  room(process: number): Promise<void> {
    if (!this.isFull(process)) return Promise.resolve();
    return new Promise((go) => {
      const waiting = this.#waiting.get(process);
      if (waiting === undefined) this.#waiting.set(process, [go]);
      else waiting.push(go);
    });
  }
}
