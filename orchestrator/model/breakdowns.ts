/** Members that crash, or do not come back after faults that they must survive. They fail a run with `judge: safety`. */

export interface Breakdown {
  /** Such as `node 0`, `worker` or `exporter of node 1`. `the cluster` for `no service`. */
  readonly name: string;
  /**
   * `crash`: it ended by itself. `no start`: it ends whenever it is started. `not ready`: it runs, and stays unready.
   * `no service`: all are ready, and none serves a client.
   */
  readonly kind: 'crash' | 'no start' | 'not ready' | 'no service';
  /** A sentence that ends with the cause. */
  readonly text: string;
  /** The line of its log that says why it ended; absent if no line reports an error. */
  readonly cause?: string;
  /** When it first ended, in epoch milliseconds, if that is known. */
  readonly at?: number;
}

/** Stands for the name of a checker in a trial's objection to a breakdown. */
export const CRASH = 'crash';
