import type { MsgHdrs } from '@nats-io/transport-node';
import type { Logger } from '../kit/logger.ts';
import type { CounterConfig } from './config.ts';
import type { Publication, Reply } from './core/author.ts';
import { encodeMessage } from './core/messages.ts';
import { DeltaStream, type Extent } from './jetstream/delta_stream.ts';
import { explain, StreamError } from './jetstream/errors.ts';
import { Lease } from './jetstream/lease.ts';
import { Snapshots } from './jetstream/snapshots.ts';
import type { CounterMetrics } from './metrics.ts';
import type { Reader } from './reader.ts';

export interface SessionOptions {
  /** Identity of the data directory; see `identityIn`. */
  readonly owner: string;
  /** Id of this process. */
  readonly life: string;
  readonly reader: Reader;
  readonly logger: Logger;
  readonly metrics: CounterMetrics;
  readonly onReconnected: () => void;
  /** The stream may be usable again. */
  readonly onUsable: () => void;
  /** Another process has taken this node's id, or the connection is closed for good. */
  readonly onFailure: (error: Error) => void;
}

const LOOK_MS = 1000;
/** In a healthy cluster no server is this far behind the others. */
const SHORT_MS_MAX = 5000;
/** How long a missing message may be late before the stream is read again. */
const GAP_MS = 100;

/** A node's connection to NATS: it follows the stream, holds the lease and stores snapshots. */
export class Session {
  readonly #config: CounterConfig;
  readonly #options: SessionOptions;
  readonly #stream: DeltaStream;
  readonly #lease: Lease;
  readonly #snapshots: Snapshots;
  readonly #timers: NodeJS.Timeout[];
  /** Identity of the stream that this node reads; see `Extent`. */
  #identity: string | null = null;
  #following: { stop(): void } | null = null;
  #isBeginning = false;
  #lookedAt = 0;
  /** Messages that were deleted in the middle of the stream when this node last took a snapshot because of them. */
  #deleted = 0;
  #isClosed = false;
  #gapTimer: NodeJS.Timeout | null = null;
  isConnected = true;
  /** Why the stream is unusable although NATS is connected; null when it is usable. */
  #trouble: string | null = null;
  /** Why the server refused to store the last message; null when it did not. */
  #rejection: string | null = null;
  /** True once the stream turns out to differ from the one that this node has read. Never reset. */
  #isAnother = false;
  /** When this node first saw that the stream ends before the last message that it has read. */
  #shortSince: number | null = null;

