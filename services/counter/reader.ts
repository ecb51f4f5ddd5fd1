import type { JsMsg } from '@nats-io/jetstream';
import { messageOf } from '../../basics/message_of.ts';
import type { Logger } from '../kit/logger.ts';
import type { Author } from './core/author.ts';
import { Inbox } from './core/inbox.ts';
import { decodeMessage, type Message, NewerFormatError } from './core/messages.ts';
import type { Replica } from './core/replica.ts';
import { encodeSnapshot } from './core/snapshot.ts';
import type { SharedSnapshot } from './jetstream/snapshots.ts';
import type { CounterMetrics } from './metrics.ts';
import type { PendingOperation } from './pending.ts';
import { followTrace } from './tracing.ts';

/** Faults of what a node reads and writes. */
export interface NodeDecorators {
  /** Passes a message on, drops it, repeats it or delays it. */
  readonly deliver: (message: JsMsg, next: (message: JsMsg) => void) => void;
  /** Called after a message was applied. */
  readonly spoil: (replica: Replica, message: Message) => void;
  /** Changes what is published. */
  readonly garble: (bytes: Uint8Array) => Uint8Array;
}

export interface ReaderOptions {
  readonly node: number;
  readonly author: Author<PendingOperation>;
  readonly logger: Logger;
  readonly metrics: CounterMetrics;
  readonly snapshotMessages: number;
  readonly isTracing: boolean;
  readonly onApplied: () => void;
  /** @param storedMs when the message of that sequence was stored, in milliseconds since the epoch */
  readonly onSnapshot: (sequence: number, bytes: Uint8Array, storedMs: number) => void;
  readonly decorators?: NodeDecorators;
}

/**
 * The state is hashed at the first message of each such interval, by the stream's clock. So all nodes hash at the same messages, and Prometheus has
 * time to scrape all of them in between.
 */
const CHECKPOINT_MS = 2000;
/** Some checkpoints are shown for this long, for a Prometheus that scrapes less often. It is a multiple of `CHECKPOINT_MS`. */
const LONG_CHECKPOINT_MS = 300_000;

/** Applies the messages of the stream in their order. */
export class Reader {
  readonly #options: ReaderOptions;
  #replica: Replica;
  #inbox = new Inbox<JsMsg>(0);
  /** The stream's last sequence when reading began; null once the reader has reached it. */
  #target: number | null = null;
  #begunMs = 0;
  #last = 0;
  #hasState = false;
  /** When the last message that was applied was stored, in milliseconds since the epoch. */
  #storedMs = 0;
  /** When each node published last, in milliseconds since the epoch. */
  readonly heard = new Map<number, number>();

  constructor(replica: Replica, options: ReaderOptions) {
    this.#replica = replica;
    this.#options = options;
  }

  get replica(): Replica {
    return this.#replica;
  }

  /** The greatest known sequence. */
  get last(): number {
    return this.#last;
  }

  /** Whether it has read the whole stream once. */
  get hasState(): boolean {
    return this.#hasState;
  }

  get progress(): string {
    return `${this.#replica.sequence} of ${this.#target ?? 'an unknown number of'} messages are applied`;
  }

  /** Whether a message is missing before one that has arrived. */
  get hasGap(): boolean {
    return this.#inbox.missing !== null;
  }

  get storedMs(): number {
    return this.#storedMs;
  }

  /** Continues from a snapshot that is ahead of the current state. */
  adopt({ replica, storedMs }: SharedSnapshot): void {
    this.#replica = replica;
    this.#storedMs = storedMs;
    this.#options.author.rebase(replica);
  }

  /** Starts reading after the current state; the stream ends at `last`. */
  begin(last: number): void {
    this.#inbox = new Inbox(this.#replica.sequence);
    this.#target = last;
    this.#begunMs = performance.now();
    this.endsAt(last);
    this.#arrive();
  }

  endsAt(last: number): void {
    this.#last = Math.max(this.#last, last);
  }

  receive(message: JsMsg): void {
    const { decorators } = this.#options;
    if (decorators === undefined) this.#take(message);
    else decorators.deliver(message, (delivered) => this.#take(delivered));
  }

  #take(message: JsMsg): void {
    this.endsAt(message.seq);
    let hasApplied = false;
    for (const [sequence, next] of this.#inbox.take(message.seq, message)) {
      this.#apply(sequence, next);
      hasApplied = true;
    }
    if (!hasApplied) return;
    this.#arrive();
    this.#options.onApplied();
  }

  #apply(sequence: number, delivered: JsMsg): void {
    const { node, author, metrics, snapshotMessages, isTracing, decorators } = this.#options;
    const storedMs = delivered.info.timestampNanos / 1e6;
    const begins = (intervalMs: number) => Math.floor(storedMs / intervalMs) > Math.floor(this.#storedMs / intervalMs);
    const isCheckpoint = begins(CHECKPOINT_MS);
    const isLongCheckpoint = begins(LONG_CHECKPOINT_MS);
    this.#storedMs = storedMs;
    const message = this.#decode(sequence, delivered.data);
    if (message === null) return;
    this.heard.set(message.node, storedMs);
    const applied = this.#replica.apply(sequence, message);
    if (applied.result === 'refused') metrics.refused.inc({ reason: 'retired' });
    author.applied(sequence, message, applied);
    decorators?.spoil(this.#replica, message);
    if (message.kind === 'delta' && this.#target === null && message.node !== node) {
      metrics.convergenceDuration.observe(Math.max(0, wallMs() - storedMs) / 1000);
      // Decoding the headers takes longer than applying a small delta.
      if (isTracing) followTrace(delivered.headers, node);
    }
    if (isCheckpoint) this.#checkpoint(sequence, isLongCheckpoint);
    // Only the message's author takes the snapshot, so the nodes need not agree on one.
    if (sequence % snapshotMessages === 0 && message.node === node) this.takeSnapshot();
  }

  /** Stores the current state. */
  takeSnapshot(): void {
    const bytes = new Uint8Array(encodeSnapshot(this.#replica));
    this.#options.onSnapshot(this.#replica.sequence, bytes, this.#storedMs);
  }

  /** @returns null for an unreadable message, which is skipped */
  #decode(sequence: number, bytes: Uint8Array): Message | null {
    try {
      return decodeMessage(bytes);
    } catch (error) {
      const reason = error instanceof NewerFormatError ? 'newer' : 'damaged';
      this.#options.metrics.refused.inc({ reason });
      this.#options.logger.error({ sequence, reason }, `a stream message is left out: ${messageOf(error)}`);
      this.#replica.skip(sequence);
      return null;
    }
  }

  #checkpoint(sequence: number, isLong: boolean): void {
    const { metrics } = this.#options;
    // A double holds 48 bits exactly.
    const hash = Number.parseInt(this.#replica.hash().slice(0, 12), 16);
    metrics.checkpointSequence.set(sequence);
    metrics.checkpointHash.set(hash);
    if (!isLong) return;
    metrics.longCheckpointSequence.set(sequence);
    metrics.longCheckpointHash.set(hash);
  }

  #arrive(): void {
    if (this.#target === null || this.#replica.sequence < this.#target) return;
    this.#target = null;
    this.#hasState = true;
    this.#options.metrics.catchUpSeconds.set((performance.now() - this.#begunMs) / 1000);
  }
}

/** As `Date.now()`, with fractions. */
function wallMs(): number {
  return performance.timeOrigin + performance.now();
}
