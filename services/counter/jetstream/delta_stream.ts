import {
  DeliverPolicy,
  JetStreamApiCodes,
  JetStreamApiError,
  type JetStreamClient,
  type JetStreamManager,
  type JsMsg,
  jetstream,
  jetstreamManager,
  PubHeaders,
  type StreamInfo,
} from '@nats-io/jetstream';
import { type ObjectStore, Objm } from '@nats-io/obj';
import { connect, headers, type MsgHdrs, type NatsConnection } from '@nats-io/transport-node';
import type { CounterConfig } from '../config.ts';
import type { Publication, Reply } from '../core/author.ts';
import { explain, StreamError } from './errors.ts';
import { Publisher } from './publisher.ts';
import { requireLossless } from './settings.ts';
import { listSnapshots } from './snapshot_list.ts';

/** Interval of pings. After two without an answer the connection is closed. */
const PING_MS = 1000;
const RECONNECT_MS = 100;
const ANSWER_MS_MAX = 2000;
/** Room for the headers of a message: its id, the expected sequence and the trace context. */
const HEADER_BYTES = 1024;
/** The smallest message size with which a node works: it has room for one operation. */
const PAYLOAD_BYTES_MIN = 4096;
/** How long the server recognises a repeated message by its id: JetStream's own default. */
const DUPLICATE_WINDOW_NANOS = 120_000_000_000;

export type StreamOptions = Pick<
  CounterConfig,
  'servers' | 'natsUser' | 'natsPassword' | 'stream' | 'streamReplicas' | 'nodeId'
>;

/** The stream's metadata holds its identity under this name. A backup contains the metadata, and a restore puts it back. */
const IDENTITY = 'counter_stream';

/** The first and last sequence of a stream, and its identity. */
export interface Extent {
  readonly first: number;
  readonly last: number;
  /** Number of deleted messages between `first` and `last`. */
  readonly deleted: number;
  /** When the stream was first created. A restored stream keeps this value; a new stream of the same name does not. */
  readonly identity: string;
}

/** The stream of all deltas: one subject for each node, `<stream>.<node>`. */
export class DeltaStream {
  readonly connection: NatsConnection;
  readonly manager: JetStreamManager;
  /** The bucket of the stream's snapshots. */
  readonly store: ObjectStore;
  readonly #client: JetStreamClient;
  readonly #publisher: Publisher;
  readonly #options: StreamOptions;
  /** The stream's own limit. */
  #messageBytesMax = Number.POSITIVE_INFINITY;

  private constructor(
    parts: { readonly connection: NatsConnection; readonly manager: JetStreamManager; readonly store: ObjectStore },
    options: StreamOptions,
  ) {
    const { connection } = parts;
    this.connection = connection;
    this.manager = parts.manager;
    this.store = parts.store;
    this.#client = jetstream(connection, { timeout: ANSWER_MS_MAX });
    this.#publisher = new Publisher(connection, ANSWER_MS_MAX);
    this.#options = options;
  }

  /** Connects, and creates the stream if it is missing. @throws StreamError */
  static async open(options: StreamOptions): Promise<DeltaStream> {
    const { servers, natsUser, natsPassword, nodeId } = options;
    let connection: NatsConnection | undefined;
    try {
      connection = await connect({
        servers: [...servers],
        name: `counter node ${nodeId}`,
        ...(natsUser === undefined ? {} : { user: natsUser, pass: natsPassword! }),
        timeout: ANSWER_MS_MAX,
        pingInterval: PING_MS,
        maxPingOut: 2,
        // Passwords may be changing.
        ignoreAuthErrorAbort: true,
        maxReconnectAttempts: -1,
        reconnectTimeWait: RECONNECT_MS,
        reconnectJitter: RECONNECT_MS,
        // Only the given servers, in the given order: others may bypass a proxy, or be in another region.
        noRandomize: true,
        ignoreClusterUpdates: true,
        noAsyncTraces: true,
      });
      const manager = await jetstreamManager(connection, { timeout: ANSWER_MS_MAX });
      await ensureStream(manager, options);
      const { stream, streamReplicas: replicas } = options;
      const store = await new Objm(connection).create(`${stream}_snapshots`, { replicas });
      await requireLosslessStore(store);
      return new DeltaStream({ connection, manager, store }, options);
    } catch (error) {
      await connection?.close();
      throw explain(error, servers, natsUser);
    }
  }

  get server(): string {
    return this.connection.getServer();
  }

  /** @returns the server's answer; null when it is unknown whether the message is stored */
  publish(node: number, { after, id, bytes }: Publication, fields: MsgHdrs = headers()): Promise<Reply | null> {
    fields.append(PubHeaders.MsgIdHdr, id);
    fields.append(PubHeaders.ExpectedLastSubjectSequenceHdr, String(after));
    return this.#publisher.publish(`${this.#options.stream}.${node}`, bytes, fields);
  }

