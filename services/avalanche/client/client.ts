/** Typed client of a process, for scripts and tests that run in Node. `gameday script` runs a file that uses it. */

import { nodeUrls } from '../../../api/script.ts';
import { until } from '../../../basics/until.ts';
import type { ErrorBody } from '../../kit/errors.ts';
import type { AvalancheStatus, TransactionBody, TransactionStatus, TransactionView, WaitFor } from '../api.ts';

export { Account } from './account.ts';
export type { AvalancheStatus, TransactionBody, TransactionStatus, TransactionView, WaitFor };

/** A process refused a request. The error carries the code and message of the response. */
export class AvalancheRequestError extends Error {
  override name = 'AvalancheRequestError';
  readonly status: number;
  readonly code: string;
  /** Why a transaction was refused: a value of the label of `avalanche_refused_total`. */
  readonly reason: string | undefined;

  constructor(request: string, status: number, { error }: ErrorBody) {
    super(`${request} was answered with ${status}: ${error.message}`);
    this.status = status;
    this.code = error.code;
    this.reason = (error.details as { readonly reason?: string } | undefined)?.reason;
  }
}

/** Every call rejects with an AvalancheRequestError when the process refuses. */
export class AvalancheClient {
  readonly url: string;

  /** @param url of a process, such as `http://127.0.0.1:8090` */
  constructor(url: string) {
    this.url = url;
  }

  /** With `wait`, it resolves when the transaction has got that far or is rejected, and after five seconds at the latest. */
  submit(transaction: TransactionBody, options?: { readonly wait?: WaitFor }): Promise<TransactionView> {
    const wait = options?.wait;
    return this.#ask('POST', wait === undefined ? '/transactions' : `/transactions?wait=${wait}`, transaction);
  }

  /** Null when this process has not heard of it, or has forgotten it. */
  async transaction(id: string): Promise<TransactionView | null> {
    try {
      return await this.#ask<TransactionView>('GET', `/transactions/${id}`);
    } catch (error) {
      if (error instanceof AvalancheRequestError && error.status === 404) return null;
      throw error;
    }
  }

  /** Asks until a transaction has one of these states here. */
  reached(id: string, states: readonly TransactionStatus[], withinMs = 10_000): Promise<TransactionView> {
    let last: TransactionView | null = null;
    const look = async () => {
      last = await this.transaction(id);
      return last !== null && states.includes(last.status) ? last : null;
    };
    const what = () => `${states.join(' or ')} of ${id} at ${this.url} (it was ${last?.status ?? 'unknown'})`;
    return until(look, { withinMs, everyMs: 20, what });
  }

  status(): Promise<AvalancheStatus> {
    return this.#ask('GET', '/status');
  }

  async #ask<Answer>(method: string, path: string, body?: object): Promise<Answer> {
    const response = await fetch(`${this.url}${path}`, {
      method,
      ...(body === undefined ? {} : { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    });
    const answer: unknown = await response.json();
    if (!response.ok)
      throw new AvalancheRequestError(`${method} ${this.url}${path}`, response.status, answer as ErrorBody);
    return answer as Answer;
  }
}

/** Clients of all processes of the running cluster, in their order. */
export function connect(): readonly AvalancheClient[] {
  return nodeUrls().map((url) => new AvalancheClient(url));
}
