import { fail } from '../../../basics/assert.ts';
import type { Height, Id, Limits, Spending, Transaction, TransactionPlace } from './types.ts';

/** A transaction that is not final yet, as one node sees it. */
export interface Candidate {
  readonly transaction: Transaction;
  readonly inputs: readonly Input[];
  /** At most one of several rivals is preferred. */
  isPreferred: boolean;
  /** False until the preference is durable; until then it does not count, because a restart could revert it. */
  isStored: boolean;
  /** The place by which polls refer to the transaction: in the first vertex of the greatest height that holds it. */
  place: (TransactionPlace & { readonly height: Height }) | null;
  /** Whether a poll of this node has had the votes for each tier. */
  isAccepted: boolean;
  isConfirmed: boolean;
  /** False once a checkpoint has decided the transaction. */
  isOpen: boolean;
}

/** The transactions that spend one input. */
interface Input {
  readonly name: string;
  /** In the order in which they came. Up to half of them may be decided already. */
  spenders: Candidate[];
  /** Number of those that are not. */
  open: number;
  preferred: Candidate | null;
}

/**
 * The undecided transactions, with their conflicts. Preferred ones never conflict with each other, and a transaction without a preferred rival is
 * preferred, too, unless it spends a contested input. A preference lasts until its transaction is removed.
 */
export class Conflicts {
  readonly #limits: Limits;
  readonly #candidates = new Map<Id, Candidate>();
  readonly #inputs = new Map<string, Input>();
  /** Inputs that the last checkpoint left contested. Preferences there do not change until the next checkpoint decides. */
  #contested: ReadonlySet<string> = new Set();
  /** Inputs that orphans spend. */
  #orphaned: ReadonlySet<string> = new Set();
  /** Checkpoints until every vertex is void that `leftOut` was called for. */
  #doubtful = 0;
  /** Transactions whose preference is to be made durable, in this order: of rivals the last one counts. */
  readonly #remembered = new Set<Id>();
  /** Increases with every change that can affect votes or virtue. */
  changes = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  get size(): number {
    return this.#candidates.size;
  }

  get(id: Id): Candidate | undefined {
    return this.#candidates.get(id);
  }

  /** In the order in which they came. */
  values(): IterableIterator<Candidate> {
    return this.#candidates.values();
  }

