/**
 * A node as an author of the stream: gathers operations into deltas and has one of them under way at a time. Pure: what is to be published
 * is returned, and what became of it is told.
 *
 * The server takes a message only if the last one on the node's subject is the one that the author knows (compare and set). So a delta whose
 * acknowledgement was lost may be sent again without harm, and whether it was stored is known for certain as soon as the stream was read
 * up to whatever stands in its place.
 */
import { idOfKey, type KeyUse, type KeyWords } from './key_table.ts';
import {
  type Delta,
  encodeMessage,
  type JournalPlace,
  KEEPS_ACKNOWLEDGED,
  type KeyedOperation,
  type Message,
} from './messages.ts';
import type { Operation } from './operation.ts';
import { PnCounter } from './pn_counter.ts';
import { Promises } from './promises.ts';
import type { Applied, Member, Replica } from './replica.ts';
import { RunningCount } from './totals.ts';

export type { Operation };

/** `repeated`: its key was seen before, and it did not count again. `reused`: so it was, with another operation. */
export type Outcome = 'counted' | 'repeated' | 'reused';

export interface Publication {
  /** Sequence of the last message on the node's subject; 0 when there is none. */
  readonly after: number;
  /** By which the server recognises a message that it has already. */
  readonly id: string;
  readonly bytes: Uint8Array;
}

/**
 * The server's answer to a publication, with a sequence: `stored` as that message; `refused`, because the last message of the subject is that one
 * and not `after`; `dropped`, because that message has the same id.
 */
export interface PlacedReply {
  readonly kind: 'stored' | 'refused' | 'dropped';
  readonly sequence: number;
}

/** `rejected`: the server did not store this copy of the message, for example because its disk is full. */
export type Reply = PlacedReply | { readonly kind: 'rejected'; readonly reason: string };

export interface AuthorOptions<O extends Operation> {
  readonly node: number;
  /** See `Join`. */
  readonly life: string;
  readonly replica: Replica;
  /** Reports an operation's outcome while its message is applied, so the counters include no later message. */
  readonly settle: (operation: O, outcome: Outcome) => void;
  readonly limits?: DeltaLimits;
}

/** Bounds of one delta. */
export interface DeltaLimits {
  readonly operations: number;
  readonly counters: number;
}

/** With names of full length such a delta has less than the megabyte that a NATS server takes by default. */
export const DELTA_LIMITS: DeltaLimits = { operations: 10_000, counters: 2_000 };
/** Bytes that a delta needs at most: for itself, for each counter beside its name, and for each idempotency key. */
const DELTA_BYTES = 128;
const CHANGE_BYTES = 40;
const KEY_BYTES = 32;

interface Flight<O> {
  readonly publication: Publication;
  /** The number of a delta; 0 for a join. */
  readonly batch: number;
  /** Empty while the node joins. */
  readonly operations: readonly O[];
  isSent: boolean;
  /** An earlier copy of it may still be stored. */
  readonly isLost: boolean;
}

export class Author<O extends Operation> {
  readonly #options: AuthorOptions<O>;
  #replica: Replica;
  #queue: O[] = [];
  #flight: Flight<O> | null = null;
  /** Sequence of the join that made this author; 0 before. */
  #actor = 0;
  /**
   * Number of the last delta that was composed. An abandoned delta may still be stored, so its number is never reused
   * and it cannot be mistaken for the delta in flight.
   */
  #batch = 0;
  /** The server's reply to the message in flight. */
  #reply: PlacedReply | null = null;
  readonly #promises = new Promises();
  #isLeaving = false;
  #isDeposed = false;

  constructor(options: AuthorOptions<O>) {
    this.#options = { ...options, life: KEEPS_ACKNOWLEDGED + options.life };
    this.#replica = options.replica;
  }

  /** Whether this node is an actor of the stream. */
  get hasJoined(): boolean {
    return this.#actor !== 0;
  }

  /** It has left, or another process has joined as this node. It publishes nothing any more. */
  get isGone(): boolean {
    return this.#isDeposed || (this.#isLeaving && this.#actor === 0);
  }

  get isDeposed(): boolean {
    return this.#isDeposed;
  }

