import type { Prng } from '../../../../basics/prng.ts';
import { authorsOf, heightOf, idOf, inNameOf, isSigned } from '../statements.ts';
import type { ConsensusNode, Digest, Height, Id, Input, Message, NodeIndex, Output } from '../types.ts';
import { Equivocator, NOTHING } from './checkpoints.ts';
import type { Attacks } from './misbehave.ts';
import { lieTo } from './votes.ts';

/** Names that each Sybil makes up. */
const SYBIL_NAMES = 10;

type Stated = Output['statements'][number];

/** A message, and the nodes in whose name it is sent. */
export interface Sent {
  readonly from: readonly NodeIndex[];
  readonly to: readonly NodeIndex[];
  readonly message: Message;
}

/** The output of a core whose nodes do not all say the same. */
export interface Spoken extends Omit<Output, 'messages' | 'statements'> {
  readonly messages: readonly Sent[];
  /** `isLie`: the core must not hear of it. */
  readonly statements: readonly (Stated & { readonly isLie?: boolean })[];
}

export interface AccomplicesParts {
  readonly core: ConsensusNode & { readonly height: Height };
  /** Those of the core. Every process has as many. */
  readonly nodes: readonly NodeIndex[];
  /** How many validators there are. */
  readonly validators: number;
  readonly digest: Digest;
  readonly random: Prng;
}

/**
 * The nodes of a core that misbehave, from one to all. The core works for them as for the others; here each of its outputs is split into what the
 * honest nodes say and what these say in its place.
 */
export class Accomplices {
  readonly #parts: AccomplicesParts;
  readonly #attacks: Attacks;
  readonly #equivocator: Equivocator | null;
  /** The withheld statements. They are unsigned, and never sent while the hostile nodes withhold. */
  #withheld: readonly Stated[] = [];
  /** Statements that were withheld before this set of hostile nodes was chosen. */
  readonly #released: Stated[];
  /**
   * State of the current step: the core's output, the statements of the honest nodes, and the ids of the statements
   * that the hostile nodes would make if they were honest.
   */
  #output = NOTHING;
  #honestly: Stated[] = [];
  #truths = new Set<Id>();
  readonly hostile: readonly NodeIndex[];
  readonly honest: readonly NodeIndex[];

  /**
   * @param before the previous hostile nodes: their withheld statements go out with the next step, unless they are
   *   withheld again
   */
  constructor(parts: AccomplicesParts, hostile: readonly NodeIndex[], attacks: Attacks, before: Accomplices | null) {
    const { nodes, validators, digest } = parts;
    this.#parts = parts;
    this.#attacks = attacks;
    this.hostile = hostile;
    this.honest = nodes.filter((node) => !hostile.includes(node));
    this.#released = before === null ? [] : [...before.#released, ...before.#withheld];
    const inner = { step: (input: Input) => ({ ...NOTHING, statements: this.#stepCore(input) }) };
    this.#equivocator =
      attacks.checkpoints === 'equivocate' ? new Equivocator(inner, nodes[0]!, validators, digest, nodes.length) : null;
  }

  step(input: Input): Spoken {
    this.#output = NOTHING;
    this.#honestly = [];
    const ofHostile = this.#equivocator?.step(input).statements ?? this.#withhold(this.#stepCore(input));
    const marked = ofHostile.map((stated) => ({ ...stated, isLie: !this.#truths.has(idOf(stated.statement)) }));
    return { ...this.#output, statements: [...this.#honestly, ...marked], messages: this.#messages(input) };
  }

  /** @returns what the hostile nodes would state if they were honest */
  #stepCore(input: Input): Stated[] {
    const { core, digest } = this.#parts;
    this.#output = core.step(input);
    const ofHostile: Stated[] = [];
    for (const stated of [...this.#released.splice(0), ...this.#output.statements]) {
      const { statement } = stated;
      const authors =
        statement.type !== 'vertex' && this.#attacks.checkpoints !== undefined ? authorsOf(statement) : [];
      const hostile = authors.filter((node) => this.hostile.includes(node));
      const honest = authors.filter((node) => !hostile.includes(node));
      if (hostile.length === 0 || (honest.length > 0 && isSigned(statement))) this.#honestly.push(stated);
      else if (honest.length === 0) ofHostile.push(stated);
      else {
        this.#honestly.push({ ...stated, statement: inNameOf(honest, statement, digest) });
        ofHostile.push({ ...stated, statement: inNameOf(hostile, statement, digest) });
      }
    }
    this.#truths = new Set(ofHostile.map(({ statement }) => idOf(statement)));
    return ofHostile;
  }

  #withhold(statements: readonly Stated[]): Stated[] {
    const { height } = this.#parts.core;
    this.#withheld = [...this.#withheld, ...statements].filter(
      ({ statement }) => !isSigned(statement) && heightOf(statement) > height,
    );
    return [];
  }

  #messages(input: Input): Sent[] {
    const { votes, checkpoints } = this.#attacks;
    const sent = this.#output.messages.map(({ to, message }) => {
      const isRefused =
        (message.type === 'votes' && votes !== undefined) || (message.type === 'ballots' && checkpoints === 'withhold');
      return { from: isRefused ? this.honest : this.#parts.nodes, to, message };
    });
    return [...sent.filter(({ from }) => from.length > 0), ...this.#lies(input)];
  }

  /** Each hostile node answers for itself; equal answers share a message. */
  #lies(input: Input): Sent[] {
    const { votes } = this.#attacks;
    const { random, validators } = this.#parts;
    if (votes === undefined || input.type !== 'message') return [];
    const byAnswer = new Map<string, Sent & { readonly from: NodeIndex[] }>();
    for (const node of this.hostile) {
      const lie = lieTo(input, this.#output, votes, random);
      if (lie === null) continue;
      const answer = lie.message.preferred.join();
      const alike = byAnswer.get(answer) ?? { ...lie, from: [] as NodeIndex[] };
      alike.from.push(node);
      byAnswer.set(answer, alike);
    }
    const sent = [...byAnswer.values()];
    if (votes !== 'sybil') return sent;
    const madeUp = (node: NodeIndex) =>
      Array.from({ length: SYBIL_NAMES }, (_, i) => validators + node * SYBIL_NAMES + i);
    return sent.flatMap((lie) => [lie, lie, { ...lie, from: lie.from.flatMap(madeUp) }]);
  }
}
