import { Prng } from '../../../../basics/prng.ts';
import { BEGINNING } from '../chain.ts';
import { Consensus } from '../consensus.ts';
import { LIMITS } from '../limits.ts';
import { pollParameters } from '../parameters.ts';
import { withSignature } from '../statements.ts';
import type {
  Certificate,
  ChainSnapshot,
  ConsensusConfig,
  Evidence,
  Id,
  Input,
  NodeIndex,
  Output,
  Report,
  Statement,
  Transaction,
  TransactionEvent,
  Vertex,
} from '../types.ts';
import { digest, SIGNATURE } from './content.ts';

/** The durable state of a node. */
export interface Stored {
  readonly vertices: Map<Id, Vertex>;
  readonly reports: Map<Id, Report>;
  readonly statements: Statement[];
  readonly certificates: Certificate[];
}

/**
 * Cores that hear of each other at the next tick, for tests that need a certain order of events; chance is the simulator's. `node` is the place
 * of a core, which is the index of its node unless cores have several.
 */
export class Network {
  readonly nodes: Consensus[];
  readonly events: (TransactionEvent & { readonly node: NodeIndex })[] = [];
  readonly evidence: Evidence[] = [];
  readonly #stored: Stored[];
  #due: { readonly to: NodeIndex; readonly input: Input; ticks: number }[] = [];
  /** Whether what one says reaches the other. */
  hears: (from: NodeIndex, to: NodeIndex, input: Input) => boolean = () => true;
  /** Ticks that the next message takes. */
  latency: () => number = () => 1;
  /** Whether clients wait for every transaction at every core. */
  isWatched = true;
  /** Sees each step, and may change its output. */
  onStep: (node: NodeIndex, input: Input, output: Output) => Output = (_, __, output) => output;

  readonly #changes: Partial<ConsensusConfig>;
  readonly #hostNodes: number;

