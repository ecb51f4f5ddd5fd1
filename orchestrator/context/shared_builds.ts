import { addAbortListener } from 'node:events';

/** What a backend has built for the first of several runs of one system. That run sets `kept`, and their planner removes it. */
export class SharedBuilds {
  kept: { readonly name: string; remove(): Promise<void> } | undefined;
  #removal: Promise<void> | undefined;

  /** Removes what was built. A further call waits for the same removal. */
  async remove(): Promise<void> {
    this.#removal ??= this.kept?.remove();
    await this.#removal;
  }

  /**
   * Call this before each run. An interrupted command has only seconds, so the removal then overlaps the end of the run, and
   * `remove` reports its outcome. The run that builds removes its own images.
   */
  removeOnAbort(signal: AbortSignal): Disposable | undefined {
    return this.kept && addAbortListener(signal, () => this.remove().catch(() => undefined));
  }
}
