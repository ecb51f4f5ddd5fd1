import type { Raft } from '../core/raft/raft.ts';
import type {
  Entry,
  Input,
  LogIndex,
  Message,
  NodeId,
  Output,
  Persist,
  Proposal,
  RaftEvent,
  RaftStatus,
  RefusalReason,
  SnapshotMeta,
  Term,
} from '../core/raft/types.ts';
import { type Forwarded, Gathering } from './gathering.ts';
import { Outgoing } from './outgoing.ts';

/** `Raft`, or a decorator over it. */
export type Core = Pick<Raft, 'step' | 'stepAll' | 'status' | 'termAt' | 'snapshotMeta' | 'ticksUntilDue'>;

/**
 * Receives the engine's outputs. Messages come first, so that peers work in parallel with this node's disk and state
 * machine. The rest follows in Raft's order.
 */
export interface EngineOutputs {
  /** @returns the messages that certainly did not leave */
  send(to: NodeId, messages: readonly Message[]): readonly Message[];
  persist(records: readonly Persist[]): void;
  commit(entries: readonly Entry[]): void;
  restore(snapshot: SnapshotMeta): void;
  readConfirmed(id: string, index: LogIndex): void;
  accepted(id: string, index: LogIndex, term: Term): void;
  /** Proposals have gone, here or by a forward, to the leader of `term`, which appends them in that term or not at all. */
  placed(ids: readonly string[], term: Term): void;
  /** The request was refused and definitely has no effect. */
  refused(id: string, reason: RefusalReason): void;
  snapshotRead(to: NodeId, index: LogIndex, offset: number, length: number): void;
  event(event: RaftEvent): void;
  /** Ticks that passed while the driver slept, as far as they were not asked for yet: at most `ticksUntilDue` less one. */
  rested(): number;
  /** Raft has seen the reads that were asked for so far. */
  readsTaken(): void;
  /** A turn is over, and its changes can be read. */
  turned(): void;
  /** The core broke an invariant: the node must stop. */
  failed(error: Error): void;
}

/**
 * Drives the Raft core: gathers what happens during one turn of the event loop, steps it, and hands on what comes out. Many proposals
 * become one input, many messages to one peer one frame. It has no clock, timer or I/O of its own, so the simulator runs it, too.
 */
export class Engine {
  readonly #raft: Core;
  readonly #outputs: EngineOutputs;
  readonly #defer: (turn: () => void) => void;
  readonly #gathering = new Gathering();
  readonly #outgoing = new Outgoing();
  readonly #nextTurn = () => this.#turn();
  #inputs: Input[] = [];
  /** The newest record handed out for writing, and the newest that is durable. */
  #persistNumber = 0;
  #durableNumber = 0;
  /** The newest record for which an answer to an append waits. */
  #acknowledgingNumber = 0;
  /** Raft's outputs in this turn. */
  #taken: Output[] = [];
  #reads: string[] = [];
  /** A read that Raft has not answered. Later ones wait for that answer, but never longer than a tick, and then go together. */
  #readUnderWay: string | null = null;
  #ticked = false;
  #scheduled = false;
  #stopped = false;

  /** @param defer calls `turn` once, when this turn of the event loop has brought all its inputs: `setImmediate` */
  constructor(raft: Core, outputs: EngineOutputs, defer: (turn: () => void) => void) {
    this.#raft = raft;
    this.#outputs = outputs;
    this.#defer = defer;
  }

  status(): RaftStatus {
    return this.#raft.status();
  }

  termAt(index: LogIndex): Term | null {
    return this.#raft.termAt(index);
  }

  /** Null when a newer snapshot has come from the leader. */
  snapshotMeta(index: LogIndex): SnapshotMeta | null {
    return this.#raft.snapshotMeta(index, 0);
  }

  input(input: Exclude<Input, { type: 'tick' | 'propose' | 'read' }>): void {
    if (isForwarded(input)) this.#gathering.forwarded(input);
    else this.#inputs.push(input);
    // Nothing follows from what was applied, so Raft learns of it with the next input.
    if (input.type !== 'applied') this.#schedule();
  }

  /** Ticks missed while the process was paused are dropped, since no message could arrive in that time. */
  tick(): void {
    this.#ticked = true;
    this.#schedule();
  }

  /** The driver may sleep until this many ticks have passed, and account for all but the last of them by `rested`. */
  ticksUntilDue(): number {
    // At each tick, what was held back leaves.
    return this.#isWriting || this.#outgoing.isHolding ? 1 : this.#raft.ticksUntilDue();
  }

  propose(proposal: Proposal): void {
    this.#gathering.propose(proposal);
    this.#schedule();
  }

  /** Takes back proposals that Raft has not seen yet. @returns whether this one was among them */
  withdraw(id: string): boolean {
    return this.#gathering.withdraw(id);
  }

  read(id: string): void {
    this.#reads.push(id);
    this.#schedule();
  }

  /** Messages that waited for the disk. */
  send(messages: readonly Message[]): void {
    for (const message of messages) this.#enqueue(message, true);
    this.#schedule();
  }

  stop(): void {
    this.#stopped = true;
  }

  #schedule(): void {
    if (this.#scheduled || this.#stopped) return;
    this.#scheduled = true;
    this.#defer(this.#nextTurn);
  }

