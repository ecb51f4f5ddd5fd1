/**
 * Typed client of the graph. Every call is one operation: it retries at other nodes until its deadline. Each call is recorded. What was written is known by
 * its value: of a node a property, of an edge its ends.
 */
import { HttpClient, type Result } from '../http_client.ts';
import { readObservation } from '../lib/history.ts';
import type { Call } from '../lib/http.ts';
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

export type GraphResult = Result<Answer>;

const NOT_FOUND = 404;

export class GraphClient extends HttpClient {
  readonly #session = new Session(Date.now);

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
    const result = this.perform<Answer>(call, node, (answered) => changeObservation(kind, id, value, answered));
    this.#session.heard(result.reply.headers);
    return result;
  }

  #read(id: string, call: Call, node?: number): GraphResult {
    return this.perform<Answer>(call, node, (result) => {
      const { node: found, edge } = result.reply.body ?? {};
      const value = edge === undefined ? found?.properties.value : `${edge.from} to ${edge.to}`;
      return readObservation(id, value ?? null, result);
    });
  }
}

/** Whether the node that answered does not have the element. */
export function isAbsent({ reply }: GraphResult): boolean {
  return reply.status === NOT_FOUND;
}
