import type { Spoken } from '../../services/avalanche/core/byzantine/accomplices.ts';
import type { Consensus } from '../../services/avalanche/core/consensus.ts';
import { authorsOf, isSigned, type SignedStatement, withSignature } from '../../services/avalanche/core/statements.ts';
import type {
  ChainSnapshot,
  Height,
  Id,
  Input,
  NodeIndex,
  Output,
  Statement,
  Transaction,
} from '../../services/avalanche/core/types.ts';
import type { NodeNumber } from '../types.ts';
import type { World } from '../world.ts';
import { Archive, decisionWrites, type Entry } from './archive.ts';
import type { AvalancheSetup, AvalancheVariation, Letter } from './types.ts';

/** The disk's one file: everything that waits shares a sync. */
const ARCHIVE = 0;
/**
 * The stand-in for a valid signature. A statement with it is authentic: the adversary's nodes get it only by signing
 * through this file.
 */
export const SIGNATURE = new Uint8Array([1]);

/** The timers of a process. */
const TICK = 0;
const OWN_MESSAGE = 1;
/** A write that only waits for the earlier ones. */
const BARRIER: Entry = { kind: 'reports', reports: [] };

/** The state machine that a node steps: a core, or the adversary's wrapper around one. */
export interface Stepped {
  step(input: Input): Output | Spoken;
}

export interface NodeParts {
  readonly setup: AvalancheSetup;
  readonly variation: AvalancheVariation;
  /** For each node, the first one of its process. */
  readonly firsts: readonly NodeIndex[];
  makeCore(node: SimulatedNode): { readonly core: Consensus; readonly stepped: Stepped };
  /** @param to the first node of a process */
  send(from: SimulatedNode, to: NodeIndex, letter: Letter): void;
  stepped(node: SimulatedNode, input: Input, output: Output): void;
  /** A certificate or a lock has become durable. */
  stored(node: SimulatedNode): void;
}

interface Waiting {
  readonly entry: Entry;
  /** Called once the entry is durable. */
  readonly then: (() => void) | null;
}

/** A process with one node or several: the product's core, with what a host does around it. */
export class SimulatedNode {
  readonly nodes: readonly NodeIndex[];
  /** The first of `nodes`. */
  readonly index: NodeIndex;
  readonly number: NodeNumber;
  readonly archive: Archive;
  /** `orphaned`: steps with a checkpoint after which it had an orphan. `resumedOrphans`: starts with one. */
  readonly counts = { jointMessages: 0, jointStatements: 0, orphaned: 0, resumedOrphans: 0, heldSnapshots: 0 };
  readonly #world: World<Letter>;
  readonly #parts: NodeParts;
  core!: Consensus;
  #stepped!: Stepped;
  isUp = false;
  /** How often it was started. */
  life = 0;
  #waiting: Waiting[] = [];
  #writing: readonly Waiting[] = [];
  #snapshotHeight = 0;
  /** A snapshot that is taken, and may not be stored yet. */
  #snapshot: ChainSnapshot | null = null;
  /** The last checkpoint whose certificate is durable. */
  #storedHeight: Height = 0;
  /** Transactions that clients wait for here, without having submitted them. */
  readonly #watched = new Set<Id>();

  constructor(nodes: readonly NodeIndex[], number: NodeNumber, world: World<Letter>, parts: NodeParts) {
    this.nodes = nodes;
    this.index = nodes[0]!;
    this.number = number;
    this.archive = new Archive(parts.setup.core.limits);
    this.#world = world;
    this.#parts = parts;
  }

  get isIdle(): boolean {
    return this.#waiting.length === 0 && this.#writing.length === 0;
  }

  get storedHeight(): Height {
    return this.#storedHeight;
  }

