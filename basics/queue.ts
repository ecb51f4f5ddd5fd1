/** First in, first out; an array would have all others move up each time. */
export class Queue<T> {
  #items: T[] = [];
  #next = 0;

  get isEmpty(): boolean {
    return this.#next === this.#items.length;
  }

  /** The one that `shift` takes out; undefined when there is none. */
  get first(): T | undefined {
    return this.#items[this.#next];
  }

  push(item: T): void {
    this.#items.push(item);
  }

  shift(): T | undefined {
    if (this.isEmpty) return undefined;
    const item = this.#items[this.#next++];
    // Now and then only: what is left is copied.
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
