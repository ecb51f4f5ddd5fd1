/**
 * Typed client of the graph. Every call is one operation: it retries at other nodes until its deadline. Each call is recorded. What was written is known by
 * its value: of a node a property, of an edge its ends.
 */
import type { History } from '../lib/history.ts';
import { readObservation } from '../lib/history.ts';
import type { Call, JsonReply } from '../lib/http.ts';
import { send } from '../lib/http.ts';
import type { OperationResult, Operations } from '../lib/operation.ts';
import { changeObservation, Session } from './session.ts';

export interface GraphElement {
  readonly id: string;
  readonly properties: { readonly value?: string };
  /** Only edges have `from`, `to` and `missing`. */
  readonly from?: string;
  readonly to?: string;
  readonly missing?: readonly string[];
}

interface Answer {
  readonly node?: GraphElement;
  readonly edge?: GraphElement;
}

export type GraphResult = OperationResult<JsonReply<Answer>>;

const NOT_FOUND = 404;

export class GraphClient {
  readonly #targets: readonly string[];
  readonly #operations: Operations;
  readonly #history: History | null;
  readonly #session = new Session(Date.now);

  /** @param history null to record nothing */
  constructor(targets: readonly string[], operations: Operations, history: History | null) {
    this.#targets = targets;
    this.#operations = operations;
    this.#history = history;
  }

  /** @param node index of the node to ask first; any when absent, here and below */
  createNode(id: string, value: string, node?: number): GraphResult {
    const body = { id, type: 'item', properties: { value } };
    const call = {
      method: 'POST',
      path: '/nodes',
      name: 'POST /nodes',
      body,
      headers: this.#session.sentNow(),
    } as const;
    return this.#write('create', id, value, call, node);
  }

  /** Edges are never changed or removed, so a late attempt does no harm. The node's clock orders them. */
  createEdge(id: string, from: string, to: string, node?: number): GraphResult {
    const body = { id, from, to, type: 'link' };
    const call = {
      method: 'POST',
      path: '/edges',
      name: 'POST /edges',
      body,
      headers: this.#session.afterSeen(),
    } as const;
    return this.#write('create', id, `${from} to ${to}`, call, node);
  }

  changeNode(id: string, value: string, node?: number): GraphResult {
    const call = {
      method: 'PATCH',
      path: `/nodes/${id}`,
      name: 'PATCH /nodes/:id',
      body: { properties: { value } },
      headers: this.#session.sentNow(),
    } as const;
    return this.#write('update', id, value, call, node);
  }

  removeNode(id: string, node?: number): GraphResult {
    const call = {
      method: 'DELETE',
      path: `/nodes/${id}`,
      name: 'DELETE /nodes/:id',
      headers: this.#session.sentNow(),
    } as const;
    return this.#write('delete', id, null, call, node);
  }

  /**
   * Reads a graph node from one replica. The result includes every write that this replica acknowledged, but may lack
   * some that other replicas acknowledged.
   */
  getNode(id: string, node?: number): GraphResult {
    return this.#read(id, { method: 'GET', path: `/nodes/${id}`, name: 'GET /nodes/:id' }, node);
  }

  getEdge(id: string, node?: number): GraphResult {
    return this.#read(id, { method: 'GET', path: `/edges/${id}`, name: 'GET /edges/:id' }, node);
  }

  #write(
    kind: 'create' | 'update' | 'delete',
    id: string,
    value: string | null,
    call: Call,
    node?: number,
  ): GraphResult {
    const perform = () => {
      const result = this.#ask(call, node);
      this.#session.heard(result.reply.headers);
      return result;
    };
    if (this.#history === null) return perform();
    return this.#history.run(perform, (result) => changeObservation(kind, id, value, result));
  }

  #read(id: string, call: Call, node?: number): GraphResult {
    const perform = () => this.#ask(call, node);
    if (this.#history === null) return perform();
    return this.#history.run(perform, (result) => {
      const { node: found, edge } = result.reply.body ?? {};
      const value = edge === undefined ? found?.properties.value : `${edge.from} to ${edge.to}`;
      return readObservation(id, value ?? null, result);
    });
  }

  #ask(call: Call, node?: number): GraphResult {
    return this.#operations.run(
      ({ node: at, timeoutSeconds, traceparent }) =>
        send<Answer>(this.#targets[at]!, call, timeoutSeconds, traceparent),
      node,
    );
  }
}

/** Whether it is not there, as far as the node knows that answered. */
export function isAbsent({ reply }: GraphResult): boolean {
  return reply.status === NOT_FOUND;
}