  start(): void {
    this.isUp = true;
    this.life += 1;
    const { core, stepped } = this.#parts.makeCore(this);
    this.core = core;
    this.#stepped = stepped;
    this.#snapshotHeight = core.height;
    this.#storedHeight = core.height;
    if (this.#hasOrphans) this.counts.resumedOrphans += 1;
    this.#world.timer(this.number, this.#parts.setup.tickUs, TICK);
  }

  crash(): void {
    this.isUp = false;
    const share = this.#world.remains(this.number, ARCHIVE) ?? 0;
    for (const { entry } of this.#writing.slice(0, Math.floor(share * this.#writing.length))) this.archive.put(entry);
    this.#writing = [];
    this.#waiting = [];
    this.#snapshot = null;
  }

  /** From now on another one is stepped: the node has changed sides. */
  replace(stepped: Stepped): void {
    this.#stepped = stepped;
  }

  timer(what: number, data: unknown): void {
    if (what === OWN_MESSAGE) {
      this.#step(data as Input);
      return;
    }
    this.#step({ type: 'tick' });
    this.#world.timer(this.number, this.#parts.setup.tickUs, TICK);
  }

  submit(transaction: Transaction): void {
    this.#step({ type: 'submit', transaction });
    if (this.nodes.length > 1) this.#step({ type: 'issue' });
  }

  /** A client waits for a transaction here, now or as soon as it comes. */
  watch(transaction: Id): void {
    this.#watched.add(transaction);
    if (this.isUp) this.#step({ type: 'watch', transaction });
  }

  receive(letter: Letter): void {
    switch (letter.type) {
      case 'statement':
        this.#receiveStatement(letter.statement);
        break;
      case 'message':
        this.#step(letter);
        break;
      case 'want': {
        const found = this.archive.find(letter.ids);
        if (found.vertices.length + found.reports.length > 0) this.#send(letter.from, { type: 'found', ...found });
        break;
      }
      case 'found':
        this.#write({ kind: 'reports', reports: letter.reports }, null);
        this.#write({ kind: 'vertices', vertices: letter.vertices }, () => this.#step(letter));
        break;
      case 'wantCertificates': {
        const certificates = this.archive.certificates(letter.height);
        if (certificates.length > 0) this.#send(letter.from, { type: 'certificates', certificates });
        break;
      }
      case 'certificates':
        this.#step(letter);
    }
  }

  written(): void {
    for (const { entry, then } of this.#writing) {
      this.archive.put(entry);
      then?.();
    }
    this.#writing = [];
    this.#sync();
  }

  get #hasOrphans(): boolean {
    return Number.isFinite(this.core.snapshotHeightMax);
  }

  #receiveStatement(statement: Statement): void {
    const input: Input = { type: 'statement', statement };
    if (statement.type === 'vertex' && !this.archive.has(statement.vertex.id)) {
      this.#write({ kind: 'vertices', vertices: [statement.vertex] }, () => this.#step(input));
      return;
    }
    // On the disk before the ballot that it leads to, since writes keep their order: it may be that nobody else knows it after a crash.
    if (statement.type === 'report') this.#write({ kind: 'reports', reports: [statement.report] }, null);
    else if (statement.type === 'proposal' && !this.archive.hasProposal(statement.proposal.id))
      this.#write({ kind: 'binding', statement }, null);
    this.#step(input);
  }

  #step(input: Input): void {
    const output = this.#stepped.step(input);
    this.#parts.stepped(this, input, output);
    for (const entries of decisionWrites(output))
      this.#write({ kind: 'together', entries }, () => this.#decisionsStored(entries));
    for (const { statement, ...about } of output.statements)
      if (statement.type !== 'lock') this.#state(statement, about);
    for (const sent of output.messages) this.#say(sent);
    for (const { ids, from } of output.wanted) this.#send(from, { type: 'want', from: this.index, ids });
    if (output.behind !== null)
      this.#send(output.behind.from, { type: 'wantCertificates', from: this.index, height: output.behind.height });
    for (const evidence of output.evidence) this.#write({ kind: 'evidence', evidence }, null);
    this.#keepSnapshot();
    if (output.certificates.length > 0 && this.#hasOrphans) this.#signalOrphans();
    for (const { type, transaction } of output.events)
      if (type === 'processing' && this.#watched.has(transaction)) this.#step({ type: 'watch', transaction });
  }

  #decisionsStored(entries: readonly Entry[]): void {
    for (const entry of entries)
      if (entry.kind === 'certificate') this.#storedHeight = entry.certificate.checkpoint.height;
    this.#parts.stored(this);
    for (const entry of entries)
      if (entry.kind === 'binding') this.#step({ type: 'statement', statement: entry.statement });
  }

