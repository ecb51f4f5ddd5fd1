import { assert } from '../../basics/assert.ts';
import { MalformedError } from '../../basics/binary.ts';
import {
  Author,
  type Operation,
  type Outcome,
  type Publication,
  type Reply,
} from '../../services/counter/core/author.ts';
import { Inbox } from '../../services/counter/core/inbox.ts';
import {
  decodeMessage,
  encodeMessage,
  type JournalPlace,
  type Message,
  NewerFormatError,
} from '../../services/counter/core/messages.ts';
import { Replica } from '../../services/counter/core/replica.ts';
import { decodeSnapshot, encodeSnapshot } from '../../services/counter/core/snapshot.ts';
import { SERVER } from '../star/driver.ts';
import type { NodeNumber } from '../types.ts';
import type { World } from '../world.ts';
import type { CounterMessage, CounterSetup, CounterVariation } from './types.ts';

const NodeTimer = { resend: 1 } as const;
const JOURNAL = 0;

export interface SimulatedOperation extends Operation {
  /** Called at most once. */
  readonly answer: (outcome: Outcome) => void;
  /** Called instead of `answer` if the operation will never count. */
  readonly refuse?: () => void;
}

/** Told of what must hold at every step. */
export interface NodeWatcher {
  applied(node: NodeNumber, sequence: number, hash: string): void;
}

/** A counter node: the product's replica, inbox and author; its connection, timers and journal are simulated. */
export class SimulatedNode {
  readonly number: NodeNumber;
  readonly #world: World<CounterMessage>;
  readonly #setup: CounterSetup;
  readonly #variation: CounterVariation;
  readonly #watcher: NodeWatcher;
  isUp = false;
  /** Has read the stream to where it ended once. */
  isReady = false;
  /** How often a twin has taken its place. */
  depositions = 0;
  replica = new Replica();
  #inbox = new Inbox<Uint8Array>(0);
  #author: Author<SimulatedOperation> | null = null;
  #ticket = 0;
  #sent: Publication | null = null;
  #sentAt = 0;
  /** The gap in the inbox that was asked for last. */
  #gap: number | null = null;
  /** The operations in the journal on disk. No client waits for an answer to them. */
  #journal: Operation[] = [];
  #journaled = 0;
  #lives = 0;
  #toJournal: SimulatedOperation[] = [];
  #journaling: readonly SimulatedOperation[] = [];

  constructor(
    number: NodeNumber,
    world: World<CounterMessage>,
    setup: CounterSetup,
    variation: CounterVariation,
    watcher: NodeWatcher,
  ) {
    this.number = number;
    this.#world = world;
    this.#setup = setup;
    this.#variation = variation;
    this.#watcher = watcher;
  }

  get hasJoined(): boolean {
    return this.#author?.hasJoined === true;
  }

