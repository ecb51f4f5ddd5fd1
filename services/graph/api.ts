/** The methods that the HTTP interface calls on a node, and the types of its responses. */
import type { Readiness } from '../kit/http.ts';
import type { RequestOptions } from '../kit/request_options.ts';
import type { ChangeRequest } from './core/author.ts';
import type { ElementKind, Properties } from './core/operation.ts';
import type { ListQuery } from './core/replica.ts';
import type { Change } from './history.ts';

export interface GraphNodeView {
  readonly id: string;
  readonly type: string;
  readonly properties: Properties;
  /** When it was written last: ISO 8601. */
  readonly updatedAt: string;
}

export interface GraphEdgeView extends GraphNodeView {
  readonly from: string;
  readonly to: string;
  /** Ends that do not exist, or not yet; absent when both exist. */
  readonly missing?: readonly ('from' | 'to')[];
}

export type ElementView = GraphNodeView | GraphEdgeView;

export interface ElementPage {
  readonly elements: readonly ElementView[];
  /** How many match on all pages. */
  readonly count: number;
  /** The id after which the next page begins; absent on the last one. */
  readonly next?: string;
}

export interface GraphStats {
  readonly nodes: number;
  readonly edges: number;
  /** Ends of edges that do not exist, or not yet. */
  readonly missingEnds: number;
  /** Changes that /history has. */
  readonly history: number;
}

export interface SyncStatus {
  readonly relays: readonly { readonly url: string; readonly connected: boolean; readonly problem: string | null }[];
  /** Names of other nodes that sent something in the last seconds. */
  readonly peers: readonly string[];
  /** Operations that others have and this node lacks. */
  readonly missingOperations: number;
  /** Seconds since this node last had everything that another one had; null before the first time. */
  readonly completeSecondsAgo: number | null;
}

export interface GraphStatus {
  readonly nodeId: string;
  readonly stats: GraphStats;
  readonly sync: SyncStatus;
  /** Equal at nodes that know the same operations. */
  readonly operations: { readonly count: number; readonly digest: string };
  /** A hash of the graph as readers see it. */
  readonly stateHash: string;
  readonly uptimeSeconds: number;
  readonly version: string;
}

export interface ChangeRequestOptions extends RequestOptions {
  /** `Graph-Time` of an answer of any node: the change comes after all that the client has seen. */
  readonly after?: number;
}

export interface ChangeAnswer {
  /** It existed already, exactly like this: a repeated request. */
  readonly repeated: boolean;
  /** Null when it was removed. */
  readonly element: ElementView | null;
  readonly time: number;
}

export interface GraphNodeApi {
  change(request: ChangeRequest, options: ChangeRequestOptions): Promise<ChangeAnswer>;
  /** @throws NOT_FOUND */
  get(kind: ElementKind, id: string): ElementView;
  list(kind: ElementKind, query: ListQuery): ElementPage;
  history(limit: number): { readonly count: number; readonly changes: readonly Change[] };
  clearHistory(): void;
  /** The latest time that this node knows, for `Graph-Time`. */
  readonly time: number;
  stats(): GraphStats;
  sync(): SyncStatus;
  status(): GraphStatus;
  ready(): Readiness;
}
