import { addAbortListener } from 'node:events';

/** Members that a run has left running. Only their backend knows how to use them again. */
export interface LeftRunning {
  remove(): Promise<void>;
}

/**
 * Lets the runs of one system share their members. A backend that can do so leaves them here in place of stopping them, and
 * takes them for its next run. Their planner removes them when they are of no further use.
 */
export class SharedStack {
  #left: LeftRunning | undefined;
  /** The removal that an interruption has begun. */
  #removal: Promise<void> | undefined;

  /** Whether the next run gets the members of the last one. */
  get isKept(): boolean {
    return this.#left !== undefined;
  }

  leave(members: LeftRunning): void {
    this.#left = members;
  }

  /** The caller has to leave or to remove what it gets. */
  take(): LeftRunning | undefined {
    const left = this.#left;
    this.#left = undefined;
    return left;
  }

  /** Removes the members, so that the next run starts new ones. */
  async remove(): Promise<void> {
    const removal = this.take()?.remove() ?? this.#removal;
    this.#removal = undefined;
    await removal;
  }

  /** An interrupted command has only seconds, so the removal then begins at once, and `remove` reports its outcome. */
  removeOnAbort(signal: AbortSignal): Disposable {
    return addAbortListener(signal, () => {
      this.#removal = this.take()?.remove();
      this.#removal?.catch(() => undefined);
    });
  }
}
