/**
 * Typed client of the counters. Every call is one operation: it retries at other nodes until its deadline, always with the same idempotency
 * key, so that an increment whose first attempt got no answer counts once. Each call is recorded.
 */
import type { History } from '../lib/history.ts';
import { addObservation, readObservation } from '../lib/history.ts';
import type { Call, JsonReply } from '../lib/http.ts';
import { send } from '../lib/http.ts';
import type { OperationResult, Operations } from '../lib/operation.ts';

export interface CounterValue {
  readonly name: string;
  /** Exact up to 2^53: scripts stay below it. */
  readonly value: number;
  /** In the response to a write: the idempotency key was already known, so nothing was counted. */
  readonly repeated?: boolean;
}

export type CounterResult = OperationResult<JsonReply<CounterValue>>;

export class CounterClient {
  readonly #targets: readonly string[];
  readonly #operations: Operations;
  readonly #history: History | null;

  /** @param history null to record nothing */
  constructor(targets: readonly string[], operations: Operations, history: History | null) {
    this.#targets = targets;
    this.#operations = operations;
    this.#history = history;
  }

  /** @param amount negative to subtract @param node index of the node to ask first; any when absent, here and below */
  add(counter: string, amount: number, idempotencyKey: string, node?: number): CounterResult {
    const perform = () => this.#add(counter, amount, idempotencyKey, node);
    if (this.#history === null) return perform();
    return this.#history.run(perform, (result) => addObservation(counter, amount, result));
  }

  /** An operation that was acknowledged before, with the same key: one of its own only if it counts again. */
  repeat(counter: string, amount: number, idempotencyKey: string, node?: number): { once: boolean } | null {
    const perform = () => this.#add(counter, amount, idempotencyKey, node);
    const isAgain = ({ reply }: CounterResult) => reply.body?.repeated === false;
    const { ok, reply } =
      this.#history === null
        ? perform()
        : this.#history.run(perform, (result) => (isAgain(result) ? addObservation(counter, amount, result) : null));
    return ok ? { once: reply.body?.repeated === true } : null;
  }

  /**
   * Reads a counter at one node. The value includes every operation that this node acknowledged, but may lack some that
   * other nodes acknowledged.
   */
  get(counter: string, node?: number): CounterResult {
    const call = {
      method: 'GET',
      path: `/counters/${encodeURIComponent(counter)}`,
      name: 'GET /counters/:name',
    } as const;
    const perform = () =>
      this.#operations.run(
        ({ node: at, timeoutSeconds, traceparent }) =>
          send<CounterValue>(this.#targets[at]!, call, timeoutSeconds, traceparent),
        node,
      );
    if (this.#history === null) return perform();
    return this.#history.run(perform, (result) => {
      const value = result.reply.body?.value;
      return readObservation(counter, value === undefined ? null : String(value), result);
    });
  }

  #add(counter: string, amount: number, idempotencyKey: string, node?: number): CounterResult {
    const verb = amount > 0 ? 'increment' : 'decrement';
    const call: Call = {
      method: 'POST',
      path: `/counters/${encodeURIComponent(counter)}/${verb}`,
      name: `POST /counters/:name/${verb}`,
      body: { by: Math.abs(amount) },
      idempotencyKey,
    };
    return this.#operations.run(
      ({ node: at, timeoutSeconds, traceparent }) =>
        send<CounterValue>(this.#targets[at]!, call, timeoutSeconds, traceparent),
      node,
    );
  }
}
