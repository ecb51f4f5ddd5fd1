/**
 * The methods that the HTTP application calls on a node, and the types of its responses. Values are exact integers of
 * any size: JSON carries all their digits, which JavaScript's own parser would round beyond 2^53.
 *
 * Expected failures are `ServiceError`s (services/kit/errors.ts): VALIDATION, NOT_FOUND, IDEMPOTENCY_KEY_REUSED, UNAVAILABLE, OVERLOADED, TIMEOUT,
 * SHUTTING_DOWN. `definite` is true only when the operation certainly never counts.
 */
import type { Readiness } from '../kit/http.ts';
import type { RequestOptions } from '../kit/request_options.ts';

export interface CounterValue {
  readonly name: string;
  readonly value: bigint;
}

export interface CounterAnswer extends CounterValue {
  /** The idempotency key was seen before: nothing was counted now. */
  readonly repeated: boolean;
}

export interface CounterPage {
  /** By name. */
  readonly counters: readonly CounterValue[];
  /** The name after which the next page begins; absent on the last one. */
  readonly next?: string;
}

export interface CounterNodeStatus {
  readonly node_id: number;
  /** Sequence of the last message of the stream that this node has applied. */
  readonly applied_sequence: number;
  /** Last message of the stream at the last check. */
  readonly last_sequence: number;
  /** Hash of the whole state: nodes with the same `applied_sequence` have the same one. */
  readonly state_hash: string;
  readonly counters: number;
  /** Operations that are not in the stream yet. */
  readonly buffered: number;
  /** The connection to NATS. `problem` is null when the stream can be used. */
  readonly nats: { readonly connected: boolean; readonly server: string | null; readonly problem: string | null };
  readonly durability: 'stream' | 'local';
  readonly actors: readonly { readonly node_id: number; readonly actor: number; readonly retired: boolean }[];
  readonly uptime_seconds: number;
  readonly version: string;
}

export interface CounterNodeApi {
  /** Resolves once the operation is counted. @param amount not 0; negative to subtract */
  add(name: string, amount: number, options: RequestOptions): Promise<CounterAnswer>;
  /** NOT_FOUND when the counter does not exist. */
  get(name: string): CounterValue;
  list(query: { readonly limit: number; readonly after?: string }): CounterPage;
  status(): CounterNodeStatus;
  ready(): Readiness;
}
