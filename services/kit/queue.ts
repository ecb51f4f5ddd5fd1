/** A first-in, first-out queue. Unlike an array, it does not move all other items at each `shift`. */
export class Queue<T> {
  #items: T[] = [];
  #next = 0;

  get isEmpty(): boolean {
    return this.#next === this.#items.length;
  }

  /** The item that `shift` would remove, or undefined if the queue is empty. */
  get first(): T | undefined {
    return this.#items[this.#next];
  }

  push(item: T): void {
    this.#items.push(item);
  }

  shift(): T | undefined {
    if (this.isEmpty) return undefined;
    const item = this.#items[this.#next++];
    // Dropping the consumed items copies the rest, so it is done rarely.
    if (this.isEmpty || (this.#next >= 1024 && this.#next * 2 >= this.#items.length)) {
      this.#items = this.#items.slice(this.#next);
      this.#next = 0;
    }
    return item;
  }

  clear(): void {
    this.#items = [];
    this.#next = 0;
  }
}
