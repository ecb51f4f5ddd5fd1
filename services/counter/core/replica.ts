/**
 * The counters as the stream makes them: a pure function of its messages, so that all replicas at one sequence are equal. Each actor's
 * part is joined as a PN-Counter is; the order of the stream adds what a CRDT alone cannot have, namely that a departed actor is folded
 * away exactly once, and that an operation whose key was seen before is taken back everywhere.
 */
import { type Hash64, HashSum, hash64, hashToHex } from '../../../basics/hash.ts';
import { KeyTable } from './key_table.ts';
import {
  type Delta,
  type Join,
  type JournalPlace,
  KEEPS_ACKNOWLEDGED,
  type KeyedOperation,
  type Message,
} from './messages.ts';
import { PnCounter } from './pn_counter.ts';

/** A node, and the actor that it is or was last. */
export interface Member {
  /** See `Join`. */
  readonly life: string;
  /** Sequence of the `Join` that began this life: no other actor ever has it. */
  readonly actor: number;
  /** Index of the actor in the counters; undefined once it has been retired. */
  readonly index: number | undefined;
  /** The last of its deltas. */
  readonly batch: number;
  /** Sequence of its last message: what the next one on the node's subject has to follow. */
  readonly last: number;
}

/**
 * - `counted`: with the operations that were not, because their keys were known, by their index in the message.
 * - `known`: this delta, or a later one of the actor, was applied before.
 * - `refused`: the actor is not, or not any more, the one that the node is.
 */
export type Applied =
  { readonly result: 'counted'; readonly repeated: ReadonlySet<number> } | { readonly result: 'known' | 'refused' };

/** Index of the base: what departed actors have left, and what was taken back. */
export const BASE = 0;

/** Keys that are remembered: at 11,000 operations a second those of the last 95 seconds, at 1,000 those of 17 minutes. */
const KEYS_MAX = 2 ** 20;

/** A counter that changes again and again is hashed only when the state is, unless so many wait. */
export const UNHASHED_MAX = 100;

const NONE: ReadonlySet<number> = new Set();

export class Replica {
  #sequence = 0;
  readonly #counters = new Map<string, PnCounter>();
  /** The sum of the hashes of all counters' names and values. `#contributions` holds each counter's hash. */
  readonly #values = new HashSum();
  readonly #contributions = new Map<string, Hash64>();
  /** Counters that have changed since their hash was taken. */
  readonly #unhashed = new Map<string, PnCounter>();
  readonly #members = new Map<number, Member>();
  /** How much of each journal is counted, by its id, whichever node had it. */
  readonly #journals = new Map<string, number>();
  /** Indices of departed actors, to be used again. */
  readonly #free: number[] = [];
  #indices = BASE + 1;
  readonly #unhashedMax: number;
  readonly keys: KeyTable;

  constructor(keysMax = KEYS_MAX, unhashedMax = UNHASHED_MAX) {
    this.#unhashedMax = unhashedMax;
    this.keys = new KeyTable(keysMax);
  }

  /** Sequence of the last message that was applied or skipped. */
  get sequence(): number {
    return this.#sequence;
  }

  get counters(): ReadonlyMap<string, PnCounter> {
    return this.#counters;
  }

  get members(): ReadonlyMap<number, Member> {
    return this.#members;
  }

  get journals(): ReadonlyMap<string, number> {
    return this.#journals;
  }

