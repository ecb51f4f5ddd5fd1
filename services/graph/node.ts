import { hash } from 'node:crypto';
import { channel } from 'node:diagnostics_channel';
import type { Metrics } from '../../basics/metrics.ts';
import { DirectoryLock } from '../kit/directory_lock.ts';
import { ServiceError } from '../kit/errors.ts';
import type { Readiness } from '../kit/http.ts';
import type { Logger } from '../kit/logger.ts';
import { makeSyncedDirectory } from '../kit/synced_directory.ts';
import type {
  ChangeAnswer,
  ChangeRequestOptions,
  ElementPage,
  ElementView,
  GraphNodeApi,
  GraphStats,
  GraphStatus,
  SyncStatus,
} from './api.ts';
import { CHANGES_CHANNEL, type ShownChange } from './changes_channel.ts';
import type { GraphConfig } from './config.ts';
import { type ChangeRequest, propose } from './core/author.ts';
import type { ElementState } from './core/element.ts';
import type { ElementKind, Entry } from './core/operation.ts';
import type { ListQuery } from './core/replica.ts';
import { type Change, History } from './history.ts';
import { createGraphMetrics, type GraphMetrics } from './metrics.ts';
import { StoredReplica } from './storage/stored_replica.ts';
import { type SyncDecorators, Synchroniser } from './synchroniser.ts';
import { Writer } from './writer.ts';

export interface NodeParts {
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly version: string;
  /** The node cannot go on: its disk has failed. */
  readonly onFailure: (error: Error) => void;
  /** Only with `--faults`. */
  readonly decorators?: NodeDecorators;
}

export interface NodeDecorators extends SyncDecorators {
  /** Milliseconds by which the clock that orders operations is wrong. */
  skewMs(): number;
}

/** After a start a node waits at most this long for missed changes before it serves clients. */
const CATCH_UP_MS_MAX = 3000;
/** Maximum number of stored operations for each element of `--elements-max`. */
const OPERATIONS_FOR_EACH = 4;
const MEMORY_MS = 10_000;
/** Old removals are searched for this number of times within the retention. */
const PRUNINGS = 20;
/** A timer of Node waits no longer than 2^31 ms. */
const PRUNE_MS_MAX = 86_400_000;

/** 128 bits: two texts with the same hash cannot be found. */
function hashText(text: string): string {
  return hash('sha256', text).slice(0, 32);
}

/** A node of the graph: serves its clients, stores the graph, and exchanges changes with the other nodes. */
export class GraphNode implements GraphNodeApi {
  readonly #config: GraphConfig;
  readonly #parts: NodeParts;
  readonly #metrics: GraphMetrics;
  readonly #lock: DirectoryLock;
  readonly #stored: StoredReplica;
  readonly #history: History;
  readonly #writer: Writer;
  readonly #synchroniser: Synchroniser;
  readonly #startedMs = performance.now();
  readonly #timers: readonly NodeJS.Timeout[];
  #hasCaughtUp = false;
  #hashed: { readonly root: string; readonly hash: string } | undefined;

