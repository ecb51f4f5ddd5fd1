/**
 * Typed client of the counters. Every call is one operation: it retries at other nodes until its deadline, always with the same idempotency
 * key, so that an increment whose first attempt got no answer counts once. Each call is recorded.
 */
import { HttpClient, type Observe, type Result } from '../http_client.ts';
import { addObservation, readObservation } from '../lib/history.ts';
import type { Call } from '../lib/http.ts';

export interface CounterValue {
  readonly name: string;
  /** Exact up to 2^53: scripts stay below it. */
  readonly value: number;
  /** In the response to a write: the idempotency key was already known, so nothing was counted. */
  readonly repeated?: boolean;
}

export type CounterResult = Result<CounterValue>;

export class CounterClient extends HttpClient {
  /** @param amount negative to subtract @param node index of the node to ask first; any when absent, here and below */
  add(counter: string, amount: number, idempotencyKey: string, node?: number): CounterResult {
    const call = additionCall(counter, amount, idempotencyKey);
    return this.perform(call, node, (result) => addObservation(counter, amount, result));
  }

  /** An operation that was acknowledged before, with the same key: one of its own only if it counts again. */
  repeat(counter: string, amount: number, idempotencyKey: string, node?: number): { once: boolean } | null {
    const observe: Observe<CounterValue> = (result) =>
      result.reply.body?.repeated === false ? addObservation(counter, amount, result) : null;
    const { ok, reply } = this.perform(additionCall(counter, amount, idempotencyKey), node, observe);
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
    return this.perform<CounterValue>(call, node, (result) => {
      const value = result.reply.body?.value;
      return readObservation(counter, value === undefined ? null : String(value), result);
    });
  }
}

function additionCall(counter: string, amount: number, idempotencyKey: string): Call {
  const verb = amount > 0 ? 'increment' : 'decrement';
  return {
    method: 'POST',
    path: `/counters/${encodeURIComponent(counter)}/${verb}`,
    name: `POST /counters/:name/${verb}`,
    body: { by: Math.abs(amount) },
    idempotencyKey,
  };
}