  /** @param size how many cores there are @param hostNodes of each */
  constructor(size: number, changes: Partial<ConsensusConfig> = {}, hostNodes = 1) {
    this.#changes = changes;
    this.#hostNodes = hostNodes;
    this.#stored = Array.from({ length: size }, () => ({
      vertices: new Map(),
      reports: new Map(),
      statements: [],
      certificates: [],
    }));
    this.nodes = this.#stored.map((_, index) => new Consensus(this.config(index), digest, new Prng(index)));
  }

  submit(node: NodeIndex, transaction: Transaction): void {
    this.#step(node, { type: 'submit', transaction });
  }

  /** Cores at which this has happened to a transaction, ascending. */
  nodesWith(type: TransactionEvent['type'], transaction: Id): NodeIndex[] {
    const found = this.events.filter((event) => event.type === type && event.transaction === transaction);
    return found.map(({ node }) => node).sort((a, b) => a - b);
  }

  stored(node: NodeIndex): Stored {
    return this.#stored[node]!;
  }

  /** @param to everybody unless given */
  tell(statement: Statement, to: Iterable<NodeIndex> = this.nodes.keys()): void {
    for (const node of to) this.#step(node, { type: 'statement', statement });
  }

  /** @param isOver looked at after each tick */
  run(ticks: number, isOver: () => boolean = () => false): void {
    for (let tick = 0; tick < ticks && !isOver(); tick++) {
      for (const node of this.nodes.keys()) this.#step(node, { type: 'tick' });
      for (const letter of this.#due) letter.ticks -= 1;
      const due = this.#due.filter(({ ticks }) => ticks === 0);
      this.#due = this.#due.filter(({ ticks }) => ticks > 0);
      for (const { to, input } of due) this.#step(to, input);
    }
  }

  /**
   * The process ends, and starts with what was durable.
   * @param chain the beginning unless given
   * @param statements all that it has stored unless given
   */
  restart(
    node: NodeIndex,
    chain: ChainSnapshot = BEGINNING,
    statements: readonly Statement[] = this.#stored[node]!.statements,
  ): void {
    const { vertices, certificates } = this.#stored[node]!;
    this.#due = this.#due.filter(({ to }) => to !== node);
    const known = certificates.filter(({ checkpoint }) => checkpoint.height <= chain.height);
    const restored = { chain, vertices: [...vertices.values()], statements: [...statements], certificates: known };
    this.nodes[node] = new Consensus(this.config(node), digest, new Prng(node + 100), restored);
    this.#step(node, { type: 'certificates', certificates: [...certificates] });
  }

  config(node: NodeIndex): ConsensusConfig {
    const index = node * this.#hostNodes;
    const nodes = Array.from({ length: this.#hostNodes }, (_, place) => index + place);
    const stakes = Array<number>(this.#stored.length * this.#hostNodes).fill(1);
    return {
      index,
      stakes,
      ...(nodes.length > 1 && { nodes }),
      ...pollParameters(stakes.length),
      limits: LIMITS,
      pollsMax: 2,
      pollTicks: 5,
      pollTimeoutTicks: 10,
      vertexTicks: 1,
      checkpointTicks: 30,
      viewTicks: 30,
      repeatTicks: 20,
      ...this.#changes,
    };
  }

  #say(from: NodeIndex, to: NodeIndex, input: Input): void {
    if (from === to || this.hears(from, to, input)) this.#due.push({ to, input, ticks: this.latency() });
  }

  #coreOf(index: NodeIndex): NodeIndex {
    return Math.floor(index / this.#hostNodes);
  }

  #store(node: NodeIndex, input: Input): void {
    const stored = this.#stored[node]!;
    if (input.type === 'found') {
      for (const vertex of input.vertices) stored.vertices.set(vertex.id, vertex);
      for (const report of input.reports) stored.reports.set(report.id, report);
    } else if (input.type === 'statement') {
      const { statement } = input;
      if (statement.type === 'vertex') stored.vertices.set(statement.vertex.id, statement.vertex);
      if (statement.type === 'report') stored.reports.set(statement.report.id, statement.report);
      if (statement.type === 'proposal' && this.#coreOf(statement.proposal.leader) !== node)
        stored.statements.push(statement);
    }
  }

  #step(node: NodeIndex, input: Input): void {
    const stored = this.#stored[node]!;
    const { index, nodes: senders } = this.config(node);
    this.#store(node, input);
    const output = this.onStep(node, input, this.nodes[node]!.step(input));
    for (const { statement: stated, to, basis = [] } of output.statements) {
      const statement = stated.type === 'lock' ? stated : withSignature(stated, SIGNATURE);
      stored.statements.push(...basis.map((ballot): Statement => ({ type: 'ballot', ballot })));
      if (statement.type !== 'vertex') stored.statements.push(statement);
      const others = to?.map((each) => this.#coreOf(each)) ?? this.nodes.keys();
      for (const other of new Set([node, ...others])) this.#say(node, other, { type: 'statement', statement });
    }
    for (const { to, message } of output.messages)
      for (const other of new Set(to.map((each) => this.#coreOf(each))))
        this.#say(node, other, { type: 'message', from: index, senders, message });
    for (const { ids, from } of output.wanted) {
      // Look in the node's own storage too: content stored before the last start need not come from a peer.
      for (const owner of [node, this.#coreOf(from)]) {
        const vertices = ids.flatMap((id) => this.#stored[owner]!.vertices.get(id) ?? []);
        const reports = ids.flatMap((id) => this.#stored[owner]!.reports.get(id) ?? []);
        if (vertices.length + reports.length > 0) this.#say(owner, node, { type: 'found', vertices, reports });
      }
    }
    if (output.behind !== null) {
      const { height } = output.behind;
      const from = this.#coreOf(output.behind.from);
      const certificates = this.#stored[from]!.certificates.filter(({ checkpoint }) => checkpoint.height >= height);
      this.#say(from, node, { type: 'certificates', certificates });
    }
    stored.certificates.push(...output.certificates);
    this.events.push(...output.events.map((event) => ({ ...event, node })));
    this.evidence.push(...output.evidence);
    for (const { type, transaction } of output.events)
      if (type === 'processing' && this.isWatched) this.#step(node, { type: 'watch', transaction });
  }
}
