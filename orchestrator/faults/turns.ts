/** Lets overlapping faults change a node one after the other: nothing kills a node while another fault starts it. */

/** Ends a turn. */
export type Release = () => void;

export class Turns<Node> {
  /** Each node that is being changed has a promise that resolves when the change is done. */
  readonly #busy = new Map<Node, Promise<void>>();

  get isAnyTaken(): boolean {
    return this.#busy.size > 0;
  }

  /** Takes all the nodes, or none if one is busy. */
  tryTake(nodes: readonly Node[]): Release | undefined {
    if (nodes.some((node) => this.#busy.has(node))) return undefined;
    const done = Promise.withResolvers<void>();
    for (const node of nodes) this.#busy.set(node, done.promise);
    return () => {
      for (const node of nodes) this.#busy.delete(node);
      done.resolve();
    };
  }

  /** Waits until all the nodes are free. It holds none meanwhile, so two callers never wait for each other. */
  async take(nodes: readonly Node[]): Promise<Release> {
    for (;;) {
      const release = this.tryTake(nodes);
      if (release !== undefined) return release;
      await Promise.all(nodes.map((node) => this.#busy.get(node)));
    }
  }
}
