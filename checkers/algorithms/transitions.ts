/**
 * Gives all operations on a register one form: a guard on the state that an operation finds, and the state that it
 * leaves.
 */
import {
  ABSENT,
  CLEAR,
  COMPARE_AND_SET,
  type Columns,
  CREATE,
  NONE,
  READ,
  REFUSED,
  removes,
  UNKNOWN,
} from '../history/history.ts';
import { ascending } from './order.ts';
import { zeroedFloat64s, zeroedInt32s } from './zeroed.ts';

/** The state of an absent register. */
export const NOTHING = 0;
/** The state after a write of any value that no guard names. */
const UNNAMED = 1;
/** The state of a register whose content, left by earlier operations, is not known. */
export const ANYTHING = 2;
const IMPOSSIBLE = 3;
const FIRST_VALUE = 4;

/** A guard `s` ≥ 0 needs the state `s`, and a guard `~s` needs any other state. */
export const ALWAYS = ~IMPOSSIBLE;
export const PRESENT = ~NOTHING;

/** The effect of an observation: a read, a refused compare-and-set, or an operation that found no entry. */
export const KEEP = -1;

export const OPEN = Number.POSITIVE_INFINITY;

export interface Transitions {
  readonly guards: Int32Array;
  /** A state, or {@link KEEP}. */
  readonly effects: Int32Array;
  readonly starts: Float64Array;
  /** {@link OPEN} for an operation that may happen at any time after its start, or never. */
  readonly ends: Float64Array;
  readonly stateCount: number;
}

export function holds(guard: number, state: number): boolean {
  return guard >= 0 ? state === guard : state !== ~guard;
}

/** Translates the operations of one key at a time into transitions. */
export class Translator {
  readonly #columns: Columns;
  /** By value: its state, or 0. */
  readonly #states: Int32Array;
  #named: number[] = [];

  constructor(columns: Columns) {
    this.#columns = columns;
    this.#states = new Int32Array(columns.valueCount);
  }

  /** Returns one transition for each row, in their order. */
  translate(rows: ArrayLike<number>): Transitions {
    const { length } = rows;
    const guards = zeroedInt32s(length);
    const effects = zeroedInt32s(length);
    const starts = zeroedFloat64s(length);
    const ends = zeroedFloat64s(length);
    for (let index = 0; index < length; index++) guards[index] = this.#guardOf(rows[index]!);
    for (let index = 0; index < length; index++) {
      const row = rows[index]!;
      const effect = this.#effectOf(row);
      effects[index] = effect === guards[index] ? KEEP : effect;
      starts[index] = this.#columns.starts[row]!;
      ends[index] = this.#columns.ends[row]!;
    }
    const stateCount = FIRST_VALUE + this.#named.length;
    for (const value of this.#named) this.#states[value] = 0;
    this.#named = [];
    return { guards, effects, starts, ends, stateCount };
  }

  #guardOf(row: number): number {
    const { kinds, outcomes, values, expected } = this.#columns;
    const kind = kinds[row]!;
    const outcome = outcomes[row]!;
    if (outcome === ABSENT) return NOTHING;
    if (kind === READ) return outcome === UNKNOWN ? ALWAYS : this.#name(values[row]!);
    if (kind !== COMPARE_AND_SET) return kind === CREATE || kind === CLEAR ? ALWAYS : PRESENT;
    return outcome === REFUSED ? ~this.#name(expected[row]!) : this.#name(expected[row]!);
  }

  #effectOf(row: number): number {
    const { kinds, outcomes, values } = this.#columns;
    if (kinds[row] === READ || outcomes[row] === ABSENT || outcomes[row] === REFUSED) return KEEP;
    return removes(kinds[row]) ? NOTHING : this.#states[values[row]!] || UNNAMED;
  }

  #name(value: number): number {
    if (value === NONE) return NOTHING;
    this.#states[value] ||= FIRST_VALUE + this.#named.push(value) - 1;
    return this.#states[value]!;
  }
}

/**
 * Returns the transitions with the ends that any order has to keep, if the register begins absent: the only write of a
 * value has happened when the first operation that needs the value ends, also if its own outcome is unknown.
 */
export function tightened(transitions: Transitions): Transitions {
  const { guards, effects, starts, stateCount } = transitions;
  const several = -2;
  const writers = new Int32Array(stateCount).fill(NONE);
  for (let index = 0; index < effects.length; index++) {
    const effect = effects[index]!;
    if (effect >= FIRST_VALUE) writers[effect] = writers[effect] === NONE ? index : several;
  }
  if (!writers.some((writer) => writer >= 0)) return transitions;
  const ends = transitions.ends.slice();
  const byEnd = ascending(ends);
  for (let rank = 0; rank < byEnd.length; rank++)
    for (let dependent = byEnd[rank]!; guards[dependent]! >= 0 && writers[guards[dependent]!]! >= 0;) {
      const writer = writers[guards[dependent]!]!;
      const end = Math.max(starts[writer]!, ends[dependent]!);
      if (end >= ends[writer]!) break;
      ends[writer] = end;
      dependent = writer;
    }
  return { ...transitions, ends };
}

/**
 * Returns the operations that start after a time and need a state whose writes have all ended by then, so that it must
 * be the state at that time. Of each such state, the first of them.
 */
export function findWitnesses({ guards, effects, starts, ends, stateCount }: Transitions, time: number): number[] {
  const isSettled = new Uint8Array(stateCount).fill(1);
  for (let index = 0; index < ends.length; index++)
    if (effects[index] !== KEEP && ends[index]! > time) isSettled[effects[index]!] = 0;
  const witnesses: number[] = [];
  for (let index = 0; index < ends.length; index++) {
    const guard = guards[index]!;
    if (guard < 0 || isSettled[guard] === 0 || starts[index]! <= time || ends[index] === OPEN) continue;
    isSettled[guard] = 0;
    witnesses.push(index);
  }
  return witnesses;
}

/**
 * Returns the transitions between two times. An operation that reaches across one of them need not have happened in
 * between, so it becomes open. The witnesses of the later time become reads at that time. If the whole has an order,
 * then this part has one that begins with {@link ANYTHING}.
 */
export function between(transitions: Transitions, from: number, to: number): Transitions {
  const { guards, effects, starts, ends, stateCount } = transitions;
  const kept: number[] = [];
  for (let index = 0; index < ends.length; index++) if (ends[index]! >= from && starts[index]! <= to) kept.push(index);
  const all = kept.concat(findWitnesses(transitions, to));
  const isWitness = (index: number) => starts[index]! > to;
  const endOf = (index: number) => (starts[index]! < from || ends[index]! > to ? OPEN : ends[index]!);
  return {
    guards: Int32Array.from(all, (index) => guards[index]!),
    effects: Int32Array.from(all, (index) => (isWitness(index) ? KEEP : effects[index]!)),
    starts: Float64Array.from(all, (index) => Math.min(starts[index]!, to)),
    ends: Float64Array.from(all, (index) => (isWitness(index) ? to : endOf(index))),
    stateCount,
  };
}
