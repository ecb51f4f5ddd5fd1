import type { Prng } from '../../../basics/prng.ts';
import { Accomplices, type Spoken } from '../core/byzantine/accomplices.ts';
import type { Attacks } from '../core/byzantine/misbehave.ts';
import { Consensus } from '../core/consensus.ts';
import type { Resolver } from '../core/resolve.ts';
import type { Rules } from '../core/rules.ts';
import type { Digest, Input, NodeIndex, Restored } from '../core/types.ts';
import type { Parameters, Size } from './parameters.ts';

export interface NodesParts {
  readonly validators: Size & { readonly first: NodeIndex };
  readonly parameters: Parameters;
  readonly recovered: Restored | null;
  readonly random: Prng;
  /** For the simulator: the nodes, if they are not consecutive, and the rules that a planted bug replaces. */
  readonly nodes?: readonly NodeIndex[];
  readonly rules?: Partial<Rules>;
}

/** The consensus nodes of a process: one core does the work for all, and any of them can misbehave. */
export class Nodes {
  readonly #parts: NodesParts;
  readonly #digest: Digest;
  /** Null until a node has misbehaved. */
  #accomplices: Accomplices | null = null;
  readonly all: readonly NodeIndex[];
  /** Only to be read. */
  readonly core: Consensus;

  constructor(parts: NodesParts, digest: Digest, resolver?: Resolver) {
    const { validators, parameters, recovered, random } = parts;
    const { first, stakes, own } = validators;
    this.#parts = parts;
    this.#digest = digest;
    this.all = parts.nodes ?? Array.from({ length: own.length }, (_, place) => first + place);
    const config = { ...parameters, index: first, nodes: this.all, stakes };
    this.core = new Consensus(config, digest, random.fork('core'), recovered, parts.rules, resolver);
  }

  /** Those that misbehave. */
  get hostile(): readonly NodeIndex[] {
    return this.#accomplices?.hostile ?? [];
  }

  step(input: Input): Spoken {
    if (this.#accomplices !== null) return this.#accomplices.step(input);
    const output = this.core.step(input);
    return { ...output, messages: output.messages.map(({ to, message }) => ({ from: this.all, to, message })) };
  }

  /** From now on these nodes misbehave so, and all others are honest. */
  misbehave(attacks: Attacks | null, isHostile: (index: NodeIndex) => boolean): void {
    const { random, validators } = this.#parts;
    const hostile = attacks === null ? [] : this.all.filter(isHostile);
    if (hostile.length === 0 && this.#accomplices === null) return;
    const parts = {
      core: this.core,
      nodes: this.all,
      validators: validators.stakes.length,
      digest: this.#digest,
      random: random.fork('misbehaviour'),
    };
    this.#accomplices = new Accomplices(parts, hostile, attacks ?? {}, this.#accomplices);
  }
}
