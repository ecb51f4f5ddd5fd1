import type { Prng } from '../../basics/prng.ts';
import { type ChangeRequest, propose, type Refusal } from '../../services/graph/core/author.ts';
import { Exchange, inMessages } from '../../services/graph/core/exchange.ts';
import { type DiskChange, Ledger } from '../../services/graph/core/ledger.ts';
import { forgettable, type Memory, mayBringBack } from '../../services/graph/core/memory.ts';
import { type Letter, type Message, readLetter } from '../../services/graph/core/messages.ts';
import { type Entry, unseal, unsealReceived } from '../../services/graph/core/operation.ts';
import { happens } from '../distribution.ts';
import { SERVER } from '../star/driver.ts';
import { InvariantError, type NodeNumber } from '../types.ts';
import type { World } from '../world.ts';
import { STRANGER } from './noise.ts';
import { EPOCH_US, hashText, pastRemovals, RETENTION_US } from './past.ts';
import type { GraphMessage, GraphSetup, GraphVariation } from './types.ts';

/** The disk's one file: changes of others, and what clients ask for, are written to it in one transaction. */
const STORE = 0;
/** The share of its greetings at which a node looks for removals that it can forget. */
const FORGETTING_SHARE = 0.05;

/** `unavailable`: the disk has refused the change, which has had no effect. */
export type Answer = 'changed' | 'repeated' | 'unavailable' | Refusal;

export interface AskedChange {
  readonly request: ChangeRequest;
  /** `Graph-Time` of the client's last answer. */
  readonly after: number;
  /** Called at most once. `entries`: what was written. */
  readonly answer: (answer: Answer, time: number, entries: readonly Entry[]) => void;
}

export interface NodeWatcher {
  /** An operation is in the memory of a node: it has to be everywhere in the end. */
  knows(entry: Entry): void;
}

interface Writing {
  readonly own: readonly { readonly asked: AskedChange; readonly entries: readonly Entry[] }[];
  readonly ofOthers: DiskChange | null;
  readonly prunedUntil: number;
}

/** A node of the graph: the product's ledger, author and exchange; its connection, timers and disk are simulated. */
export class SimulatedNode {
  readonly number: NodeNumber;
  readonly #world: World<GraphMessage>;
  readonly #setup: GraphSetup;
  readonly #variation: GraphVariation;
  readonly #watcher: NodeWatcher;
  readonly #random: Prng;
  /** The texts of the stored operations, by hash. */
  readonly #disk = new Map<string, string>();
  #storedPrunedUntil = 0;
  isUp = false;
  #ledger!: Ledger;
  #exchange!: Exchange;
  #asked: AskedChange[] = [];
  #writing: Writing | null = null;
  #isJudging = false;

  constructor(
    number: NodeNumber,
    world: World<GraphMessage>,
    setup: GraphSetup,
    variation: GraphVariation,
    watcher: NodeWatcher,
  ) {
    this.number = number;
    this.#world = world;
    this.#setup = setup;
    this.#variation = variation;
    this.#watcher = watcher;
    this.#random = world.fork(`node ${number}`);
    if (setup.hasPast) for (const { hash, text } of pastRemovals()) this.#disk.set(hash, text);
  }

  get replica() {
    return this.#ledger.replica;
  }

  get isIdle(): boolean {
    return this.#writing === null && this.#asked.length === 0 && this.#ledger.unsaved === 0;
  }

  /** The number of operations that the node tells its operator are missing. */
  get missing(): number {
    return this.#exchange.missing(this.#nowMs()).count;
  }