  #turn(): void {
    this.#scheduled = false;
    if (this.#stopped) return;
    try {
      const ticked = this.#ticked;
      this.#ticked = false;
      // First, or the silence of a sleep would count behind the message that ended it.
      for (let left = this.#outputs.rested(); left > 0; left -= 1) this.#take(this.#raft.step({ type: 'tick' }));
      for (const input of this.#takeInputs()) {
        if (input.type === 'persisted') this.#durableNumber = input.number;
        this.#take(this.#raft.step(input));
      }
      if (ticked) this.#gathering.ticked();
      if (ticked || this.#readUnderWay === null) this.#askForReads();
      if (ticked || !this.#isAcknowledging) this.#proposeBatch();
      // Last, so that after a stall the leader's heartbeats count before the silence does.
      if (ticked) this.#take(this.#raft.step({ type: 'tick' }));
      this.#flush(ticked);
      this.#handOn();
      this.#outputs.turned();
    } catch (error) {
      this.#stopped = true;
      this.#outputs.failed(error as Error);
    }
  }

  #takeInputs(): Input[] {
    const inputs = this.#inputs;
    this.#inputs = [];
    return inputs;
  }

  #askForReads(): void {
    const ids = this.#reads;
    this.#readUnderWay = ids[0] ?? null;
    if (ids.length === 0) return;
    this.#reads = [];
    this.#outputs.readsTaken();
    this.#take(this.#raft.step({ type: 'read', ids }));
  }

  /** An answer to the leader waits for the disk. Proposals leave with it: the leader would not take them earlier. */
  get #isAcknowledging(): boolean {
    return this.#durableNumber < this.#acknowledgingNumber;
  }

  /** Something waits for the disk, and a frame to the leader or to the followers will leave when it is done. */
  get #isWriting(): boolean {
    return this.#durableNumber < this.#persistNumber;
  }

  #proposeBatch(): void {
    for (const inputs of this.#gathering.take()) {
      const output = this.#raft.stepAll(inputs);
      this.#gathering.taken(output);
      const end = output.persist?.entries.at(-1)?.index ?? 0;
      for (const input of inputs) if (input.type === 'message') this.#outgoing.awaits(input.message.from, end);
      this.#take(output);
    }
  }

  #take(output: Output): void {
    const { messages, persist, committed, reads, refused } = output;
    this.#taken.push(output);
    if (persist !== null) {
      this.#persistNumber = persist.number;
      if (persist.thenSend[0]?.type === 'appended') this.#acknowledgingNumber = persist.number;
    }
    for (const message of messages) this.#enqueue(message, !this.#isWriting && committed.length === 0);
    if (committed.length > 0) this.#gathering.committed(committed[committed.length - 1]!.index);
    if (this.#readUnderWay === null) return;
    for (const { id } of reads) this.#answered(id);
    for (const { id } of refused) this.#answered(id);
  }

  #answered(id: string): void {
    if (id === this.#readUnderWay) this.#readUnderWay = null;
  }

  #handOn(): void {
    const taken = this.#taken;
    if (taken.length === 0) return;
    this.#taken = [];
    const records: Persist[] = [];
    for (const { persist } of taken) if (persist !== null) records.push(persist);
    if (records.length > 0) this.#outputs.persist(records);
    for (const output of taken) this.#handle(output);
  }

  #handle(output: Output): void {
    const outputs = this.#outputs;
    for (const { id, index, term } of output.accepted) {
      outputs.accepted(id, index, term);
      outputs.placed([id], term);
    }
    if (output.restore !== null) outputs.restore(output.restore);
    if (output.committed.length > 0) outputs.commit(output.committed);
    for (const { id, index } of output.reads) outputs.readConfirmed(id, index);
    for (const { id, reason } of output.refused) outputs.refused(id, reason);
    for (const { to, index, offset, length } of output.snapshotReads) outputs.snapshotRead(to, index, offset, length);
    for (const event of output.events) outputs.event(event);
  }

  #enqueue(message: Message, isOnlySign: boolean): void {
    if (message.type === 'forwardProposals')
      this.#outputs.placed(
        message.proposals.map(({ id }) => id),
        message.term,
      );
    this.#outgoing.add(message, isOnlySign);
  }

  #flush(all: boolean): void {
    for (const { to, messages } of this.#outgoing.take(all)) this.#dropped(to, this.#outputs.send(to, messages));
  }

  /**
   * Handles messages that were never sent: forwarded requests are refused definitely, and Raft is told to probe the
   * peer if it missed an append or a snapshot.
   */
  #dropped(to: NodeId, messages: readonly Message[]): void {
    if (messages.length === 0) return;
    for (const message of messages) {
      if (message.type === 'forwardProposals') {
        for (const { id } of message.proposals) this.#outputs.refused(id, 'noLeader');
      } else if (message.type === 'forwardReads') {
        for (const id of message.ids) this.#outputs.refused(id, 'noLeader');
      }
    }
    if (messages.some(({ type }) => type === 'append' || type === 'installSnapshot'))
      this.input({ type: 'unreachable', node: to });
  }
}

function isForwarded(input: Input): input is Forwarded {
  return input.type === 'refuseForwarded' || (input.type === 'message' && input.message.type === 'forwardProposals');
}
