import { createHash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { v4 as uuid } from 'uuid';
import { firstWhere } from '../../basics/first_where.ts';
import { hash64 } from '../../basics/hash.ts';
import { messageOf } from '../../basics/message_of.ts';
import type { Metrics } from '../../basics/metrics.ts';
import { DirectoryLock } from '../kit/directory_lock.ts';
import { ServiceError } from '../kit/errors.ts';
import type { Readiness } from '../kit/http.ts';
import type { Logger } from '../kit/logger.ts';
import type { RequestOptions } from '../kit/request_options.ts';
import { recordSpan } from '../kit/spans.ts';
import type { CounterAnswer, CounterNodeApi, CounterNodeStatus, CounterPage, CounterValue } from './api.ts';
import type { CounterConfig } from './config.ts';
import { Author, type Operation, type Publication } from './core/author.ts';
import type { KeyWords } from './core/key_table.ts';
import { Replica } from './core/replica.ts';
import { identityIn } from './identity.ts';
import { StreamError } from './jetstream/errors.ts';
import { Journal, type JournaledOperation } from './journal.ts';
import { type CounterMetrics, createCounterMetrics } from './metrics.ts';
import { awaitOutcome, keyReused, type PendingOperation, refused } from './pending.ts';
import { type NodeDecorators, Reader } from './reader.ts';
import { Session } from './session.ts';
import { Timeouts } from './timeouts.ts';
import { traceHeaders } from './tracing.ts';

export interface NodeParts {
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly version: string;
  /** The node has to stop: another process has its id, or NATS refuses it for good. */
  readonly onFailure: (error: Error) => void;
  /** Whether spans are recorded. */
  readonly isTracing?: boolean;
  /** Only with `--faults`. */
  readonly decorators?: NodeDecorators;
}

const RETRY_MS = 500;
/** A publication without an answer is sent again after this long. */
const AGAIN_MS = 50;
const LEAVE_MS_MAX = 1000;

/**
 * A counter node: the replica that is built from the stream (`core/`), the operations of its clients (`Author`), and the session with NATS.
 * Reads are answered from memory, also while NATS is down.
 */
export class CounterNode implements CounterNodeApi {
  readonly #config: CounterConfig;
  readonly #parts: NodeParts;
  readonly #metrics: CounterMetrics;
  readonly #lock: DirectoryLock;
  readonly #journal: Journal;
  readonly #reader: Reader;
  readonly #author: Author<PendingOperation>;
  readonly #owner: string;
  readonly #timeouts = new Timeouts();
  readonly #life = uuid();
  readonly #startedMs = performance.now();
  /** Null until the first connection to NATS. */
  #session: Session | null = null;
  #problem: string | null = 'not yet connected to NATS';
  #isClosing = false;
  #isFlushing = false;
  /** Whether the last delta held more than one operation. */
  #isBusy = false;
  /** The last publication, and when it was first sent. */
  #waiting: { readonly id: string; readonly since: number } | null = null;
  /** Sorted names; null when there are new ones. */
  #names: string[] | null = null;

  private constructor(
    config: CounterConfig,
    parts: NodeParts,
    opened: { lock: DirectoryLock; journal: Journal; operations: readonly JournaledOperation[]; owner: string },
  ) {
    this.#config = config;
    this.#parts = parts;
    this.#metrics = createCounterMetrics(parts.metrics);
    this.#lock = opened.lock;
    this.#journal = opened.journal;
    this.#owner = opened.owner;
    const replica = new Replica();
    this.#author = new Author<PendingOperation>({
      node: config.nodeId,
      life: this.#life,
      replica,
      settle: (operation, outcome) => operation.settle?.(outcome),
    });
    this.#reader = new Reader(replica, {
      node: config.nodeId,
      author: this.#author,
      logger: parts.logger,
      metrics: this.#metrics,
      snapshotMessages: config.snapshotMessages,
      isTracing: parts.isTracing ?? false,
      onApplied: () => this.#schedule(),
      onSnapshot: (...snapshot) => this.#session?.storeSnapshot(...snapshot),
      decorators: parts.decorators,
    });
    for (const operation of opened.operations) this.#author.submit(operation);
    parts.metrics.beforeScrape(() => this.#show());
  }

  /** Resolves before NATS is connected; `ready` says what the node waits for. @throws for a directory that cannot be used */
  static async open(config: CounterConfig, parts: NodeParts): Promise<CounterNode> {
    const owner = await identityIn(config.dataDirectory);
    const lock = await DirectoryLock.acquire(config.dataDirectory);
    try {
      const { journal, operations } = await Journal.open(`${config.dataDirectory}/journal`);
      const node = new CounterNode(config, parts, { lock, journal, operations, owner });
      void node.#connect();
      return node;
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  async add(name: string, amount: number, options: RequestOptions): Promise<CounterAnswer> {
    const { idempotencyKey } = options;
    const operation: Operation = {
      name,
      amount,
      key: idempotencyKey === undefined ? undefined : wordsOf(idempotencyKey, name, amount),
    };
    try {
      const answer = await this.#add(operation, options);
      this.#metrics.operations.inc({ outcome: answer.repeated ? 'repeated' : 'counted' });
      this.#metrics.acknowledged.inc();
      return answer;
    } catch (error) {
      const isLate = error instanceof ServiceError && error.code === 'TIMEOUT';
      this.#metrics.operations.inc({ outcome: isLate ? 'timed_out' : 'refused' });
      throw error;
    }
  }

  #add(operation: Operation, options: RequestOptions): CounterAnswer | Promise<CounterAnswer> {
    const { name, key } = operation;
    this.#refuse(name);
    const known = key === undefined ? 'unknown' : this.#author.look(key);
    if (known === 'other') throw keyReused();
    if (known === 'same') return { name, value: this.#valueOf(name), repeated: true };
    if (this.#config.durability === 'local') return this.#addToJournal(operation);
    const { pending, answer } = awaitOutcome(
      {
        operation,
        options,
        timeouts: this.#timeouts,
        value: () => this.#valueOf(name),
        withdraw: (it) => this.#author.withdraw(it),
      },
      options.trace ?? undefined,
    );
    this.#submit(pending);
    return answer;
  }

  async #addToJournal(operation: Operation): Promise<CounterAnswer> {
    const journaled = await this.#journal.append(operation);
    // The same request may have come twice during one sync.
    const repeated = operation.key !== undefined && this.#author.look(operation.key) === 'same';
    this.#submit(journaled);
    return { name: operation.name, value: this.#valueOf(operation.name), repeated };
  }

  get(name: string): CounterValue {
    this.#requireState();
    if (!this.#reader.replica.counters.has(name) && this.#author.promised(name) === undefined)
      throw new ServiceError('NOT_FOUND', `there is no counter "${name}": the first increment creates it`);
    return { name, value: this.#valueOf(name) };
  }

  list({ limit, after }: { readonly limit: number; readonly after?: string }): CounterPage {
    this.#requireState();
    const { counters } = this.#reader.replica;
    if (this.#names?.length !== counters.size) this.#names = [...counters.keys()].sort();
    const from = after === undefined ? 0 : firstWhere(this.#names, (name) => name > after);
    const page = this.#names.slice(from, from + limit).map((name) => ({ name, value: this.#valueOf(name) }));
    return from + limit < this.#names.length ? { counters: page, next: page.at(-1)!.name } : { counters: page };
  }

  status(): CounterNodeStatus {
    const { replica } = this.#reader;
    return {
      node_id: this.#config.nodeId,
      applied_sequence: replica.sequence,
      last_sequence: Math.max(replica.sequence, this.#reader.last),
      state_hash: replica.hash(),
      counters: replica.counters.size,
      buffered: this.#author.pending,
      nats: {
        connected: this.#session?.isConnected === true,
        server: this.#session?.server ?? null,
        problem: this.#away(),
      },
      durability: this.#config.durability,
      actors: [...replica.members].map(([node_id, { actor, index }]) => ({
        node_id,
        actor,
        retired: index === undefined,
      })),
      uptime_seconds: (performance.now() - this.#startedMs) / 1000,
      version: this.#parts.version,
    };
  }

  ready(): Readiness {
    if (!this.#reader.hasState) return { ready: false, reason: this.#away() ?? this.#reader.progress };
    const problem = this.#away();
    if (problem === null)
      return this.#author.hasJoined ? { ready: true } : { ready: false, reason: 'joining the stream' };
    return this.#config.durability === 'local'
      ? { ready: true, reason: `${problem}: operations are kept in the journal` }
      : { ready: false, reason: `${problem}: reads are served, increments are refused` };
  }

  /** Retires the actor, so that its counts are merged, and releases the lease. */
  async close(): Promise<void> {
    this.#isClosing = true;
    if (this.#session !== null && this.#away() === null) {
      this.#author.leave();
      this.#schedule();
      const deadline = performance.now() + LEAVE_MS_MAX;
      while (!this.#author.isGone && performance.now() < deadline) await delay(5);
    }
    await this.#session?.close();
    await this.#journal.close();
    await this.#lock.release();
  }

  async #connect(): Promise<void> {
    const { logger, onFailure } = this.#parts;
    while (!this.#isClosing) {
      try {
        this.#session = await Session.open(this.#config, {
          owner: this.#owner,
          life: this.#life,
          reader: this.#reader,
          logger,
          metrics: this.#metrics,
          onFailure,
          onUsable: () => this.#schedule(),
          // The last publication may be lost.
          onReconnected: () => {
            this.#author.lost();
            this.#schedule();
          },
        });
        if (this.#isClosing) await this.#session.close();
        this.#schedule();
        return;
      } catch (error) {
        const problem = messageOf(error);
        if (error instanceof StreamError && error.isFinal) {
          this.#problem = problem;
          onFailure(error);
          return;
        }
        if (problem !== this.#problem) logger.warn({ problem }, 'waiting for NATS');
        this.#problem = problem;
        await delay(RETRY_MS);
      }
    }
  }

  #submit(operation: PendingOperation): void {
    this.#author.submit(operation);
    this.#schedule();
  }

  /** At a busy node, operations of one turn of the event loop share a delta. A lone client has nobody to wait for. */
  #schedule(): void {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    (this.#isBusy ? setImmediate : queueMicrotask)(() => {
      this.#isFlushing = false;
      this.#flush();
    });
  }

  #flush(): void {
    // The next message has to follow the node's last one, which is known once the whole stream is read.
    if (this.#session?.isUsable !== true || !this.#reader.hasState) return;
    const publication = this.#author.next(this.#session.bytesMax);
    if (publication !== null) {
      // When it is sent again, the wait continues.
      if (publication.id !== this.#waiting?.id) this.#waiting = { id: publication.id, since: performance.now() };
      void this.#publish(this.#session, publication);
    }
    if (this.#author.isDeposed && !this.#isClosing)
      this.#parts.onFailure(new StreamError(`another process has joined as node ${this.#config.nodeId}`, true));
    this.#journal
      .counted((place) => this.#reader.replica.hasCounted(place))
      .catch((error: unknown) => this.#parts.logger.warn({ err: error }, 'the journal could not be rewritten'));
  }

  async #publish(session: Session, publication: Publication): Promise<void> {
    const begin = performance.now();
    const operations = this.#author.underWay.length;
    this.#isBusy = operations > 1;
    this.#metrics.batchSize.observe(operations);
    const garbled = this.#parts.decorators?.garble(publication.bytes) ?? publication.bytes;
    const traced = this.#author.underWay.filter(({ trace }) => trace !== undefined);
    const reply = await session.publish({ ...publication, bytes: garbled }, traceHeaders(traced));
    for (const { trace } of traced) recordSpan('publish to NATS', trace!.traceparent, begin);
    if (reply === null) {
      await delay(AGAIN_MS);
      this.#author.lost(publication);
    } else if (reply.kind === 'rejected') {
      this.#author.answered(publication, reply);
      for (const { refuse } of this.#author.withdrawAll()) refuse?.(this.#away() ?? reply.reason);
      await delay(RETRY_MS);
      this.#author.lost();
    } else {
      if (reply.kind === 'stored') this.#metrics.publishDuration.observe((performance.now() - begin) / 1000);
      this.#author.answered(publication, reply);
    }
    this.#schedule();
  }

  #away(): string | null {
    return this.#session === null ? this.#problem : this.#session.problem;
  }

  #requireState(): void {
    if (!this.#reader.hasState)
      throw new ServiceError(
        'UNAVAILABLE',
        `this node has not loaded the counters yet: ${this.#away() ?? this.#reader.progress}`,
      );
  }

  /** @throws ServiceError, definite, when no operation can be accepted */
  #refuse(name: string): void {
    if (this.#isClosing) throw new ServiceError('SHUTTING_DOWN', 'this node is shutting down: try another node');
    this.#requireState();
    const { durability, bufferMax, countersMax } = this.#config;
    const problem = this.#away();
    if (durability === 'stream' && problem !== null) throw refused(problem);
    if (this.#author.pending >= bufferMax)
      throw new ServiceError(
        'OVERLOADED',
        `${bufferMax} operations are already waiting for the stream: see --buffer-max`,
      );
    const { counters } = this.#reader.replica;
    if (counters.size >= countersMax && !counters.has(name))
      throw new ServiceError('STORAGE_FULL', `the limit of ${countersMax} counters is reached: see --counters-max`);
  }

  /** Includes operations that are acknowledged and only in the journal. */
  #valueOf(name: string): bigint {
    return (this.#reader.replica.counters.get(name)?.value() ?? 0n) + (this.#author.promised(name) ?? 0n);
  }

  #show(): void {
    const { replica, last } = this.#reader;
    this.#metrics.appliedSequence.set(replica.sequence);
    this.#metrics.lastSequence.set(Math.max(last, replica.sequence));
    this.#metrics.lag.set(Math.max(0, last - replica.sequence));
    this.#metrics.buffered.set(this.#author.pending);
    const isWaiting = this.#author.underWay.length > 0 && this.#waiting !== null;
    this.#metrics.waitSeconds.set(isWaiting ? (performance.now() - this.#waiting!.since) / 1000 : 0);
    this.#metrics.natsConnected.set(this.#session?.isConnected === true ? 1 : 0);
    this.#metrics.streamAvailable.set(this.#away() === null ? 1 : 0);
    this.#metrics.counters.set(replica.counters.size);
    this.#metrics.actors.set([...replica.members.values()].filter(({ index }) => index !== undefined).length);
  }
}

/** 96 bits of a hash of the key, and 32 bits of a hash of the operation. */
function wordsOf(key: string, name: string, amount: number): KeyWords {
  const digest = createHash('sha256').update(key).digest();
  return [digest.readUInt32BE(0), digest.readUInt32BE(4), digest.readUInt32BE(8), hash64(`${name} ${amount}`).lo];
}
