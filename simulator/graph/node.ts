import { hash64, hashToHex } from '../../kit/hash.ts';
import { type ChangeRequest, propose } from '../../services/graph/core/author.ts';
import { Exchange, inMessages } from '../../services/graph/core/exchange.ts';
import { type DiskChange, Ledger } from '../../services/graph/core/ledger.ts';
import type { Letter, Message } from '../../services/graph/core/messages.ts';
import { type Entry, unsealReceived } from '../../services/graph/core/operation.ts';
import { SERVER } from '../star/driver.ts';
import type { NodeNumber } from '../types.ts';
import type { World } from '../world.ts';
import type { GraphMessage, GraphSetup, GraphVariation } from './types.ts';

/** The disk's one file: changes of others, and what clients ask for, are written to it in one transaction. */
const STORE = 0;
/** The runs begin long after 1970, so that no clock shows a time before it. */
const EPOCH_US = 1_800_000_000_000_000;
const MEMORY = { prunedUntil: 0, completeUntil: 0 } as const;

export type Answer = 'changed' | 'repeated' | 'refused';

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

function hashText(text: string): string {
  return hashToHex(hash64(text, 1)) + hashToHex(hash64(text, 2));
}

interface Writing {
  readonly own: readonly { readonly asked: AskedChange; readonly entries: readonly Entry[] }[];
  readonly ofOthers: DiskChange | null;
}

/** A node of the graph: the product's ledger, author and exchange; its connection, timers and disk are simulated. */
export class SimulatedNode {
  readonly number: NodeNumber;
  readonly #world: World<GraphMessage>;
  readonly #setup: GraphSetup;
  readonly #variation: GraphVariation;
  readonly #watcher: NodeWatcher;
  /** Transactions that were written. */
  readonly #disk = new Map<string, Entry>();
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
  }

  get replica() {
    return this.#ledger.replica;
  }

  get isIdle(): boolean {
    return this.#writing === null && this.#asked.length === 0 && this.#ledger.unsaved === 0;
  }

  start(): void {
    this.isUp = true;
    this.#ledger = new Ledger((entry) => {
      this.#watcher.knows(entry);
      if (this.#variation.remembers === false && entry.operation.action === 'remove')
        this.replica.prune(entry.operation.time, true);
    }, this.#setup.limits);
    this.#ledger.load(this.#disk.values());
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
    if (this.#variation.compares !== false) this.#send([this.#exchange.hello(MEMORY)]);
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

  receive(letter: Letter): void {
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

  written(): void {
    const writing = this.#writing!;
    this.#writing = null;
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
    this.#writing = { own, ofOthers };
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
      { clockMs, written: clockMs, by: `n${this.number}` },
      hashText,
    );
    if (proposal.kind === 'operations') return proposal.entries;
    // The product waits until it is on the disk; here whoever wrote it answers for it.
    asked.answer(proposal.kind, clock.last, []);
    return null;
  }

  #store({ own, ofOthers }: Writing): void {
    for (const { entries } of own) for (const entry of entries) this.#disk.set(entry.hash, entry);
    for (const hash of ofOthers?.remove ?? []) this.#disk.delete(hash);
    for (const entry of ofOthers?.add ?? []) this.#disk.set(entry.hash, entry);
  }

  #send(messages: readonly Message[]): void {
    for (const message of messages)
      this.#world.send(this.number, SERVER, { sender: this.number, letter: { from: `n${this.number}`, ...message } });
  }

  #nowMs(): number {
    return this.#world.machine(this.number).clock.monotonic(this.#world.now) / 1000;
  }

  #wallMs(): number {
    const skew = this.#setup.skewUs * [0, 1, -1][this.number % 3]!;
    return (EPOCH_US + this.#world.machine(this.number).clock.wall(this.#world.now) + skew) / 1000;
  }
}
