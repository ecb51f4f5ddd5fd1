/** An abort signal that fires if an expected event does not happen in time. Its reason names that event. */
export class Deadline implements Disposable {
  readonly signal: AbortSignal;
  readonly #controller = new AbortController();
  readonly #total: NodeJS.Timeout;
  #current: NodeJS.Timeout | undefined;

  constructor(outer: AbortSignal, totalMs: number, complaint: string) {
    this.signal = AbortSignal.any([outer, this.#controller.signal]);
    this.#total = setTimeout(() => this.#controller.abort(new Error(complaint)), totalMs);
  }

  /** Starts waiting for the next event, in place of the one before. */
  expect(withinMs: number, complaint: string): void {
    clearTimeout(this.#current);
    this.#current = setTimeout(() => this.#controller.abort(new Error(complaint)), withinMs);
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#current);
    clearTimeout(this.#total);
  }
}