  hasCounted({ id, number }: JournalPlace): boolean {
    return number <= (this.#journals.get(id) ?? 0);
  }

  /** @param sequence greater than all before */
  apply(sequence: number, message: Message): Applied {
    this.#sequence = sequence;
    const member = this.#members.get(message.node);
    if (message.kind === 'join') return this.#join(sequence, message, member);
    if (member !== undefined) this.#members.set(message.node, { ...member, last: sequence });
    if (member?.index === undefined || member.actor !== message.actor) return { result: 'refused' };
    if (message.kind === 'retire') {
      this.#fold(member.index);
      this.#members.set(message.node, { ...member, index: undefined, last: sequence });
      return { result: 'counted', repeated: NONE };
    }
    if (message.batch <= member.batch) return { result: 'known' };
    const { batch, journal } = message;
    this.#members.set(message.node, { ...member, batch, last: sequence });
    if (journal !== null && !this.hasCounted(journal)) this.#journals.set(journal.id, journal.number);
    const isAcknowledged = journal !== null && member.life.startsWith(KEEPS_ACKNOWLEDGED);
    return { result: 'counted', repeated: this.#count(message, member.index, isAcknowledged) };
  }

  /** A message that nobody can read: every replica leaves it out. The actor's next delta makes up for it. */
  skip(sequence: number): void {
    this.#sequence = sequence;
  }

  /** Puts back what a snapshot holds, into a replica that has applied nothing. */
  restore(state: {
    readonly sequence: number;
    readonly members: Iterable<readonly [number, Member]>;
    readonly journals: Iterable<readonly [string, number]>;
    readonly counters: Iterable<readonly [string, PnCounter]>;
  }): void {
    this.#sequence = state.sequence;
    for (const [node, member] of state.members) {
      this.#members.set(node, member);
      if (member.index !== undefined) this.#indices = Math.max(this.#indices, member.index + 1);
    }
    for (const [id, last] of state.journals) this.#journals.set(id, last);
    for (const [name, counter] of state.counters) {
      this.#counters.set(name, counter);
      this.#changed(name, counter);
    }
  }

  /** 16 hexadecimal digits, equal for equal states. The time that it takes does not depend on how many counters there are. */
  hash(): string {
    this.#hashChanged();
    const members = [...this.#members].map(([node, { life, actor, batch, index }]) =>
      [node, life, actor, batch, index === undefined].join(' '),
    );
    return hashToHex(hash64([this.#sequence, this.#values, this.keys.hash, ...members, ...this.#journals].join('\n')));
  }

  #join(sequence: number, { node, life }: Join, before: Member | undefined): Applied {
    if (before?.index !== undefined) this.#fold(before.index);
    const index = this.#free.pop() ?? this.#indices++;
    this.#members.set(node, { life, actor: sequence, index, batch: 0, last: sequence });
    return { result: 'counted', repeated: NONE };
  }

  #fold(index: number): void {
    for (const counter of this.#counters.values()) counter.fold(index, BASE);
    this.#free.push(index);
  }

  /** @param isAcknowledged the clients have their answers, so it is too late to refuse a key that another request has */
  #count({ changes, keyed }: Delta, actor: number, isAcknowledged: boolean): ReadonlySet<number> {
    const counters = changes.map(({ name, added, subtracted }) => {
      const counter = this.#counters.get(name) ?? new PnCounter();
      this.#counters.set(name, counter);
      counter.join({ actor, sign: 1, count: added });
      counter.join({ actor, sign: -1, count: subtracted });
      return counter;
    });
    let repeated: Set<number> | undefined;
    for (const [place, operation] of keyed.entries()) {
      const use = this.keys.look(operation.key);
      if (use === 'unknown' || (use === 'other' && isAcknowledged)) this.keys.add(operation.key);
      else {
        takeBack(counters[operation.change]!, operation);
        repeated ??= new Set();
        repeated.add(place);
      }
    }
    for (const [place, { name }] of changes.entries()) this.#changed(name, counters[place]!);
    return repeated ?? NONE;
  }

  #changed(name: string, counter: PnCounter): void {
    this.#unhashed.set(name, counter);
    if (this.#unhashed.size >= this.#unhashedMax) this.#hashChanged();
  }

  #hashChanged(): void {
    for (const [name, counter] of this.#unhashed) {
      const before = this.#contributions.get(name);
      if (before !== undefined) this.#values.remove(before);
      const now = hash64(`${name} ${counter.value()}`);
      this.#values.add(now);
      this.#contributions.set(name, now);
    }
    this.#unhashed.clear();
  }
}

/** The actor's totals include it already, and stay as they are: the base has the opposite. */
function takeBack(counter: PnCounter, { amount }: KeyedOperation): void {
  if (amount > 0) counter.decrement(BASE, amount);
  else counter.increment(BASE, -amount);
}