  get pending(): number {
    return (this.#author?.pending ?? 0) + this.#toJournal.length + this.#journaling.length;
  }

  start(): void {
    this.isUp = true;
    this.#begin();
    this.#world.timer(this.number, this.#setup.resendUs, NodeTimer.resend);
  }

  crash(): void {
    this.isUp = false;
    const share = this.#world.remains(this.number, JOURNAL);
    const kept = share === null ? 0 : Math.floor(share * this.#journaling.length);
    for (const operation of this.#journaling.slice(0, kept)) this.#record(operation);
    this.#journaling = [];
    this.#toJournal = [];
    this.#author = null;
  }

  /** The value that a read returns: the applied operations, plus those that this node has promised to count. */
  value(name: string): bigint {
    return (this.replica.counters.get(name)?.value() ?? 0n) + (this.#author?.promised(name) ?? 0n);
  }

  add(operation: SimulatedOperation): void {
    if (this.#setup.durability === 'journal') {
      this.#toJournal.push(operation);
      this.#writeJournal();
      return;
    }
    this.#author!.submit(operation);
    this.#flush();
    if (this.#variation.acknowledges === 'published') operation.answer('counted');
  }

  withdraw(operation: SimulatedOperation): boolean {
    return this.#setup.durability === 'stream' && this.#author!.withdraw(operation);
  }

  written(): void {
    const operations = this.#journaling;
    this.#journaling = [];
    for (const operation of operations) {
      this.#author!.submit({ ...this.#record(operation), answer: () => {} });
      operation.answer('counted');
    }
    this.#flush();
    this.#writeJournal();
  }

  timer(): void {
    // An unanswered message may not have arrived, so treat it as lost. Then ask again for missing entries.
    if (this.#world.now - this.#sentAt >= this.#setup.resendUs) this.#author!.lost();
    this.#follow();
    this.#flush();
    this.#world.timer(this.number, this.#setup.resendUs, NodeTimer.resend);
  }

  receive(message: CounterMessage): void {
    if (message.type === 'reply') {
      if (message.ticket === this.#ticket && this.#sent !== null) this.#answered(this.#sent, message.reply);
    } else if (message.type === 'snapshot') {
      const replica = decodeSnapshot(message.bytes, this.#keysMax());
      if (replica.sequence > this.replica.sequence) {
        this.replica = replica;
        this.#inbox = new Inbox(replica.sequence);
        this.#author!.rebase(replica);
      }
      this.#follow();
    } else if (message.type === 'entry') {
      const turns =
        this.#variation.sorts === false
          ? [[message.sequence, message.bytes] as const]
          : this.#inbox.take(message.sequence, message.bytes);
      for (const [sequence, bytes] of turns) this.#apply(sequence, bytes);
      this.#askForGap();
      this.#arrivedAt(message.last);
    } else if (message.type === 'end') this.#arrivedAt(message.last);
    this.#flush();
  }

  /** Says of another node that it is gone. */
  retire(node: NodeNumber): void {
    const member = this.replica.members.get(node);
    if (member?.index !== undefined) this.#publishAs({ kind: 'retire', node, actor: member.actor }, member.last);
  }

  /** Joins under the number of another node, as a second process with a copy of its directory would. */
  joinAs(node: NodeNumber): void {
    const after = this.replica.members.get(node)?.last ?? 0;
    this.#publishAs({ kind: 'join', node, life: `twin ${this.#world.now}` }, after);
  }

  /** Retires its actor when all its operations are counted, and then starts again. */
  leave(): void {
    this.#author!.leave();
    this.#flush();
  }

  #publishAs(message: Message, after: number): void {
    this.#world.send(this.number, SERVER, {
      type: 'publish',
      from: this.number,
      ticket: -1,
      subject: message.node,
      after,
      id: `${message.kind} ${message.node} by ${this.number} after ${after}`,
      bytes: new Uint8Array(encodeMessage(message)),
    });
  }

  #answered(publication: Publication, reply: Reply): void {
    this.#author!.answered(publication, reply);
    if (reply.kind === 'rejected') for (const { refuse } of this.#author!.withdrawAll()) refuse?.();
  }

  #askForGap(): void {
    const { missing } = this.#inbox;
    if (missing !== null && this.#gap === null) this.#follow();
    this.#gap = missing;
  }

  #keysMax(): number {
    return this.#variation.keysMax ?? this.#setup.keysMax;
  }

  #begin(): void {
    this.isReady = false;
    this.replica = new Replica(this.#keysMax(), this.#setup.unhashedMax);
    this.#inbox = new Inbox(0);
    this.#author = new Author({
      node: this.number,
      life: `${this.number}.${++this.#lives}`,
      replica: this.replica,
      limits: this.#setup.delta,
      settle: (operation, outcome) => operation.answer(outcome),
    });
    const isKnown = this.#variation.knowsJournal !== false;
    for (const operation of this.#journal) {
      const journal = isKnown ? operation.journal! : this.#nextPlace();
      this.#author.submit({ ...operation, journal, answer: () => {} });
    }
    this.#follow();
  }

  #arrivedAt(last: number): void {
    if (this.replica.sequence >= last) this.isReady = true;
  }

  #follow(): void {
    this.#world.send(this.number, SERVER, { type: 'follow', from: this.number, after: this.replica.sequence });
  }

  /** Only once the stream was read to its end is it known what stands last on the node's subject, and which of its operations were counted. */
  #flush(): void {
    if (!this.isReady) return;
    const { messageBytes, delta } = this.#setup;
    const author = this.#author!;
    const publication = author.next(messageBytes[this.#ticket % messageBytes.length]);
    assert(author.underWay.length <= delta.operations, 'a delta has more operations than its limit');
    if (author.isDeposed) this.depositions += 1;
    // The product ends here, and its supervisor starts it again.
    if (author.isGone) this.#begin();
    if (publication === null) return;
    this.#sent = publication;
    this.#sentAt = this.#world.now;
    this.#ticket += 1;
    this.#world.send(this.number, SERVER, {
      type: 'publish',
      from: this.number,
      ticket: this.#ticket,
      subject: this.number,
      ...publication,
    });
  }

  #apply(sequence: number, bytes: Uint8Array): void {
    let message: Message;
    try {
      message = decodeMessage(bytes);
    } catch (error) {
      if (!(error instanceof MalformedError || error instanceof NewerFormatError)) throw error;
      this.replica.skip(sequence);
      return;
    }
    const applied = this.replica.apply(sequence, message);
    this.#author!.applied(sequence, message, applied);
    this.#watcher.applied(this.number, sequence, this.replica.hash());
    const isAuthor = message.node === this.number;
    if (isAuthor && sequence % this.#setup.snapshotMessages === 0)
      this.#world.send(this.number, SERVER, {
        type: 'store',
        sequence,
        bytes: new Uint8Array(encodeSnapshot(this.replica)),
      });
  }

  /** As a journal does that was opened when the process started. */
  #nextPlace(): JournalPlace {
    this.#journaled += 1;
    return { id: `${this.number}.${this.#lives}`, number: this.#journaled };
  }

  #record({ name, amount, key }: Operation): Operation {
    const recorded = { name, amount, key, journal: this.#nextPlace() };
    this.#journal.push(recorded);
    return recorded;
  }

  #writeJournal(): void {
    if (this.#journaling.length > 0 || this.#toJournal.length === 0) return;
    this.#journaling = this.#toJournal;
    this.#toJournal = [];
    this.#world.write(this.number, JOURNAL);
  }
}
