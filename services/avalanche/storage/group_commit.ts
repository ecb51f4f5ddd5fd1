interface Waiting<T> {
  readonly item: T;
  readonly done: () => void;
  readonly failed: (error: unknown) => void;
}

/** Writes one group at a time. Items that arrive meanwhile form the next group and share its sync. */
export class GroupCommit<T> {
  readonly #write: (group: readonly T[]) => Promise<void>;
  #waiting: Waiting<T>[] = [];
  #running: Promise<void> | null = null;
  #failure: { readonly error: unknown } | null = null;

  /** @param write resolves when all of the group is durable. It is called with the items in the order in which they came. */
  constructor(write: (group: readonly T[]) => Promise<void>) {
    this.#write = write;
  }

  /** Resolves when the item is durable. After an error it is unknown what was stored, and nothing more is taken. */
  add(item: T): Promise<void> {
    return new Promise((done, failed) => {
      this.#waiting.push({ item, done, failed });
      this.#running ??= this.#run();
    });
  }

  /** Resolves when nothing waits any more. */
  async idle(): Promise<void> {
    while (this.#running !== null) await this.#running;
  }

  async #run(): Promise<void> {
    // Yield once, so that items added in the same synchronous run form one group.
    await null;
    while (this.#waiting.length > 0) {
      const group = this.#waiting;
      this.#waiting = [];
      try {
        if (this.#failure !== null) throw this.#failure.error;
        await this.#write(group.map(({ item }) => item));
        for (const { done } of group) done();
      } catch (error) {
        this.#failure = { error };
        for (const { failed } of group) failed(error);
      }
    }
    this.#running = null;
  }
}