  /** Number of operations that are not counted yet. */
  get pending(): number {
    return this.#queue.length + (this.#flight?.operations.length ?? 0);
  }

  /** Operations of the delta that was published last. */
  get underWay(): readonly O[] {
    return this.#flight?.operations ?? [];
  }

  /** Looks a key up in the stream, and among the operations that are only in the journal. */
  look(key: KeyWords): KeyUse {
    const stored = this.#replica.keys.look(key);
    const promised = this.#promises.look(key);
    return stored === 'same' || promised === 'unknown' ? stored : promised;
  }

  submit(operation: O): void {
    const { key, journal } = operation;
    const isKnown = key !== undefined && this.#replica.keys.look(key) === 'same';
    if (journal !== undefined && !isKnown) this.#promises.make(operation);
    this.#queue.push(operation);
  }

  /** Takes an operation back. @returns false when it is under way, and may still count */
  withdraw(operation: O): boolean {
    const place = this.#queue.indexOf(operation);
    if (place >= 0) this.#queue.splice(place, 1);
    return place >= 0;
  }

  /** Takes back all operations that are neither under way nor in a journal. */
  withdrawAll(): O[] {
    const withdrawn = this.#queue.filter(({ journal }) => journal === undefined);
    this.#queue = this.#queue.filter(({ journal }) => journal !== undefined);
    return withdrawn;
  }

  /**
   * The amount that journaled operations will add to a counter once they are in the stream; undefined when there are
   * none.
   */
  promised(name: string): bigint | undefined {
    return this.#promises.of(name);
  }