  /** An operation that the node has only in memory. */
  get unstored(): Entry | undefined {
    return [...this.replica.operations.entries()].find(({ hash }) => !this.#disk.has(hash));
  }

  start(): void {
    this.isUp = true;
    this.#ledger = new Ledger((entry) => {
      this.#watcher.knows(entry);
      if (this.#variation.remembers === false && entry.operation.action === 'remove')
        this.replica.prune(entry.operation.time, true);
    }, this.#setup.limits);
    this.#ledger.prune(this.#storedPrunedUntil, true);
    this.#ledger.load([...this.#disk.values()].map((text) => unseal(text, hashText)!));
    this.#exchange = new Exchange(`n${this.number}`, this.replica.operations, this.#setup.limits);
    this.timer();
  }

  crash(): void {
    this.isUp = false;
    // A transaction is there as a whole or not at all.
    if (this.#world.remains(this.number, STORE) === 1 && this.#writing !== null) this.#store(this.#writing);
    this.#writing = null;
    this.#asked = [];
  }

  timer(): void {
    if (this.#variation.compares !== false) this.#send([this.#exchange.hello(this.#memory())]);
    if (this.#setup.hasPast && happens(this.#random, FORGETTING_SHARE)) {
      this.#ledger.prune(forgettable(this.#memory().completeUntil, RETENTION_US));
      this.#write();
    }
    this.#world.timer(this.number, this.#setup.helloUs, 0);
  }

  change(asked: AskedChange): void {
    if (this.#variation.hears !== false) this.replica.clock.heard(asked.after);
    this.#asked.push(asked);
    this.#write();
  }

  /** Takes a request back that was not begun. */
  withdraw(asked: AskedChange): boolean {
    const place = this.#asked.indexOf(asked);
    if (place >= 0) this.#asked.splice(place, 1);
    return place >= 0;
  }

  receive(text: string): void {
    const letter = readLetter(text);
    if (letter === null) return;
    if (letter.kind === 'hello' && letter.from !== STRANGER && this.#setup.hasPast) this.#meet(letter);
    if (letter.kind !== 'operations') {
      this.#send(this.#exchange.receive(letter, this.#nowMs()));
      return;
    }
    const entries = letter.texts.flatMap((text) => unsealReceived(text, hashText) ?? []);
    this.#ledger.take(entries);
    this.#send(
      this.#exchange.applied(
        entries.map(({ hash }) => hash),
        this.#nowMs(),
      ),
    );
    this.#write();
  }

  /** No node is away for as long as the retention, so no two may part. */
  #meet({ from, memory }: Extract<Letter, { kind: 'hello' }>): void {
    if (mayBringBack(this.#memory(), memory, RETENTION_US))
      throw new InvariantError('liveness', 'convergence', `n${this.number} parts from ${from}`);
    this.#ledger.prune(memory.prunedUntil, true);
    this.#write();
  }

  #memory(): Memory {
    const { completeMs } = this.#exchange;
    const agoMs = completeMs === null ? RETENTION_US / 2000 : this.#nowMs() - completeMs;
    return { prunedUntil: this.replica.prunedUntil, completeUntil: Math.floor(this.#wallMs() - agoMs) * 1000 };
  }

  written(): void {
    const writing = this.#writing!;
    this.#writing = null;
    if (happens(this.#random, this.#setup.refusedWrites)) {
      if (writing.ofOthers !== null) this.#ledger.giveBack(writing.ofOthers);
      for (const { asked } of writing.own) asked.answer('unavailable', 0, []);
      this.#write();
      return;
    }
    this.#store(writing);
    const entries = writing.own.flatMap((each) => each.entries);
    this.#ledger.committed(entries);
    this.#send(
      inMessages(
        entries.map(({ text }) => text),
        this.#setup.limits,
      ),
    );
    if (this.#variation.acknowledges !== 'begun') this.#answer(writing);
    this.#write();
  }

  #answer({ own }: Writing): void {
    for (const { asked, entries } of own) asked.answer('changed', this.replica.clock.last, entries);
  }

  /** As the product does: requests that touch one element come one after the other, and many share a sync. */
  #write(): void {
    if (this.#writing !== null || this.#isJudging) return;
    const own: { asked: AskedChange; entries: readonly Entry[] }[] = [];
    const later: AskedChange[] = [];
    const touched = new Set<string>();
    // Whoever is answered may ask for something else at once, which is then judged here, too.
    this.#isJudging = true;
    for (const asked of this.#asked) {
      const { element, id } = asked.request;
      if (touched.has(element + id)) {
        later.push(asked);
        continue;
      }
      const entries = this.#judge(asked);
      if (entries === null) continue;
      touched.add(element + id);
      own.push({ asked, entries });
    }
    this.#isJudging = false;
    this.#asked = later;
    const ofOthers = this.#ledger.nextChange();
    if (own.length === 0 && ofOthers === null) return;
    this.#writing = { own, ofOthers, prunedUntil: this.replica.prunedUntil };
    if (this.#variation.keeps === false) for (const hash of ofOthers?.remove ?? []) this.#disk.delete(hash);
    this.#world.write(this.number, STORE);
    if (this.#variation.acknowledges === 'begun') this.#answer(this.#writing);
  }

  /** Null when it has been answered. */
  #judge(asked: AskedChange): readonly Entry[] | null {
    const { clock } = this.replica;
    if (this.#variation.hears === false) clock.last = 0;
    const clockMs = this.#wallMs();
    const proposal = propose(
      this.replica,
      asked.request,
      { clockMs, written: Math.floor(clockMs), by: `n${this.number}` },
      hashText,
    );
    if (proposal.kind === 'operations') return proposal.entries;
    // A real node answers once the state that it saw is on disk. Here that is left to the request that wrote the state.
    asked.answer(proposal.kind === 'refused' ? proposal.reason : proposal.kind, clock.last, []);
    return null;
  }

  #store({ own, ofOthers, prunedUntil }: Writing): void {
    this.#storedPrunedUntil = prunedUntil;
    for (const { entries } of own) for (const entry of entries) this.#disk.set(entry.hash, entry.text);
    for (const hash of ofOthers?.remove ?? []) this.#disk.delete(hash);
    for (const entry of ofOthers?.add ?? []) this.#disk.set(entry.hash, entry.text);
  }

  #send(messages: readonly Message[]): void {
    for (const message of messages) {
      const letter = { from: `n${this.number}`, ...message };
      this.#world.send(this.number, SERVER, { sender: this.number, letter, text: JSON.stringify(letter) });
    }
  }

  #nowMs(): number {
    return this.#world.machine(this.number).clock.monotonic(this.#world.now) / 1000;
  }

  #wallMs(): number {
    const skew = this.#setup.skewUs * [0, 1, -1][this.number % 3]!;
    return (EPOCH_US + this.#world.machine(this.number).clock.wall(this.#world.now) + skew) / 1000;
  }
}
