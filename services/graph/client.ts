/** Typed client of the graph, for scripts and tests that run in Node. `gameday script` runs a file that uses it. */

import { nodeUrls } from '../../api/script.ts';
import { until } from '../../basics/until.ts';
import type { ErrorBody } from '../kit/errors.ts';
import type { GraphEdgeView, GraphNodeView, GraphStats, GraphStatus, SyncStatus } from './api.ts';
import type { Properties, PropertyValue } from './core/operation.ts';

export type { GraphEdgeView, GraphNodeView, GraphStats, Properties };

export interface NewNode {
  /** Made up by the node when it is absent. */
  readonly id?: string;
  readonly type: string;
  readonly properties?: Properties;
}

export interface NewEdge extends NewNode {
  /** Ids of nodes, which need not have arrived yet. */
  readonly from: string;
  readonly to: string;
}

/** A node has refused a request. The message is the node's. */
export class GraphRequestError extends Error {
  override name = 'GraphRequestError';
  readonly status: number;
  readonly code: string;
  /** The request has had no effect, and will have none. */
  readonly definite: boolean;

  constructor(request: string, status: number, { error }: ErrorBody) {
    super(`${request} was answered with ${status}: ${error.message}`);
    this.status = status;
    this.code = error.code;
    this.definite = error.definite;
  }
}

/** `Graph-Time` of the latest answer: what is changed next comes after all that was seen, whatever the clocks of the nodes say. */
export interface Seen {
  time: number;
}

type Headers = Readonly<Record<string, string>>;
type Query = Readonly<Record<string, string | undefined>>;

/** One node of the graph. Every call rejects with a GraphRequestError when the node refuses. */
export class GraphClient {
  readonly url: string;
  readonly #seen: Seen;

  /** @param url of a node, such as `http://localhost:3001` @param seen shared by the clients of one graph */
  constructor(url: string, seen: Seen = { time: 0 }) {
    this.url = url;
    this.#seen = seen;
  }

  async createNode(node: NewNode, headers?: Headers): Promise<GraphNodeView> {
    return (await this.#ask<{ node: GraphNodeView }>('POST', '/nodes', node, headers)).node;
  }

  async createEdge(edge: NewEdge, headers?: Headers): Promise<GraphEdgeView> {
    return (await this.#ask<{ edge: GraphEdgeView }>('POST', '/edges', edge, headers)).edge;
  }

  /** Null when it is not there, or not there yet. */
  async node(id: string): Promise<GraphNodeView | null> {
    return (await this.#find<{ node: GraphNodeView }>(`/nodes/${encodeURIComponent(id)}`))?.node ?? null;
  }

  async edge(id: string): Promise<GraphEdgeView | null> {
    return (await this.#find<{ edge: GraphEdgeView }>(`/edges/${encodeURIComponent(id)}`))?.edge ?? null;
  }

  /** The first thousand by id; `after` goes on from there. */
  async nodes(query: { readonly type?: string; readonly after?: string } = {}): Promise<readonly GraphNodeView[]> {
    return (await this.#ask<{ nodes: readonly GraphNodeView[] }>('GET', `/nodes${textOf(query)}`)).nodes;
  }

  async edges(
    query: { readonly type?: string; readonly from?: string; readonly to?: string; readonly after?: string } = {},
  ): Promise<readonly GraphEdgeView[]> {
    return (await this.#ask<{ edges: readonly GraphEdgeView[] }>('GET', `/edges${textOf(query)}`)).edges;
  }

  /** Null removes a property. */
  async changeNode(
    id: string,
    properties: Readonly<Record<string, PropertyValue | null>>,
    headers?: Headers,
  ): Promise<GraphNodeView> {
    const path = `/nodes/${encodeURIComponent(id)}`;
    return (await this.#ask<{ node: GraphNodeView }>('PATCH', path, { properties }, headers)).node;
  }

  async removeNode(id: string, headers?: Headers): Promise<void> {
    await this.#ask('DELETE', `/nodes/${encodeURIComponent(id)}`, undefined, headers);
  }

  async removeEdge(id: string, headers?: Headers): Promise<void> {
    await this.#ask('DELETE', `/edges/${encodeURIComponent(id)}`, undefined, headers);
  }

  stats(): Promise<{ readonly nodeId: string; readonly stats: GraphStats; readonly syncStatus: SyncStatus }> {
    return this.#ask('GET', '/stats');
  }

  status(): Promise<GraphStatus> {
    return this.#ask('GET', '/status');
  }

  async #find<Answer>(path: string): Promise<Answer | null> {
    try {
      return await this.#ask<Answer>('GET', path);
    } catch (error) {
      if (error instanceof GraphRequestError && error.status === 404) return null;
      throw error;
    }
  }

  async #ask<Answer>(method: string, path: string, body?: object, headers = {}): Promise<Answer> {
    const response = await fetch(`${this.url}${path}`, {
      method,
      headers: {
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...(this.#seen.time === 0 ? {} : { 'graph-time': String(this.#seen.time) }),
        ...headers,
      },
      body: body === undefined ? undefined : JSON.stringify(body),
    });
    const answer: unknown = await response.json();
    this.#seen.time = Math.max(this.#seen.time, Number(response.headers.get('graph-time') ?? 0));
    if (!response.ok) throw new GraphRequestError(`${method} ${this.url}${path}`, response.status, answer as ErrorBody);
    return answer as Answer;
  }
}

function textOf(query: Query): string {
  const given = Object.entries(query).filter((pair): pair is [string, string] => pair[1] !== undefined);
  return given.length === 0 ? '' : `?${new URLSearchParams(given)}`;
}

/** Clients of all nodes of the running cluster, in their order. */
export function connect(): readonly GraphClient[] {
  const seen: Seen = { time: 0 };
  return nodeUrls().map((url) => new GraphClient(url, seen));
}

/**
 * Waits until something holds at every node.
 * @param what completes "… did not happen within 2000 ms" @returns how long it took, in milliseconds
 */
export async function everywhere(
  nodes: readonly GraphClient[],
  holds: (node: GraphClient) => Promise<boolean>,
  { withinMs = 2000, what = 'what was waited for' }: { readonly withinMs?: number; readonly what?: string } = {},
): Promise<number> {
  const begin = performance.now();
  await Promise.all(
    nodes.map((node) => until(() => holds(node), { withinMs, everyMs: 5, what: `${what} (${node.url})` })),
  );
  return performance.now() - begin;
}
