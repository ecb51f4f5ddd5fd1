import { assert } from '../../basics/assert.ts';
import { hash64 } from '../../basics/hash.ts';
import type { PlacedReply } from '../../services/counter/core/author.ts';
import { encodeMessage, type Message } from '../../services/counter/core/messages.ts';
import { happens } from '../distribution.ts';
import { SERVER } from '../star/driver.ts';
import type { Micros, NodeNumber } from '../types.ts';
import type { World } from '../world.ts';
import type { CounterMessage, CounterSetup, CounterVariation } from './types.ts';

/** How late the copy of a publication comes. */
const STRAGGLING_US = 300_000;

interface Stored {
  readonly sequence: number;
  readonly subject: NodeNumber;
  readonly id: string;
  readonly atUs: Micros;
  readonly bytes: Uint8Array;
}

type Publish = Extract<CounterMessage, { readonly type: 'publish' }>;

const LOG = 0;
/** The most entries sent for one request. The node has to ask again for the rest. */
const ENTRIES_MAX = 200;

/**
 * A model of the JetStream features that the nodes use, with `sync_interval: always`: one order of messages, each
 * durable before it is acknowledged or delivered; compare-and-set by subject; message ids that are remembered for a
 * while; and deletion of old messages.
 */
export class SimulatedStream {
  readonly #world: World<CounterMessage>;
  readonly #setup: CounterSetup;
  readonly #variation: CounterVariation;
  #stored: Stored[] = [];
  #first = 1;
  /** The newest two. */
  #snapshots: { readonly sequence: number; readonly bytes: Uint8Array }[] = [];
  #waiting: Publish[] = [];
  readonly #stragglers: { readonly message: Publish; readonly atUs: number }[] = [];
  /** The messages that the sync in progress makes durable. */
  #writing: readonly Publish[] = [];
  readonly #followers = new Set<NodeNumber>();

  constructor(world: World<CounterMessage>, setup: CounterSetup, variation: CounterVariation) {
    this.#world = world;
    this.#setup = setup;
    this.#variation = variation;
    if (setup.isTableFull) this.#stored = pastWithKeys(setup.keysMax);
  }

  get last(): number {
    return this.#first + this.#stored.length - 1;
  }

  receive(message: CounterMessage): void {
    if (message.type === 'publish') {
      this.#waiting.push(message);
      this.#write();
    } else if (message.type === 'follow') this.#follow(message.from, message.after);
    else if (message.type === 'store') this.#store(message.sequence, message.bytes);
  }

  written(): void {
    const messages = this.#writing;
    this.#writing = [];
    for (const message of [...messages, ...this.#stragglersAfter(messages)]) this.#append(message);
    this.#write();
  }

  /** Drops all connections, and the messages that had not reached the disk. */
  crash(): void {
    const share = this.#world.remains(SERVER, LOG);
    // Messages that reached the disk are there at the next start, though nobody was told.
    const kept = share === null ? 0 : Math.floor(share * this.#writing.length);
    for (const message of this.#writing.slice(0, kept)) this.#take(message);
    this.#writing = [];
    this.#waiting = [];
    this.#followers.clear();
  }

  /** Holds copies of some of these back. @returns the copies whose time has come */
  #stragglersAfter(messages: readonly Publish[]): Publish[] {
    const { now } = this.#world;
    for (const message of messages)
      if (happens(this.#world.fork(`straggling ${message.from} ${message.ticket}`), this.#setup.straggling))
        this.#stragglers.push({ message, atUs: now + STRAGGLING_US });
    const due = this.#stragglers.filter(({ atUs }) => atUs <= now).length;
    return this.#stragglers.splice(0, due).map(({ message }) => message);
  }

  #write(): void {
    if (this.#writing.length > 0 || this.#waiting.length === 0) return;
    this.#writing = this.#waiting;
    this.#waiting = [];
    this.#world.write(SERVER, LOG);
  }

  #append(message: Publish): void {
    const isRejected = happens(this.#world.fork(`rejected ${message.from} ${message.ticket}`), this.#setup.rejected);
    const reply = isRejected ? ({ kind: 'rejected', reason: 'full' } as const) : this.#take(message);
    this.#world.send(SERVER, message.from, { type: 'reply', ticket: message.ticket, reply });
    if (reply.kind !== 'stored') return;
    const { bytes } = this.#stored.at(-1)!;
    for (const node of this.#followers)
      this.#world.send(SERVER, node, { type: 'entry', sequence: reply.sequence, bytes, last: this.last });
  }

  #take({ subject, after, id, bytes }: Publish): PlacedReply {
    const { now } = this.#world;
    const before = this.#stored.findLast((other) => other.subject === subject)?.sequence ?? 0;
    if (this.#variation.compares !== false && before !== after) return { kind: 'refused', sequence: before };
    const known = this.#stored.find((other) => other.id === id && now - other.atUs < this.#setup.duplicateWindowUs);
    if (known !== undefined) return { kind: 'dropped', sequence: known.sequence };
    const isSpoilt = happens(this.#world.fork(`unreadable ${this.last}`), this.#setup.unreadable);
    const content = isSpoilt ? spoilt(bytes, this.last % 2 === 0) : bytes;
    this.#stored.push({ sequence: this.last + 1, subject, id, atUs: now, bytes: content });
    return { kind: 'stored', sequence: this.last };
  }

  #follow(node: NodeNumber, after: number): void {
    this.#followers.add(node);
    const [snapshot] = this.#snapshots.slice(-1);
    if (after + 1 < this.#first) {
      assert(snapshot !== undefined, 'messages were deleted that no snapshot holds');
      this.#world.send(SERVER, node, { type: 'snapshot', bytes: snapshot.bytes });
      return;
    }
    const wanted = this.#stored.slice(after + 1 - this.#first).slice(0, ENTRIES_MAX);
    for (const { sequence, bytes } of wanted)
      this.#world.send(SERVER, node, { type: 'entry', sequence, bytes, last: this.last });
    this.#world.send(SERVER, node, { type: 'end', last: this.last });
  }

  #store(sequence: number, bytes: Uint8Array): void {
    const newest = this.#snapshots.at(-1)?.sequence ?? 0;
    if (sequence <= newest) return;
    this.#snapshots = [...this.#snapshots, { sequence, bytes }].slice(-2);
    const [older] = this.#snapshots;
    if (this.#snapshots.length < 2) return;
    this.#stored = this.#stored.slice(older!.sequence + 1 - this.#first);
    this.#first = older!.sequence + 1;
  }
}

/** A message that is damaged, or has a format of a later release. Its first byte is the version. */
function spoilt(bytes: Uint8Array, isNewer: boolean): Uint8Array {
  const place = isNewer ? 0 : bytes.length >> 1;
  return bytes.with(place, bytes[place]! ^ 2);
}

/** The messages of a node that has used this many idempotency keys, and is gone. */
function pastWithKeys(count: number): Stored[] {
  const node = 0;
  const keyed = Array.from({ length: count }, (_, place) => {
    const { hi, lo } = hash64(`past key ${place}`);
    return { key: [hi, lo, 0, 0] as const, change: 0, amount: 1 };
  });
  const changes = [{ name: 'past', added: { high: 0, low: count }, subtracted: { high: 0, low: 0 } }];
  const messages: Message[] = [
    { kind: 'join', node, life: 'past' },
    { kind: 'delta', node, actor: 1, batch: 1, journal: null, changes, keyed },
  ];
  return messages.map((message, place) => ({
    sequence: place + 1,
    subject: node,
    id: `past ${place}`,
    atUs: 0,
    bytes: new Uint8Array(encodeMessage(message)),
  }));
}