  /**
   * Returns the message to publish now; null when there is none, or when one is in flight. Call it after every other
   * method.
   * @param bytesMax the server's limit on the size of a message: at least the size needed for one operation
   */
  next(bytesMax = Number.POSITIVE_INFINITY): Publication | null {
    if (this.isGone) return null;
    this.#reconsider();
    this.#flight ??= this.#compose(bytesMax);
    if (this.#flight === null || this.#flight.isSent) return null;
    this.#flight.isSent = true;
    // The message was composed for another server, with a higher limit.
    if (this.#flight.publication.bytes.length > bytesMax) this.#joinInstead(this.#flight);
    return this.#flight.publication;
  }

  /** It is unknown whether the publication is stored: `next` returns it again. @param publication the current one by default */
  lost(publication = this.#flight?.publication): void {
    if (this.#flight?.publication === publication && this.#flight !== null)
      this.#flight = { ...this.#flight, isSent: false, isLost: true };
  }

  /** The server's answer to a publication; answers to earlier ones are ignored. After `rejected`, call `lost` to try again. */
  answered(publication: Publication, reply: Reply): void {
    if (this.#flight?.publication !== publication) return;
    if (reply.kind === 'rejected') this.#joinInstead(this.#flight);
    else this.#reply = reply;
  }

  /** Retires the actor once everything was counted: what it added stays, and takes no room of its own any more. */
  leave(): void {
    this.#isLeaving = true;
  }

  /** After the replica has applied a message. */
  applied(sequence: number, message: Message, applied: Applied): void {
    if (message.kind === 'delta') {
      this.#promises.endCounted((place) => this.#replica.hasCounted(place));
      this.#promises.endKeys(message.keyed, (key) => this.#replica.keys.look(key) === 'same');
    }
    if (message.node === this.#options.node) this.#appliedOwn(sequence, message, applied);
  }

  /**
   * The node takes over a state that is further on, since messages in between are gone. It knows the last delta of each actor, and so
   * whether the one that is under way was counted.
   */
  rebase(replica: Replica): void {
    this.#replica = replica;
    const { node, life } = this.#options;
    this.#promises.endCounted((place) => replica.hasCounted(place));
    this.#promises.endKnown((key) => replica.keys.look(key) === 'same');
    const member = replica.members.get(node);
    if (member === undefined) return;
    if (this.#flight !== null && member.actor === this.#actor && member.batch === this.#flight.batch)
      this.#settle(this.#reusedIn(this.#flight));
    const isOwn = member.life === life;
    if (!isOwn && this.#actor !== 0) this.#isDeposed = true;
    else if (isOwn && this.#actor === 0 && member.index !== undefined) this.#begin(member.actor);
    else if (member.actor !== this.#actor || member.index === undefined) {
      this.#requeue();
      this.#actor = 0;
    }
    // Otherwise the message in flight may yet be stored, and is sent again unchanged.
    this.lost();
  }

  #appliedOwn(sequence: number, message: Message, applied: Applied): void {
    // Ignore messages from an earlier life of this node.
    if (this.#actor === 0 && this.#flight === null) return;
    if (message.kind === 'join' && message.life === this.#options.life) {
      this.#begin(sequence);
      return;
    }
    if (message.kind === 'delta') {
      if (message.actor !== this.#actor || applied.result !== 'counted') return;
      if (message.batch === this.#flight?.batch) this.#settle(applied.repeated);
      // An abandoned delta was stored. The message in flight no longer follows the last message, and will be refused.
      else this.#requeue();
      return;
    }
    // The server refuses the message in flight, since its `after` is outdated. A node that has not joined yet tries
    // again.
    this.#requeue();
    this.#isDeposed = message.kind === 'join' && this.#actor !== 0;
    this.#actor = 0;
  }

  #begin(sequence: number): void {
    this.#requeue();
    this.#actor = sequence;
    const isCounted = ({ journal }: O) => journal !== undefined && this.#replica.hasCounted(journal);
    const counted = this.#queue.filter(isCounted);
    const open = this.#queue.filter((operation) => !isCounted(operation));
    this.#queue = open;
    for (const operation of counted) this.#end(operation, 'counted');
  }

  #settle(repeated: ReadonlySet<number>): void {
    const { operations } = this.#flight!;
    this.#flight = null;
    this.#reply = null;
    let keyed = 0;
    for (const operation of operations) {
      const isRepeated = operation.key !== undefined && repeated.has(keyed++);
      this.#end(operation, isRepeated ? this.#outcomeOf(operation.key!) : 'counted');
    }
  }

  /** A snapshot does not say which keys of a delta were known before. It does show those that another request has. */
  #reusedIn({ operations }: Flight<O>): ReadonlySet<number> {
    const keys = operations.flatMap(({ key }) => (key === undefined ? [] : [key]));
    return new Set(keys.flatMap((key, place) => (this.#outcomeOf(key) === 'reused' ? [place] : [])));
  }

  #end(operation: O, outcome: Outcome): void {
    this.#promises.end(operation);
    this.#options.settle(operation, outcome);
  }

  #outcomeOf(key: KeyWords): Outcome {
    return this.#replica.keys.look(key) === 'other' ? 'reused' : 'repeated';
  }

  /** A reply is understood once the stream was read up to the message that it names: mostly, that message has settled the flight. */
  #reconsider(): void {
    if (this.#flight === null || this.#reply === null) return;
    const { kind, sequence } = this.#reply;
    const { publication, operations } = this.#flight;
    // A refusal that names an earlier message than ours: old ones were deleted, ours among them.
    const isBehind = kind === 'refused' && sequence < publication.after;
    if (!isBehind && sequence > this.#replica.sequence) return;
    this.#reply = null;
    const [operation] = operations;
    if (kind === 'dropped' && operation?.key !== undefined && publication.id === idOfKey(operation.key)) {
      this.#flight = null;
      if (this.#replica.keys.look(operation.key) !== 'unknown') this.#end(operation, this.#outcomeOf(operation.key));
      // The other message did not count. The next one has an id of its own.
      else this.#flight = this.#composeDelta({ chosen: [operation] });
      return;
    }
    // The message at that sequence was read and did not settle the flight, so it is unreadable.
    const id = `${publication.id} after ${sequence}`;
    this.#flight = { ...this.#flight, publication: { ...publication, id, after: sequence }, isSent: false };
  }

  /**
   * The server does not take the delta, so the node sends a join in its place. The server stores only one of the two, so the answer also says
   * whether an earlier copy of the delta was stored. Until then its operations may still count.
   */
  #joinInstead(flight: Flight<O>): void {
    if (!flight.isLost) this.#requeue();
    const join = this.#composeJoin();
    this.#flight = { ...(flight.isLost ? flight : join), publication: join.publication, isSent: true };
  }

  #requeue(): void {
    this.#queue = [...(this.#flight?.operations ?? []), ...this.#queue];
    this.#flight = null;
    this.#reply = null;
  }

  #member(): Member {
    return this.#replica.members.get(this.#options.node)!;
  }

  #compose(bytesMax: number): Flight<O> | null {
    if (this.#actor === 0) return this.#composeJoin();
    if (this.#queue.length > 0) return this.#composeDelta({ bytesMax });
    return this.#isLeaving ? this.#composeRetire() : null;
  }

  #composeJoin(): Flight<O> {
    const { node, life } = this.#options;
    const after = this.#replica.members.get(node)?.last ?? 0;
    const bytes = copy(encodeMessage({ kind: 'join', node, life }));
    return {
      publication: { after, id: `join ${node} ${life} ${after}`, bytes },
      operations: [],
      batch: 0,
      isSent: false,
      isLost: false,
    };
  }

  #composeRetire(): Flight<O> {
    const { node } = this.#options;
    const bytes = copy(encodeMessage({ kind: 'retire', node, actor: this.#actor }));
    const publication = { after: this.#member().last, id: `${this.#actor}.retire`, bytes };
    return { publication, operations: [], batch: 0, isSent: false, isLost: false };
  }

  /** @param chosen in the place of what waits; the delta then has an id of its own */
  #composeDelta({ chosen, bytesMax = 0 }: { readonly chosen?: readonly O[]; readonly bytesMax?: number }): Flight<O> {
    const { node, limits = DELTA_LIMITS } = this.#options;
    const { index, last } = this.#member();
    const changes = new Map<
      string,
      { readonly place: number; readonly added: RunningCount; readonly subtracted: RunningCount }
    >();
    const keyed: KeyedOperation[] = [];
    const candidates = chosen ?? this.#queue;
    // A delta takes operations from at most one journal, so that one position says how far that journal is counted.
    const journalId = candidates[0]?.journal?.id;
    let journal: JournalPlace | null = null;
    let taken = 0;
    let bytes = DELTA_BYTES;
    for (const operation of candidates) {
      const { name, amount, key } = operation;
      if (operation.journal?.id !== journalId) break;
      let change = changes.get(name);
      bytes += (change === undefined ? name.length + CHANGE_BYTES : 0) + (key === undefined ? 0 : KEY_BYTES);
      if (taken > 0 && bytes > bytesMax) break;
      if (change === undefined) {
        if (changes.size === limits.counters) break;
        const counter = this.#replica.counters.get(name) ?? EMPTY;
        const added = counter.at(index!, 1);
        const subtracted = counter.at(index!, -1);
        change = { place: changes.size, added: new RunningCount(added), subtracted: new RunningCount(subtracted) };
        changes.set(name, change);
      }
      if (amount > 0) change.added.add(amount);
      else change.subtracted.add(-amount);
      if (key !== undefined) keyed.push({ key, change: change.place, amount });
      journal = operation.journal ?? journal;
      if (++taken === limits.operations) break;
    }
    const operations = candidates.slice(0, taken);
    if (chosen === undefined) this.#queue = this.#queue.slice(taken);
    this.#batch += 1;
    const batch = this.#batch;
    const delta: Delta = {
      kind: 'delta',
      node,
      actor: this.#actor,
      batch,
      journal,
      keyed,
      changes: [...changes].map(([name, { added, subtracted }]) => ({ name, added, subtracted })),
    };
    // A lone operation is recognised by its key, also when another node is asked for it. Not one from the journal: were its message dropped,
    // nobody would know that this part of the journal is done with.
    const isAlone = taken === 1 && keyed.length === 1 && journal === null;
    const id = isAlone && chosen === undefined ? idOfKey(keyed[0]!.key) : `${this.#actor}.${batch}`;
    return {
      publication: { after: last, id, bytes: copy(encodeMessage(delta)) },
      operations,
      batch,
      isSent: false,
      isLost: false,
    };
  }
}

const EMPTY = new PnCounter();

/** Free of the writer's larger buffer, since it may be sent again. */
function copy(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}