  /** Adds one that is not there yet; it is preferred when no rival is. */
  add(transaction: Transaction): Candidate {
    const inputs = inputsOf(transaction).map((name) => this.#inputOf(name));
    const candidate: Candidate = {
      transaction,
      inputs,
      isPreferred: false,
      isStored: true,
      place: null,
      isAccepted: false,
      isConfirmed: false,
      isOpen: true,
    };
    const { size } = this.#candidates;
    if (this.#candidates.set(transaction.id, candidate).size === size) fail(`${transaction.id} is a candidate already`);
    for (const input of inputs) {
      if (input.open === 0) input.spenders = [candidate];
      else input.spenders.push(candidate);
      input.open += 1;
    }
    if (this.#mayBePreferred(candidate)) {
      this.#set(candidate, true);
      if (this.#doubtful > 0 || this.#hasRivals(candidate)) this.#store(candidate);
    } else for (const { preferred } of inputs) this.#remember(preferred);
    return candidate;
  }

  /** A vertex was stored and its transactions were not added: after a restart they could come before those that are preferred from here on. */
  leftOut(): void {
    // It may be so many heights ahead, and then lasts as many.
    this.#doubtful = 2 * this.#limits.vertexHeights;
  }

  /** Stores a preference before the next vote for it, if vertices have been left out lately. */
  storeIfDoubtful(candidate: Candidate): void {
    if (this.#doubtful === 0 || !candidate.isPreferred) return;
    this.#store(candidate);
    this.changes += 1;
  }

  /**
   * An orphan returns in a new vertex, and a restart may take it for the first of its rivals. So it counts as a rival meanwhile.
   * @param orphans all that there are now
   */
  expect(orphans: readonly Spending[]): void {
    this.#orphaned = new Set(orphans.flatMap(inputsOf));
    for (const name of this.#orphaned) {
      const preferred = this.#inputs.get(name)?.preferred ?? null;
      if (preferred === null) continue;
      this.#store(preferred);
      this.changes += 1;
    }
  }

  /** Preferences that are to be made durable, since the last call. */
  takeRemembered(): readonly Id[] {
    if (this.#remembered.size === 0) return NONE;
    const remembered = [...this.#remembered];
    this.#remembered.clear();
    return remembered.filter((id) => this.#candidates.get(id)?.isPreferred === true);
  }

  /** The preference is durable. */
  stored(id: Id): void {
    const candidate = this.#candidates.get(id);
    if (candidate === undefined || candidate.isStored) return;
    candidate.isStored = true;
    this.changes += 1;
  }

  /**
   * Restores a preference after a restart.
   * @param isFixed whether it was made since the last checkpoint: then it also applies to contested inputs
   */
  restore(id: Id, isFixed: boolean): void {
    const candidate = this.#candidates.get(id);
    if (candidate !== undefined && (isFixed || !this.#isContested(candidate))) this.#prefer(candidate);
  }

  /** Removes one that is decided, or in no vertex that can be voted on. */
  remove(candidate: Candidate): void {
    candidate.isOpen = false;
    this.changes += 1;
    this.#candidates.delete(candidate.transaction.id);
    for (const input of candidate.inputs) {
      input.open -= 1;
      if (input.preferred === candidate) input.preferred = null;
      if (input.open === 0) this.#inputs.delete(input.name);
      else if (2 * input.open < input.spenders.length) input.spenders = input.spenders.filter(({ isOpen }) => isOpen);
    }
  }

  /** A checkpoint is known: preferences on the inputs that it left contested are fixed until the next one. */
  settle(contested: readonly Spending[]): void {
    this.#doubtful = Math.max(0, this.#doubtful - 1);
    this.#contested = new Set(contested.flatMap(inputsOf));
    this.fix();
  }

  /** To be called when decided transactions were removed: prefers those that have no preferred rival left. */
  fix(): void {
    this.changes += 1;
    // After a start nothing is preferred on a contested input, unless that was stored.
    for (const candidate of this.#candidates.values())
      if (candidate.isPreferred && this.#isContested(candidate)) this.#remember(candidate);
    this.#complete(this.#candidates.values());
  }

  /** A stored preference takes the place of those that the order of the stored vertices has led to. */
  #prefer(candidate: Candidate): void {
    if (candidate.isPreferred) return;
    const losing = new Set(candidate.inputs.flatMap(({ preferred }) => preferred ?? []));
    for (const rival of losing) {
      this.#set(rival, false);
      rival.isStored = true;
    }
    this.#set(candidate, true);
    this.changes += 1;
    // Transactions that conflicted only with the losers may be preferred now.
    for (const { inputs } of losing)
      for (const { preferred, spenders } of inputs) if (preferred === null) this.#complete(spenders);
  }

  #complete(candidates: Iterable<Candidate>): void {
    for (const candidate of candidates) {
      if (!candidate.isOpen || candidate.isPreferred || !this.#mayBePreferred(candidate)) continue;
      this.#set(candidate, true);
      this.changes += 1;
      if (this.#doubtful > 0 || this.#hasRivals(candidate)) this.#store(candidate);
    }
  }

  #inputOf(name: string): Input {
    let input = this.#inputs.get(name);
    if (input === undefined) {
      input = { name, spenders: [], open: 0, preferred: null };
      this.#inputs.set(name, input);
    }
    return input;
  }

  #hasRivals({ inputs }: Candidate): boolean {
    return inputs.some(({ name, open }) => open > 1 || this.#orphaned.has(name));
  }

  /** The preference counts once it is durable. */
  #store(candidate: Candidate): void {
    candidate.isStored = false;
    this.#remember(candidate);
  }

  /** After a restart vertices may come in another order, which must not change the preferred one of several rivals. */
  #remember(candidate: Candidate | null): void {
    if (candidate === null) return;
    const { id } = candidate.transaction;
    this.#remembered.delete(id);
    this.#remembered.add(id);
  }

  #set(candidate: Candidate, isPreferred: boolean): void {
    candidate.isPreferred = isPreferred;
    for (const input of candidate.inputs) input.preferred = isPreferred ? candidate : null;
  }

  #mayBePreferred(candidate: Candidate): boolean {
    return candidate.inputs.every(({ preferred }) => preferred === null) && !this.#isContested(candidate);
  }

  #isContested({ inputs }: Candidate): boolean {
    return this.#contested.size > 0 && inputs.some(({ name }) => this.#contested.has(name));
  }
}

const NONE: readonly Id[] = [];
/** Only a cache: building and hashing a name takes longer than all else that a node does with a transaction. */
const NAMES = new WeakMap<Spending, readonly string[]>();

/** Names of the inputs that a transaction spends. */
export function inputsOf(spending: Spending): readonly string[] {
  let names = NAMES.get(spending);
  if (names === undefined) {
    names = spending.sequences.map((sequence) => [spending.account, sequence].join('/'));
    NAMES.set(spending, names);
  }
  return names;
}
