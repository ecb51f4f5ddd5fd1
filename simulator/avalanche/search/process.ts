import { Prng } from '../../../basics/prng.ts';
import { Consensus } from '../../../services/avalanche/core/consensus.ts';
import {
  contentOf,
  isSigned,
  type SignedStatement,
  withSignature,
} from '../../../services/avalanche/core/statements.ts';
import type {
  ConsensusConfig,
  Height,
  Input,
  Output,
  TransactionEvent,
  Vertex,
} from '../../../services/avalanche/core/types.ts';
import { Archive, decisionWrites, type Entry } from '../archive.ts';
import { simulatedDigest } from '../digest.ts';
import { Duties, type OnBreach, type Vote } from '../duties.ts';
import { SIGNATURE } from '../node.ts';
import { recover } from '../recovery.ts';
import type { AvalancheVariation } from '../types.ts';

/** Chance decides only whom a core asks, which parents it takes and how long it waits. Here it takes the first choice. */
class FirstChoice extends Prng {
  override nextUint32(): number {
    return 0;
  }
}
const RANDOM = Object.freeze(new FirstChoice(0)) as Prng;
const DIGEST = Object.freeze({ ...simulatedDigest });

/** What all states of a search share. */
export interface Surroundings {
  readonly config: ConsensusConfig;
  readonly variation: AvalancheVariation;
  readonly onBreach: OnBreach;
  /** Returns one frozen object for all equal values, so that states share it. */
  intern<Value extends object>(key: string, value: Value): Value;
}

/** An honest process for the exhaustive search: the real core, and a disk whose writes become durable when it is told. */
export class Process {
  readonly #surroundings: Surroundings;
  readonly #duties: Duties;
  readonly archive: Archive;
  core!: Consensus;
  /** Writes that are not durable yet, in their order. Each is durable as a whole or not at all. */
  #writing: (readonly Entry[])[] = [];
  #snapshotHeight: Height = 0;
  /** The last checkpoint whose certificate is durable. */
  storedHeight: Height = 0;

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings;
    this.archive = new Archive(surroundings.config.limits);
    this.#duties = new Duties(surroundings.config, surroundings.onBreach);
    this.#start();
  }

  /** The number of writes that are not durable yet. */
  get writing(): number {
    return this.#writing.length;
  }

  /** A vertex is durable before the core gets it. */
  take(vertex: Vertex): void {
    this.archive.put({ kind: 'vertices', vertices: [vertex] });
    this.step({ type: 'statement', statement: { type: 'vertex', vertex } });
  }

  /** The writes of a step are in the order of `services/avalanche/host/host.ts`. */
  step(input: Input): Output {
    const output = this.core.step(input);
    this.#duties.stepped(this, input, output);
    this.#writing.push(...decisionWrites(output));
    const { height, snapshotHeightMax } = this.core;
    if (height > this.#snapshotHeight && height <= snapshotHeightMax) {
      this.#snapshotHeight = height;
      this.#writing.push([{ kind: 'snapshot', chain: this.core.snapshot() }]);
    }
    for (const { statement } of output.statements)
      if (statement.type !== 'preference' && !isSigned(statement)) this.#sign(statement);
    return output;
  }

  /** Gives the core an input, and then what it asks for from the archive, as long as it asks. */
  stepAndFind(input: Input): TransactionEvent[] {
    const { events, wanted } = this.step(input);
    const found = this.archive.find(wanted.flatMap(({ ids }) => ids));
    const isFound = found.vertices.length + found.reports.length > 0;
    return [...events, ...(isFound ? this.stepAndFind({ type: 'found', ...found }) : [])];
  }

  /** All writes become durable, and the core gets its own statements back. */
  sync(): void {
    const written = this.#writing.flat();
    this.#writing = [];
    for (const entry of written) this.#put(entry);
    for (const entry of written)
      if (entry.kind === 'binding') this.step({ type: 'statement', statement: entry.statement });
  }

  /** The process dies when so many of its writes are durable, and starts again. */
  crash(written: number): void {
    for (const entry of this.#writing.slice(0, written).flat()) this.#put(entry);
    this.#writing = [];
    this.#start();
  }

  /** @returns the votes that can be sent since the last call */
  sendVotes(): Vote[] {
    const { votesEarly } = this.#surroundings.variation;
    return this.#duties.stored(this, votesEarly === true ? this.core.height : this.storedHeight);
  }

  #start(): void {
    const { config, variation } = this.#surroundings;
    this.core = new Consensus(config, DIGEST, RANDOM, recover(this.archive, config, variation), variation.rules);
    this.storedHeight = this.core.height;
    this.#duties.started(this);
  }

  #sign(statement: SignedStatement): void {
    const signed = withSignature(statement, SIGNATURE);
    const { id } = Object.freeze(contentOf(signed));
    this.#writing.push([{ kind: 'binding', statement: this.#surroundings.intern(id, signed) }]);
  }

  #put(entry: Entry): void {
    this.archive.put(entry);
    if (entry.kind === 'certificate') this.storedHeight = entry.certificate.checkpoint.height;
    // No start reads them any more, and they would keep equal states apart.
    if (entry.kind === 'snapshot') this.archive.deleteReports(entry.chain.height);
  }
}
