import { isSigned, withSignature } from '../../services/avalanche/core/statements.ts';
import type {
  ChainSnapshot,
  ConsensusNode,
  Input,
  NodeIndex,
  Output,
  Statement,
  Transaction,
} from '../../services/avalanche/core/types.ts';
import type { NodeNumber } from '../types.ts';
import type { World } from '../world.ts';
import { Archive, type Entry } from './archive.ts';
import type { AvalancheSetup, Letter } from './types.ts';

/** The disk's one file: everything that waits shares a sync. */
const ARCHIVE = 0;
/** Whatever bears it was signed by who says so: the adversary has no other way to get one than this file. */
export const SIGNATURE = new Uint8Array([1]);

/** What the simulation looks at, beside `step`. */
export interface Core extends ConsensusNode {
  readonly height: number;
  readonly view: number;
  readonly last: string;
  readonly underWay: { readonly transactions: number; readonly vertices: number; readonly polls: number };
  readonly counts: Readonly<Record<'polls' | 'queries' | 'timeouts', number>>;
  snapshot(): ChainSnapshot;
  isPreferred(transaction: string): boolean;
}

/** Takes what a node says, to join it with what others say. */
export interface Process {
  send(node: SimulatedNode, letter: Output['messages'][number]): void;
  state(node: SimulatedNode, statement: Statement): void;
}

export interface NodeParts {
  readonly setup: AvalancheSetup;
  /** The core, and what is stepped in its place: the same, unless the node belongs to the adversary. */
  makeCore(node: SimulatedNode): { readonly core: Core; readonly stepped: ConsensusNode };
  send(from: SimulatedNode, to: NodeIndex, letter: Letter): void;
  stepped(node: SimulatedNode, input: Input, output: Output): void;
}

interface Waiting {
  readonly entry: Entry;
  /** What happens once it is durable. */
  readonly then: (() => void) | null;
}

/** A node: the product's core, with what its process does around it. */
export class SimulatedNode {
  readonly index: NodeIndex;
  readonly number: NodeNumber;
  readonly archive = new Archive();
  readonly #world: World<Letter>;
  readonly #parts: NodeParts;
  core!: Core;
  #stepped!: ConsensusNode;
  /** Null when it is alone in its process. */
  process: Process | null = null;
  isUp = false;
  /** How often it was started. */
  life = 0;
  #waiting: Waiting[] = [];
  #writing: readonly Waiting[] = [];
  #snapshotHeight = 0;

  constructor(index: NodeIndex, number: NodeNumber, world: World<Letter>, parts: NodeParts) {
    this.index = index;
    this.number = number;
    this.#world = world;
    this.#parts = parts;
  }

  get isIdle(): boolean {
    return this.#waiting.length === 0 && this.#writing.length === 0;
  }

  start(): void {
    this.isUp = true;
    this.life += 1;
    const { core, stepped } = this.#parts.makeCore(this);
    this.core = core;
    this.#stepped = stepped;
    this.#snapshotHeight = core.height;
    this.#world.timer(this.number, this.#parts.setup.tickUs, 0);
  }

  crash(): void {
    this.isUp = false;
    const share = this.#world.remains(this.number, ARCHIVE) ?? 0;
    for (const { entry } of this.#writing.slice(0, Math.floor(share * this.#writing.length))) this.archive.put(entry);
    this.#writing = [];
    this.#waiting = [];
  }

  /** From now on another one is stepped: the node has changed sides. */
  replace(stepped: ConsensusNode): void {
    this.#stepped = stepped;
  }

  timer(): void {
    this.#step({ type: 'tick' });
    this.#world.timer(this.number, this.#parts.setup.tickUs, 0);
  }

  submit(transaction: Transaction): void {
    this.#step({ type: 'submit', transaction });
    if (this.process !== null) this.#step({ type: 'issue' });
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
        if (found.vertices.length + found.reports.length > 0)
          this.#parts.send(this, letter.from, { type: 'found', ...found });
        break;
      }
      case 'found':
        this.#write({ kind: 'reports', reports: letter.reports }, null);
        this.#write({ kind: 'vertices', vertices: letter.vertices }, () => this.#step(letter));
        break;
      case 'wantCertificates': {
        const certificates = this.archive.certificates(letter.height);
        if (certificates.length > 0) this.#parts.send(this, letter.from, { type: 'certificates', certificates });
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
    for (const { statement, to, basis = [] } of output.statements) {
      for (const ballot of basis) this.#write({ kind: 'binding', statement: { type: 'ballot', ballot } }, null);
      this.#state(statement, to);
    }
    for (const { to, message } of output.messages)
      if (this.process !== null) this.process.send(this, { to, message });
      else this.sendAll(to, { type: 'message', from: this.index, message });
    for (const { ids, from } of output.wanted) this.#parts.send(this, from, { type: 'want', from: this.index, ids });
    if (output.behind !== null) {
      const { height, from } = output.behind;
      this.#parts.send(this, from, { type: 'wantCertificates', from: this.index, height });
    }
    for (const certificate of output.certificates) this.#write({ kind: 'certificate', certificate }, null);
    for (const evidence of output.evidence) this.#write({ kind: 'evidence', evidence }, null);
    if (this.core.height >= this.#snapshotHeight + this.#parts.setup.snapshotHeights) {
      this.#snapshotHeight = this.core.height;
      this.#write({ kind: 'snapshot', chain: this.core.snapshot() }, null);
    }
  }

  /** Durable, then signed, then said. */
  #state(statement: Statement, to: readonly NodeIndex[] | undefined): void {
    if (isSigned(statement)) {
      this.sendAll(to, { type: 'statement', statement });
      return;
    }
    if (this.process !== null && (statement.type === 'report' || statement.type === 'ballot')) {
      // An empty write, to wait for the earlier ones.
      this.#write({ kind: 'reports', reports: [] }, () => this.process!.state(this, statement));
      return;
    }
    // Nobody else does it, so that nobody signs for another.
    const signed = statement.type === 'preference' ? statement : withSignature(statement, SIGNATURE);
    this.#write({ kind: 'binding', statement: signed }, () => this.publish(signed, to));
  }

  /** @param statement signed and durable */
  publish(statement: Statement, to: readonly NodeIndex[] | undefined): void {
    this.#step({ type: 'statement', statement });
    this.sendAll(to, { type: 'statement', statement });
  }

  /** @param to all nodes unless given */
  sendAll(to: readonly NodeIndex[] | undefined, letter: Letter): void {
    for (const index of to ?? this.#parts.setup.core.stakes.keys())
      if (index !== this.index) this.#parts.send(this, index, letter);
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