  private constructor(
    config: CounterConfig,
    options: SessionOptions,
    parts: { readonly stream: DeltaStream; readonly lease: Lease; readonly snapshots: Snapshots },
  ) {
    this.#config = config;
    this.#options = options;
    this.#stream = parts.stream;
    this.#lease = parts.lease;
    this.#snapshots = parts.snapshots;
    this.#timers = [
      setInterval(() => void this.#look(), LOOK_MS),
      setInterval(() => void this.#renew(), parts.lease.renewEveryMs),
    ];
  }

  /** @throws StreamError */
  static async open(config: CounterConfig, options: SessionOptions): Promise<Session> {
    const stream = await DeltaStream.open(config);
    try {
      const lease = await Lease.acquire(stream, { ...config, owner: options.owner, life: options.life });
      const snapshots = new Snapshots(stream, {
        logger: options.logger,
        onEvent: (event) => options.metrics.snapshots.inc({ event }),
      });
      const session = new Session(config, options, { stream, lease, snapshots });
      void session.#watch();
      await session.#begin();
      return session;
    } catch (error) {
      await stream.close();
      throw error;
    }
  }

  get server(): string {
    return this.#stream.server;
  }

  get problem(): string | null {
    return this.isConnected
      ? (this.#trouble ?? this.#rejection)
      : `NATS at ${this.#config.servers.join(', ')} is unreachable`;
  }

  /** See `DeltaStream`. */
  get bytesMax(): number {
    return this.#stream.bytesMax;
  }

  /** Whether this node may publish: only into the stream that it has read. */
  get isUsable(): boolean {
    return this.isConnected && this.#trouble === null && this.#following !== null;
  }

  /** @returns null when it is unknown whether the message is stored */
  async publish(publication: Publication, headers?: MsgHdrs): Promise<Reply | null> {
    const before = this.#options.reader.replica.sequence;
    const reply = await this.#stream.publish(this.#config.nodeId, publication, headers);
    if (reply === null) {
      // The stream may be gone.
      void this.#look();
      return null;
    }
    this.#rejection =
      reply.kind === 'rejected' ? `NATS at ${this.server} is not storing messages: ${reply.reason}` : null;
    if (reply.kind === 'rejected') return reply;
    // The stream had another message with this sequence before.
    if (reply.kind === 'stored' && reply.sequence <= before) this.#isAnother = true;
    // The node's last message is missing: a snapshot has replaced it, or the stream has lost its end.
    const isBehind = reply.kind === 'refused' && reply.sequence < publication.after;
    if (!this.#isAnother && !isBehind) return reply;
    return (await this.#examine().catch(() => null)) === null ? null : reply;
  }

  storeSnapshot(sequence: number, bytes: Uint8Array, storedMs: number): void {
    const { logger } = this.#options;
    this.#snapshots.store(bytes, { sequence, storedMs, stream: this.#identity! }).then(
      () => logger.info({ sequence, bytes: bytes.length }, 'snapshot stored'),
      (error: unknown) => logger.warn({ sequence, err: error }, 'a snapshot could not be stored'),
    );
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const timer of this.#timers) clearInterval(timer);
    if (this.#gapTimer !== null) clearTimeout(this.#gapTimer);
    this.#following?.stop();
    if (this.isConnected) await this.#lease.release().catch(() => undefined);
    await this.#stream.close();
  }

  async #watch(): Promise<void> {
    const { logger, metrics, onReconnected, onFailure } = this.#options;
    for await (const { type } of this.#stream.connection.status()) {
      if (type === 'disconnect') {
        this.isConnected = false;
        logger.warn('NATS is unreachable');
      } else if (type === 'reconnect') {
        this.isConnected = true;
        metrics.natsReconnects.inc();
        logger.info({ server: this.server }, 'NATS is reachable again');
        // The server may have lost its consumers.
        await this.#begin();
        onReconnected();
      }
    }
    if (!this.#isClosed) onFailure(new StreamError('gave up the connection to NATS', true));
  }

  /** Reads the stream from the current state on, or from a snapshot when the next messages are deleted. */
  async #begin(): Promise<void> {
    if (this.#isBeginning || this.#isClosed) return;
    this.#isBeginning = true;
    try {
      this.#stopFollowing();
      await this.#follow();
      this.#options.onUsable();
    } catch (error) {
      // `#look` tries again.
      this.#trouble = this.#explain(error);
    } finally {
      this.#isBeginning = false;
    }
  }

  async #follow(): Promise<void> {
    const { reader } = this.#options;
    const extent = await this.#examine();
    if (extent === null) return;
    if (reader.replica.sequence === 0 || (await this.#deletedAfter(reader.replica.sequence, extent)) > 0) {
      const snapshot = await this.#snapshots.newest();
      if (snapshot !== null && snapshot.replica.sequence > reader.replica.sequence) reader.adopt(snapshot);
      const { sequence } = reader.replica;
      const deleted = await this.#deletedAfter(sequence, extent);
      if (deleted > 0) {
        this.#trouble = `messages ${sequence + 1} to ${sequence + deleted} of the stream "${this.#config.stream}" were deleted, and no snapshot that contains them can be read: restore the stream and its snapshots from a backup`;
        return;
      }
    }
    reader.begin(extent.last);
    this.#following = await this.#stream.follow(reader.replica.sequence, (message) => {
      reader.receive(message);
      if (reader.hasGap) this.#gapTimer ??= setTimeout(() => this.#mendGap(), GAP_MS);
    });
    this.#trouble = null;
  }

  /** How many messages are deleted directly after this sequence. */
  async #deletedAfter(sequence: number, { last }: Extent): Promise<number> {
    if (sequence >= last) return 0;
    return ((await this.#stream.next(sequence + 1)) ?? last + 1) - sequence - 1;
  }

  #mendGap(): void {
    this.#gapTimer = null;
    if (this.#options.reader.hasGap) void this.#begin();
  }

  /** Checks that the stream is the one that this node has read. @returns null when it is not; `#trouble` says why */
  async #examine(): Promise<Extent | null> {
    const { reader } = this.#options;
    // The node reads on while it waits for the answer.
    const sequence = reader.replica.sequence;
    const storedMs = reader.storedMs;
    const extent = await this.#stream.extent();
    const { stream } = this.#config;
    if (extent === null) {
      // It is read again if it comes back.
      this.#stopFollowing();
      this.#trouble = `the stream "${stream}" was deleted: restore it from a backup, or restart all nodes to begin with an empty one`;
      return null;
    }
    this.#identity ??= extent.identity;
    const found = this.#identity === extent.identity ? await this.#stream.has(extent, sequence, storedMs) : 'no';
    if (found !== 'later') this.#shortSince = null;
    else this.#shortSince ??= performance.now();
    this.#isAnother ||= found === 'no';
    // A node that is reading continues for a while: the server that answered may be behind the others.
    const isShort = this.#shortSince !== null && performance.now() - this.#shortSince > SHORT_MS_MAX;
    const isSure = !this.#isAnother && (found === 'yes' || (this.#following !== null && !isShort));
    // Otherwise `#begin` finds out whether it can be read.
    if (isSure && this.#following !== null) this.#trouble = null;
    if (!isSure) {
      this.#stopFollowing();
      const what = this.#isAnother ? `was recreated at ${extent.identity}, or` : 'ends too early: it';
      this.#trouble = `the stream "${stream}" ${what} has lost its newest messages: this node has read ${sequence} messages, and some of them are gone. Restore the stream, or restart all nodes to continue with what it has`;
    }
    return isSure ? extent : null;
  }

  #stopFollowing(): void {
    this.#following?.stop();
    this.#following = null;
  }

  /** Checks the stream, and whether its messages still arrive. */
  async #look(): Promise<void> {
    if (!this.isConnected || this.#isBeginning || this.#isClosed) return;
    const { reader } = this.#options;
    const before = reader.replica.sequence;
    try {
      const extent = await this.#examine();
      if (extent === null) return;
      const isBehind = reader.last > before && before === this.#lookedAt;
      reader.endsAt(extent.last);
      // New nodes cannot read messages that were deleted in the middle of the stream. This node has read them, and stores a snapshot.
      if (extent.deleted > this.#deleted && this.#following !== null && reader.replica.sequence >= extent.last) {
        this.#deleted = extent.deleted;
        reader.takeSnapshot();
      }
      if (this.#following === null || isBehind) await this.#begin();
      this.#lookedAt = before;
      this.#options.onUsable();
    } catch (error) {
      if (!this.#isClosed && this.isConnected) this.#trouble = this.#explain(error);
    }
  }

  #explain(error: unknown): string {
    return explain(error, [this.server], this.#config.natsUser).message;
  }

  /** Renews this node's lease, and retires nodes that have been silent for `retireSeconds`. */
  async #renew(): Promise<void> {
    if (!this.isConnected || this.#isClosed) return;
    try {
      await this.#lease.renew();
      if (!this.isUsable) return;
      for (const node of this.#silent()) if (!(await this.#lease.isHeld(node))) await this.#retire(node);
    } catch (error) {
      if (error instanceof StreamError && error.isFinal) this.#options.onFailure(error);
      else if (!this.#isClosed) this.#options.logger.warn({ err: error }, 'the lease could not be renewed');
    }
  }

  #silent(): number[] {
    const { reader } = this.#options;
    const oldest = Date.now() - this.#config.retireSeconds * 1000;
    const others = [...reader.replica.members].filter(
      ([node, { index }]) => index !== undefined && node !== this.#config.nodeId,
    );
    return others.flatMap(([node]) => {
      const heard = reader.heard.get(node);
      // It comes from a snapshot: its silence is measured from now on.
      if (heard === undefined) reader.heard.set(node, Date.now());
      return heard !== undefined && heard < oldest ? [node] : [];
    });
  }

  async #retire(node: number): Promise<void> {
    const { reader, logger } = this.#options;
    const { actor, last } = reader.replica.members.get(node)!;
    const bytes = new Uint8Array(encodeMessage({ kind: 'retire', node, actor }));
    const publish = (after: number) =>
      this.#stream.publish(node, { after, id: `retire ${actor} after ${after}`, bytes });
    let reply = await publish(last);
    // Its last message is deleted or unreadable. A node that has published since then is not gone.
    const known = reply?.kind === 'refused' && reply.sequence <= reader.replica.sequence ? reply.sequence : null;
    if (known !== null && reader.replica.members.get(node)?.last === last) reply = await publish(known);
    if (reply?.kind === 'stored') logger.warn({ node, actor }, 'retired a node that was silent for too long');
  }
}
