/** The base of the clients of kv, counter and graph. Every call is one operation: it retries at other nodes until its deadline. */
import type { History, Observation } from './lib/history.ts';
import { type Call, type JsonReply, send } from './lib/http.ts';
import type { OperationResult, Operations } from './lib/operation.ts';

export type Result<Body> = OperationResult<JsonReply<Body>>;
export type Observe<Body> = (result: Result<Body>) => Observation | null;

export class HttpClient {
  readonly #targets: readonly string[];
  readonly #operations: Operations;
  readonly #history: History | null;

  /** @param history null to record nothing */
  constructor(targets: readonly string[], operations: Operations, history: History | null) {
    this.#targets = targets;
    this.#operations = operations;
    this.#history = history;
  }

  /**
   * @param first index of the node to ask first; any when undefined
   * @param observe returns the operation's line in the history
   */
  protected perform<Body>(call: Call, first: number | undefined, observe: Observe<Body>): Result<Body> {
    const run = () =>
      this.#operations.run(
        ({ node, timeoutSeconds, traceparent }) => send<Body>(this.#targets[node]!, call, timeoutSeconds, traceparent),
        first,
      );
    return this.#history === null ? run() : this.#history.runAnnounced(run, observe);
  }
}