  #keepSnapshot(): void {
    const { core } = this;
    const { setup, variation } = this.#parts;
    if (this.#snapshot === null) {
      if (core.height < this.#snapshotHeight + setup.snapshotHeights) return;
      this.#snapshotHeight = core.height;
      this.#snapshot = core.snapshot();
      if (core.height > core.snapshotHeightMax) this.counts.heldSnapshots += 1;
    }
    if (this.#snapshot.height > core.snapshotHeightMax && variation.storesEverySnapshot !== true) return;
    this.#write({ kind: 'snapshot', chain: this.#snapshot }, null);
    this.#snapshot = null;
  }

  /** The signal `overtaken`: a checkpoint is durable whose snapshot would lose a transaction. */
  #signalOrphans(): void {
    const { height } = this.core;
    this.counts.orphaned += 1;
    this.#write(BARRIER, () => {
      if (height > this.core.snapshotHeightMax) this.#world.signal('overtaken', this.number);
    });
  }

  /** Signed, then durable, then said. */
  #state(statement: SignedStatement, { to, basis = [], isLie }: Omit<Spoken['statements'][number], 'statement'>): void {
    for (const ballot of basis) this.#write({ kind: 'binding', statement: { type: 'ballot', ballot } }, null);
    if (isSigned(statement)) {
      this.#sendAll(to, { type: 'statement', statement });
      return;
    }
    if (authorsOf(statement).length > 1) this.counts.jointStatements += 1;
    // Nobody else does it, so that nobody signs for another.
    const signed = withSignature(statement, SIGNATURE);
    const letter = { type: 'statement', statement: signed } as const;
    if (isLie === true) {
      // A lie binds nobody, but others may ask for it.
      const reports = signed.type === 'report' ? [signed.report] : [];
      this.#write({ kind: 'reports', reports }, () => this.#sendAll(to, letter));
      return;
    }
    this.#write({ kind: 'binding', statement: signed }, () => {
      this.#step(letter);
      this.#sendAll(to, letter);
      if (signed.type === 'vertex') this.#world.signal('issued', this.number);
    });
  }

  #say({
    from = this.nodes,
    to,
    message,
  }: Output['messages'][number] & { readonly from?: readonly NodeIndex[] }): void {
    const letter = { type: 'message', from: from[0]!, senders: from, message } as const;
    if (from.length > 1) this.counts.jointMessages += 1;
    if (to.some((node) => this.nodes.includes(node))) this.#world.timer(this.number, 0, OWN_MESSAGE, letter);
    this.#sendAll(to, letter);
  }

  #send(to: NodeIndex, letter: Letter): void {
    this.#parts.send(this, this.#parts.firsts[to]!, letter);
  }

  /** Sends one letter to each other process that has one of the receivers. @param to all nodes unless given */
  #sendAll(to: readonly NodeIndex[] | undefined, letter: Letter): void {
    const { firsts } = this.#parts;
    for (const first of new Set(to?.map((node) => firsts[node]!) ?? firsts))
      if (first !== this.index) this.#parts.send(this, first, letter);
  }

  #write(entry: Entry, then: (() => void) | null): void {
    this.#waiting.push({ entry, then });
    this.#sync();
  }

  #sync(): void {
    if (this.#writing.length > 0 || this.#waiting.length === 0) return;
    this.#writing = this.#waiting;
    this.#waiting = [];
    this.#world.write(this.number, ARCHIVE);
  }
}