  /** Maximum bytes of a message without its headers. It can change with each connection, and is the smallest possible between two of them. */
  get bytesMax(): number {
    return Math.min(this.connection.info?.max_payload ?? PAYLOAD_BYTES_MIN, this.#messageBytesMax) - HEADER_BYTES;
  }

  /** Null when the stream does not exist. Rejects without an answer. @throws StreamError when its settings lose messages */
  async extent(): Promise<Extent | null> {
    const info = await infoOf(this.manager, this.#options.stream);
    if (info === null) return null;
    const { config } = info;
    requireLossless(config);
    this.#messageBytesMax = config.max_msg_size > 0 ? config.max_msg_size : Number.POSITIVE_INFINITY;
    if (this.bytesMax + HEADER_BYTES < PAYLOAD_BYTES_MIN)
      throw new StreamError(
        `NATS at ${this.server} accepts messages of at most ${this.bytesMax + HEADER_BYTES} bytes: set max_payload, or max_msg_size of the stream, to at least ${PAYLOAD_BYTES_MIN}`,
        false,
      );
    const { first_seq: first, last_seq: last, num_deleted: deleted = 0 } = info.state;
    return { first, last, deleted, identity: config.metadata?.[IDENTITY] ?? (await this.#identify(info)) };
  }

  /** Sequence of the first message at or after this one; null when there is none. */
  async next(sequence: number): Promise<number | null> {
    const query = { seq: sequence, next_by_subj: '>' };
    return (await this.manager.streams.getMessage(this.#options.stream, query))?.seq ?? null;
  }

  /** When the message was stored, in milliseconds since the epoch; null when there is none. */
  async storedMs(sequence: number): Promise<number | null> {
    const message = await this.manager.streams.getMessage(this.#options.stream, { seq: sequence });
    return message === null ? null : message.time.getTime();
  }

  /**
   * Whether the message at that sequence was stored at that time. A stream that has lost its end gets other messages with the same sequences. `later`:
   * the stream ends before it, or the server that answers is behind the others. `yes` for deleted messages.
   */
  async has({ first, last }: Extent, sequence: number, storedMs: number): Promise<'yes' | 'no' | 'later'> {
    if (sequence > last) return 'later';
    if (sequence === 0 || sequence < first) return 'yes';
    const found = await this.storedMs(sequence);
    // It may have been deleted just now.
    return found === null || isSameMs(found, storedMs) ? 'yes' : 'no';
  }

  /** Delivers every message after that sequence, until `stop`. */
  async follow(after: number, onMessage: (message: JsMsg) => void): Promise<{ stop(): void }> {
    // No consumer is ever resumed. If it were on disk, the server would sync its position between the messages.
    const settings = { deliver_policy: DeliverPolicy.StartSequence, opt_start_seq: after + 1, mem_storage: true };
    const consumer = await this.#client.consumers.getPushConsumer(this.#options.stream, settings);
    const messages = await consumer.consume({ callback: onMessage });
    return { stop: () => void messages.close() };
  }

  /** Deletes all messages before that sequence, which a snapshot holds. @throws StreamError when the bucket could lose the snapshot */
  async forget(before: number): Promise<void> {
    await requireLosslessStore(this.store);
    await this.manager.streams.purge(this.#options.stream, { seq: before });
  }

  /** The client leaves a record of each object that it deletes. Each of them makes listing the snapshots slower. */
  async purgeDeletedSnapshots(): Promise<void> {
    const { streams } = this.manager;
    const { config, state } = (await this.store.status({ subjects_filter: '$O.*.M.>' })).streamInfo;
    for (const subject of Object.keys(state.subjects ?? {})) {
      const record = await streams.getMessage(config.name, { last_by_subj: subject });
      if (record?.json<{ deleted?: boolean }>().deleted !== true) continue;
      // Another node may store a snapshot of that name just now.
      await streams.purge(config.name, { filter: subject, seq: record.seq + 1 });
    }
  }

  async close(): Promise<void> {
    await this.connection.close();
  }

  /**
   * Gives the stream an identity: the time of its creation. A stream of an earlier version may have been restored, which can change that time.
   * Its snapshots still have the first one.
   */
  async #identify({ config, created }: StreamInfo): Promise<string> {
    let identity = String(created);
    for (const { sequence, storedMs, stream } of await listSnapshots(this.store))
      if (isSameMs(await this.storedMs(sequence), storedMs)) identity = stream;
    await this.manager.streams.update(config.name, { metadata: { ...config.metadata, [IDENTITY]: identity } });
    return identity;
  }
}

/** Creates the stream if it is missing. @throws StreamError when something else uses it */
async function ensureStream(manager: JetStreamManager, { stream, streamReplicas }: StreamOptions): Promise<void> {
  const subjects = [`${stream}.*`];
  const found = await infoOf(manager, stream);
  if (found === null) {
    await manager.streams.add({
      name: stream,
      subjects,
      num_replicas: streamReplicas,
      duplicate_window: DUPLICATE_WINDOW_NANOS,
      // Only `forget` deletes messages, once they are in a snapshot.
      deny_delete: true,
      allow_direct: true,
    });
    return;
  }
  const { config } = found;
  if (config.subjects?.join() !== subjects.join())
    throw new StreamError(
      `the stream "${stream}" is used by something else: it has the subjects ${config.subjects?.join(', ')}; choose another one with --stream`,
      true,
    );
  requireLossless(config);
}

async function requireLosslessStore(store: ObjectStore): Promise<void> {
  requireLossless((await store.status()).streamInfo.config);
}

/** Null when there is no such stream. */
async function infoOf(manager: JetStreamManager, stream: string): Promise<StreamInfo | null> {
  try {
    return await manager.streams.info(stream);
  } catch (error) {
    if (error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound) return null;
    throw error;
  }
}

/** Whether two times are equal. One of them is rounded to milliseconds, the other is cut off. */
function isSameMs(one: number | null, other: number): boolean {
  return one !== null && Math.abs(one - other) <= 1;
}
