/**
 * Typed client of the key-value API. Every call is one operation: it retries at other nodes until its deadline, always with the
 * same idempotency key, so that a write whose first attempt got no answer is still executed once. Each call is recorded.
 */
import { HttpClient, type Observe, type Result } from '../http_client.ts';
import { readObservation, writeObservation } from '../lib/history.ts';
import type { Call } from '../lib/http.ts';
import type { StoreClient, StoredEntry } from '../lib/user.ts';

export interface KvEntry extends StoredEntry {
  /** Sequence number for ordering. */
  readonly seq: number;
  /** Which node created it. */
  readonly source_node: number;
  /** RFC 3339, UTC. */
  readonly created_at: string;
}

const CREATE = { method: 'POST', path: '/api/kv', name: 'POST /api/kv' } as const;

export class KvClient extends HttpClient implements StoreClient {
  /** @param node index of the node to ask first; any when absent, here and below */
  create(entry: { key: string; value: string }, idempotencyKey: string, node?: number): Result<KvEntry> {
    const observe: Observe<KvEntry> = (result) =>
      writeObservation('create', result.reply.body?.id ?? null, entry.value, result);
    return this.perform({ ...CREATE, body: entry, idempotencyKey }, node, observe);
  }

  /** A create that was answered before, with the same key: an operation of its own only if it makes another entry. */
  repeat(entry: { key: string; value: string }, idempotencyKey: string, first: KvEntry): { once: boolean } | null {
    const observe: Observe<KvEntry> = (result) => {
      const id = result.reply.body?.id ?? null;
      return id === first.id ? null : writeObservation('create', id, entry.value, result);
    };
    const { ok, reply } = this.perform({ ...CREATE, body: entry, idempotencyKey }, undefined, observe);
    return ok ? { once: reply.body?.id === first.id && reply.body.seq === first.seq } : null;
  }

  update(id: string, change: { value: string }, idempotencyKey: string, node?: number): Result<KvEntry> {
    const call: Call = { method: 'PUT', path: `/api/kv/${id}`, name: 'PUT /api/kv/:id', body: change, idempotencyKey };
    return this.perform(call, node, (result) => writeObservation('update', id, change.value, result));
  }

  delete(id: string, idempotencyKey: string, node?: number): Result<never> {
    const call: Call = { method: 'DELETE', path: `/api/kv/${id}`, name: 'DELETE /api/kv/:id', idempotencyKey };
    return this.perform(call, node, (result) => writeObservation('delete', id, null, result));
  }

  /** Linearizable. */
  get(id: string, node?: number): Result<KvEntry> {
    const observe: Observe<KvEntry> = (result) => readObservation(id, result.reply.body?.value ?? null, result);
    return this.perform({ method: 'GET', path: `/api/kv/${id}`, name: 'GET /api/kv/:id' }, node, observe);
  }
}