  /** @throws for a directory that cannot be used */
  static async open(config: GraphConfig, parts: NodeParts): Promise<GraphNode> {
    makeSyncedDirectory(config.dataDirectory);
    const lock = await DirectoryLock.acquire(config.dataDirectory);
    const metrics = createGraphMetrics(parts.metrics);
    const history = new History(config.historyMax);
    const started = Date.now();
    const changes = channel(CHANGES_CHANNEL);
    const onEffect = (entry: Entry, outcome: Change['outcome']) => {
      const heard = Date.now();
      const { operation } = entry;
      history.add({ heard, outcome, operation, characters: entry.text.length });
      const isOwn = operation.by === config.nodeId;
      if (changes.hasSubscribers) changes.publish({ id: operation.id, isOwn } satisfies ShownChange);
      if (isOwn) return;
      metrics.heard.inc({ outcome });
      // A superseded operation is no news: this node may have dropped it earlier, and a node that was offline sends it again.
      if (outcome === 'superseded' || operation.written < started) return;
      const value = Math.max(0, heard - operation.written) / 1000;
      metrics.syncDuration.observe({ value, labels: {}, exemplarLabels: { operation: entry.hash } as never });
    };
    try {
      const { dataDirectory: directory } = config;
      const { logger, onFailure } = parts;
      const stored = await StoredReplica.open({ directory, hashText, logger, onEffect, onFailure });
      return new GraphNode(config, parts, { lock, metrics, history, stored });
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  private constructor(
    config: GraphConfig,
    parts: NodeParts,
    opened: { lock: DirectoryLock; metrics: GraphMetrics; history: History; stored: StoredReplica },
  ) {
    const { logger, decorators } = parts;
    const { metrics, stored } = opened;
    this.#config = config;
    this.#parts = parts;
    this.#lock = opened.lock;
    this.#metrics = metrics;
    this.#history = opened.history;
    this.#stored = stored;
    this.#synchroniser = new Synchroniser({
      name: config.nodeId,
      relays: config.relays,
      relayToken: config.relayToken,
      retentionSeconds: config.retentionSeconds,
      stored,
      hashText,
      logger,
      metrics,
      decorators,
    });
    this.#writer = new Writer({
      propose: (request) => {
        const written = Date.now();
        const clockMs = written + (decorators?.skewMs() ?? 0);
        return propose(stored.replica, request, { clockMs, written, by: config.nodeId }, hashText);
      },
      commit: async (entries, traces) => {
        await stored.commit(entries);
        this.#synchroniser.publish(entries, traces);
      },
      settled: () => stored.settled(),
    });
    const pruneMs = Math.min(PRUNE_MS_MAX, (config.retentionSeconds * 1000) / PRUNINGS);
    this.#timers = [
      setInterval(() => void this.#remember(), MEMORY_MS),
      setInterval(() => this.#synchroniser.forget(), pruneMs),
    ];
    parts.metrics.beforeScrape(() => this.#show());
  }

  async change(request: ChangeRequest, options: ChangeRequestOptions): Promise<ChangeAnswer> {
    const { replica } = this.#stored;
    try {
      this.#refuse(request);
      if (options.after !== undefined) replica.clock.heard(options.after);
      const result = await this.#writer.change(request, options);
      this.#metrics.changes.inc({ outcome: result });
      const state = replica.get(request.element, request.id);
      return {
        repeated: result === 'repeated',
        element: state === null ? null : this.#view(request.id, state),
        time: replica.clock.last,
      };
    } catch (error) {
      const isLate = error instanceof ServiceError && error.code === 'TIMEOUT';
      this.#metrics.changes.inc({ outcome: isLate ? 'timed_out' : 'refused' });
      throw error;
    }
  }

  get(kind: ElementKind, id: string): ElementView {
    const state = this.#stored.replica.get(kind, id);
    if (state === null)
      throw new ServiceError(
        'NOT_FOUND',
        `there is no ${kind} ${JSON.stringify(id)} on this node; it may not have arrived yet`,
      );
    return this.#view(id, state);
  }

  list(kind: ElementKind, query: ListQuery): ElementPage {
    const { replica } = this.#stored;
    const { limit: _, after, ...filter } = query;
    const { elements, isCut } = replica.list(kind, query);
    return {
      elements: elements.map(({ id, state }) => this.#view(id, state)),
      count: isCut || after !== undefined ? replica.count(kind, filter) : elements.length,
      next: isCut ? elements.at(-1)!.id : undefined,
    };
  }

  history(limit: number): { readonly count: number; readonly changes: readonly Change[] } {
    return { count: this.#history.size, changes: this.#history.latest(limit) };
  }

  clearHistory(): void {
    this.#history.clear();
  }

  get time(): number {
    return this.#stored.replica.clock.last;
  }

  stats(): GraphStats {
    const { replica } = this.#stored;
    return {
      nodes: replica.count('node'),
      edges: replica.count('edge'),
      missingEnds: replica.endsMissing,
      history: this.#history.size,
    };
  }

  sync(): SyncStatus {
    const { links, peers, missing, completeSecondsAgo } = this.#synchroniser;
    return {
      relays: links.map(({ url, problem }) => ({ url, connected: problem === null, problem })),
      peers,
      missingOperations: missing.count,
      completeSecondsAgo,
    };
  }

  status(): GraphStatus {
    const { replica } = this.#stored;
    return {
      nodeId: this.#config.nodeId,
      stats: this.stats(),
      sync: this.sync(),
      operations: { count: replica.operations.size, digest: replica.operations.root },
      stateHash: this.#stateHash(),
      uptimeSeconds: (performance.now() - this.#startedMs) / 1000,
      version: this.#parts.version,
    };
  }

  /** A node without a relay is ready, too. After a start it first gets what it has missed. */
  ready(): Readiness {
    const { parted, peers, hasTwin, completeSecondsAgo, links } = this.#synchroniser;
    if (parted.length > 0) {
      const reason = `parted from ${parted.join(', ')}: offline for longer than deletions are remembered (see the runbook of GraphMessageRefused)`;
      return { ready: peers.length > 0, reason };
    }
    this.#hasCaughtUp ||= completeSecondsAgo !== null || performance.now() - this.#startedMs > CATCH_UP_MS_MAX;
    if (!this.#hasCaughtUp) return { ready: false, reason: 'catching up with the other nodes' };
    if (hasTwin) return { ready: true, reason: `another node has the name ${this.#config.nodeId}` };
    return links.some((link) => link.problem === null)
      ? { ready: true }
      : { ready: true, reason: `no relay: ${links[0]?.problem}; other nodes get changes once a relay is connected` };
  }

  async close(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    this.#synchroniser.close();
    await this.#stored.saveMemory().catch(() => undefined);
    await this.#stored.close();
    await this.#lock.release();
  }

  /** Kept until the graph changes: computing it reads every element, and clients ask often. */
  #stateHash(): string {
    const { replica } = this.#stored;
    const { root } = replica.operations;
    if (this.#hashed?.root !== root) this.#hashed = { root, hash: replica.hash() };
    return this.#hashed.hash;
  }

  async #remember(): Promise<void> {
    await this.#stored.saveMemory().catch((error: unknown) => this.#parts.logger.warn({ err: error }, 'not stored'));
  }

  #view(id: string, { type, properties, from, to, written }: ElementState): ElementView {
    const view = { id, type, properties, updatedAt: new Date(written).toISOString() };
    if (from === undefined || to === undefined) return view;
    const ends = [
      ['from', from],
      ['to', to],
    ] as const;
    const missing = ends.filter(([, end]) => this.#stored.replica.get('node', end) === null).map(([name]) => name);
    return { ...view, from, to, ...(missing.length === 0 ? {} : { missing }) };
  }

  /** @throws ServiceError when a limit is reached; nothing was changed */
  #refuse({ element, id, action }: ChangeRequest): void {
    const { replica } = this.#stored;
    const { elementsMax } = this.#config;
    const isNew = action.action === 'put' && replica.get(element, id) === null;
    if (isNew && replica.count('node') + replica.count('edge') >= elementsMax)
      throw new ServiceError(
        'STORAGE_FULL',
        `the limit of ${elementsMax} nodes and edges is reached: see --elements-max`,
      );
    // Removals take space, too, until they are forgotten.
    if (action.action !== 'remove' && replica.operations.size >= OPERATIONS_FOR_EACH * elementsMax)
      throw new ServiceError(
        'STORAGE_FULL',
        'too many changes and removals are stored: see --elements-max and --retention-seconds',
      );
  }

  #show(): void {
    const { replica, unsaved } = this.#stored;
    const { links, peers, missing } = this.#synchroniser;
    const metrics = this.#metrics;
    metrics.relaysConnected.set(links.filter(({ problem }) => problem === null).length);
    metrics.peers.set(peers.length);
    metrics.missing.set(missing.count);
    metrics.missingSeconds.set(missing.seconds);
    metrics.unsaved.set(unsaved);
    metrics.clockAhead.set(Math.max(0, replica.clock.last / 1000 - Date.now()) / 1000);
    metrics.nodes.set(replica.count('node'));
    metrics.edges.set(replica.count('edge'));
    metrics.missingEnds.set(replica.endsMissing);
    metrics.operations.set(replica.operations.size);
    metrics.history.set(this.#history.size);
  }
}
