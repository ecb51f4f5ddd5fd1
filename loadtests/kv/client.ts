/**
 * Typed client of the key-value API. Every call is one operation: it retries at other nodes until its deadline, always with the
 * same idempotency key, so that a write whose first attempt got no answer is still executed once. Each call is recorded.
 */
import type { History, Observation } from '../lib/history.ts';
import { readObservation, writeObservation } from '../lib/history.ts';
import type { Call, JsonReply } from '../lib/http.ts';
import { send } from '../lib/http.ts';
import type { OperationResult, Operations } from '../lib/operation.ts';
import type { StoreClient, StoredEntry } from '../lib/user.ts';

export interface KvEntry extends StoredEntry {
  /** Sequence number for ordering. */
  readonly seq: number;
  /** Which node created it. */
  readonly source_node: number;
  /** RFC 3339, UTC. */
  readonly created_at: string;
}

export type KvResult<T> = OperationResult<JsonReply<T>>;

interface KvCall extends Call {
  /** Index of the node to ask first. */
  readonly node?: number | undefined;
}

const CREATE = { method: 'POST', path: '/api/kv', name: 'POST /api/kv' } as const;

type Observe<T> = (result: KvResult<T>) => Observation | null;

export class KvClient implements StoreClient {
  readonly #targets: readonly string[];
  readonly #operations: Operations;
  readonly #history: History | null;

  /** @param history null to record nothing */
  constructor(targets: readonly string[], operations: Operations, history: History | null) {
    this.#targets = targets;
    this.#operations = operations;
    this.#history = history;
  }

  /** @param node index of the node to ask first; any when absent, here and below */
  create(entry: { key: string; value: string }, idempotencyKey: string, node?: number): KvResult<KvEntry> {
    const observe: Observe<KvEntry> = (result) =>
      writeObservation('create', result.reply.body?.id ?? null, entry.value, result);
    return this.#call({ ...CREATE, body: entry, idempotencyKey, node }, observe);
  }

  /** A create that was answered before, with the same key: an operation of its own only if it makes another entry. */
  repeat(entry: { key: string; value: string }, idempotencyKey: string, first: KvEntry): { once: boolean } | null {
    const observe: Observe<KvEntry> = (result) => {
      const id = result.reply.body?.id ?? null;
      return id === first.id ? null : writeObservation('create', id, entry.value, result);
    };
    const { ok, reply } = this.#call({ ...CREATE, body: entry, idempotencyKey }, observe);
    return ok ? { once: reply.body?.id === first.id && reply.body.seq === first.seq } : null;
  }

  update(id: string, change: { value: string }, idempotencyKey: string, node?: number): KvResult<KvEntry> {
    const call: KvCall = {
      method: 'PUT',
      path: `/api/kv/${id}`,
      name: 'PUT /api/kv/:id',
      body: change,
      idempotencyKey,
      node,
    };
    return this.#call(call, (result) => writeObservation('update', id, change.value, result));
  }

  delete(id: string, idempotencyKey: string, node?: number): KvResult<never> {
    const call: KvCall = { method: 'DELETE', path: `/api/kv/${id}`, name: 'DELETE /api/kv/:id', idempotencyKey, node };
    return this.#call(call, (result) => writeObservation('delete', id, null, result));
  }

  /** Linearizable. */
  get(id: string, node?: number): KvResult<KvEntry> {
    const observe: Observe<KvEntry> = (result) => readObservation(id, result.reply.body?.value ?? null, result);
    return this.#call({ method: 'GET', path: `/api/kv/${id}`, name: 'GET /api/kv/:id', node }, observe);
  }

  #call<T>(call: KvCall, observe: Observe<T>): KvResult<T> {
    const perform = () =>
      this.#operations.run(
        ({ node, timeoutSeconds, traceparent }) => send<T>(this.#targets[node]!, call, timeoutSeconds, traceparent),
        call.node,
      );
    return this.#history === null ? perform() : this.#history.run(perform, observe);
  }
}
