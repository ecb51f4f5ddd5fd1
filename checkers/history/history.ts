/** A history in memory: columns of numbers, which workers share without a copy. A million operations take about 50 MB. */
import { type ClockStep, OPERATION_KINDS, OPERATION_OUTCOMES, type Operation } from '../types/findings.ts';
import type { Turn } from '../types/transactions.ts';
import { whyInvalid } from './problem.ts';
import { type Steps, StepsBuilder, stepsAt } from './steps.ts';
import { NONE, ValueNumbers } from './value_numbers.ts';

export const CREATE = 0;
export const UPDATE = 1;
export const DELETE = 2;
export const READ = 3;
export const ADD = 4;
export const COMPARE_AND_SET = 5;
export const TRANSACTION = 6;
export const APPEND = 7;
export const TAKE = 8;
export const CLEAR = 10;

export const OK = 0;
export const ABSENT = 1;
export const UNKNOWN = 2;
export const REFUSED = 3;

export { NONE };

/** The numbers that checkers need, one row per operation. {@link History} adds the names for reports. */
export interface Columns {
  readonly length: number;
  /** The kind of each operation, such as {@link CREATE}: its place in `OPERATION_KINDS`. */
  readonly kinds: Uint8Array;
  /** The outcome of each operation: {@link OK}, {@link ABSENT}, {@link UNKNOWN} or {@link REFUSED}. */
  readonly outcomes: Uint8Array;
  /** Number of the key, or {@link NONE}. */
  readonly keys: Int32Array;
  /** Number of the pair of key and value, or {@link NONE}: equal texts under different keys have different numbers. */
  readonly values: Int32Array;
  /** Of a compare-and-set: the number of the value that it expects, or {@link NONE} if it expects no entry. */
  readonly expected: Int32Array;
  /** Milliseconds since any fixed moment. */
  readonly starts: Float64Array;
  /** The end is infinite if the outcome is unknown. */
  readonly ends: Float64Array;
  readonly keyCount: number;
  readonly valueCount: number;
}

export interface History extends Columns {
  readonly processes: Int32Array;
  readonly nodes: Int32Array;
  readonly keyNames: readonly string[];
  readonly valueNames: readonly string[];
  readonly steps: Steps;
  /** By row, for the transactions that name their session. */
  readonly sessions: ReadonlyMap<number, Turn>;
  readonly files: number;
  readonly truncatedLines: number;
  readonly clockSteps: readonly ClockStep[];
}

/** Returns why the order of the operations is not known, or null if it is known. */
export function clockReason({ clockSteps: [step] }: History): string | null {
  return step === undefined
    ? null
    : `the clock of this machine jumped during the load, so the order of operations is not known (${step.file}:${step.line})`;
}

/** Whether the operation has changed something, or may have. */
export function mayHaveWritten({ kinds, outcomes }: Columns, row: number): boolean {
  return kinds[row] !== READ && outcomes[row] !== ABSENT && outcomes[row] !== REFUSED;
}

/** Whether an operation of this kind leaves its entry absent. */
export function removes(kind: number | undefined): boolean {
  return kind === DELETE || kind === CLEAR;
}

/** Converts a row back into an operation. */
export function operationAt(history: History, row: number): Operation {
  const key = history.keys[row]!;
  const kind = history.kinds[row]!;
  const nameOf = (value: number) => (value === NONE ? null : history.valueNames[value]!);
  const end = history.ends[row]!;
  return {
    process: history.processes[row]!,
    operation: OPERATION_KINDS[kind]!,
    key: key === NONE ? null : history.keyNames[key]!,
    value: nameOf(history.values[row]!),
    ...(kind === COMPARE_AND_SET && { expected: nameOf(history.expected[row]!) }),
    ...(kind === TRANSACTION && { steps: stepsAt(history, row) }),
    ...(history.sessions.has(row) && { session: history.sessions.get(row)! }),
    start: history.starts[row]!,
    end: end === Number.POSITIVE_INFINITY ? null : end,
    outcome: OPERATION_OUTCOMES[history.outcomes[row]!]!,
    node: history.nodes[row]!,
  };
}

/** Returns a text that two copies of one operation share. */
export function identityOf({ process, start, operation, key, value, steps }: Operation): string {
  return JSON.stringify([process, start, operation, key, value, steps?.[0]]);
}

/** Yields the operations of a history in their order. */
export function* eachOperation(history: History): Iterable<Operation> {
  for (let row = 0; row < history.length; row++) yield operationAt(history, row);
}

/** Builds a history from operations, in their order. Throws a RangeError for an invalid operation. */
export function historyOf(operations: Iterable<Operation>): History {
  const builder = new HistoryBuilder();
  for (const operation of operations) builder.add(operation);
  return builder.finish();
}

const KIND_NUMBERS = new Map(OPERATION_KINDS.map((kind, number) => [kind, number]));
const OUTCOME_NUMBERS = new Map(OPERATION_OUTCOMES.map((outcome, number) => [outcome, number]));

/** Takes operations one after the other and numbers their keys and values. */
export class HistoryBuilder {
  #length = 0;
  #kinds = new Uint8Array(1024);
  #outcomes = new Uint8Array(1024);
  #keys = new Int32Array(1024);
  #values = new Int32Array(1024);
  #expected = new Int32Array(1024);
  #processes = new Int32Array(1024);
  #nodes = new Int32Array(1024);
  #starts = new Float64Array(1024);
  #ends = new Float64Array(1024);
  readonly #keyNumbers = new Map<string, number>();
  readonly #keyNames: string[] = [];
  readonly #valueNumbers = new ValueNumbers();
  readonly #steps = new StepsBuilder((key) => this.#keyNumber(key), this.#valueNumbers);
  readonly #sessions = new Map<number, Turn>();
  /** Rows of creates without a key. */
  readonly #keyless: number[] = [];

  /** @param rows how many operations are expected; more can be added */
  constructor(rows = 0) {
    if (rows > this.#kinds.length) this.#grow(rows);
  }

  add(operation: Operation): void {
    const problem = whyInvalid(operation);
    if (problem !== undefined) throw new RangeError(problem);
    this.addValid(operation);
  }

  /** Takes an operation without checking it, from code that makes only valid ones. */
  addValid(operation: Operation): void {
    if (this.#length === this.#kinds.length) this.#grow(2 * this.#length);
    const row = this.#length++;
    const { key, value, expected, steps } = operation;
    this.#kinds[row] = KIND_NUMBERS.get(operation.operation)!;
    this.#outcomes[row] = OUTCOME_NUMBERS.get(operation.outcome)!;
    this.#processes[row] = operation.process;
    this.#nodes[row] = operation.node;
    this.#starts[row] = operation.start;
    this.#ends[row] = operation.end ?? Number.POSITIVE_INFINITY;
    this.#expected[row] = NONE;
    this.#steps.add(steps);
    if (operation.session !== undefined) this.#sessions.set(row, operation.session);
    if (key === null) {
      this.#keys[row] = NONE;
      this.#values[row] = value === null ? NONE : this.#valueNumbers.add(value);
      if (value !== null) this.#keyless.push(row);
      return;
    }
    const keyNumber = this.#keyNumber(key);
    this.#keys[row] = keyNumber;
    if (typeof expected === 'string') this.#expected[row] = this.#valueNumbers.numberOf(keyNumber, expected);
    // An update that found no entry wrote nothing, so its value is not recorded.
    this.#values[row] =
      value === null || operation.outcome === 'absent' ? NONE : this.#valueNumbers.numberOf(keyNumber, value);
  }

  /** Returns the history so far; more operations can be added afterwards. @param origin facts about the files that were read */
  finish(origin: { files: number; truncatedLines: number; clockSteps: readonly ClockStep[] } = NO_FILES): History {
    const length = this.#length;
    const history = {
      length,
      kinds: shared(Uint8Array, this.#kinds, length),
      outcomes: shared(Uint8Array, this.#outcomes, length),
      keys: shared(Int32Array, this.#keys, length),
      values: shared(Int32Array, this.#values, length),
      expected: shared(Int32Array, this.#expected, length),
      starts: shared(Float64Array, this.#starts, length),
      ends: shared(Float64Array, this.#ends, length),
      processes: this.#processes.slice(0, length),
      nodes: this.#nodes.slice(0, length),
      keyCount: this.#keyNames.length,
      valueCount: this.#valueNumbers.names.length,
      keyNames: this.#keyNames.slice(),
      valueNames: this.#valueNumbers.names.slice(),
      steps: this.#steps.finish(),
      sessions: new Map(this.#sessions),
      ...origin,
    };
    this.#placeKeyless(history);
    return history;
  }

  #keyNumber(key: string): number {
    const known = this.#keyNumbers.get(key);
    if (known !== undefined) return known;
    const number = this.#keyNames.push(key) - 1;
    this.#keyNumbers.set(key, number);
    return number;
  }

  /**
   * Assigns each create without a key to the entry under which its value was seen. It stays without a key if no entry,
   * or more than one, had the value.
   */
  #placeKeyless({ length, kinds, keys, values, valueNames, keyCount }: History): void {
    if (this.#keyless.length === 0) return;
    const wanted = new Map(this.#keyless.map((row) => [valueNames[values[row]!]!, new Set<number>()]));
    const isCreated = new Uint8Array(keyCount);
    for (let row = 0; row < length; row++) if (kinds[row] === CREATE && keys[row] !== NONE) isCreated[keys[row]!] = 1;
    for (let row = 0; row < length; row++)
      if (keys[row] !== NONE && values[row] !== NONE && !isCreated[keys[row]!])
        wanted.get(valueNames[values[row]!]!)?.add(keys[row]!);
    for (const row of this.#keyless) {
      const value = valueNames[values[row]!]!;
      const [key, ...others] = wanted.get(value)!;
      if (key === undefined || others.length > 0) continue;
      keys[row] = key;
      values[row] = this.#valueNumbers.numberOf(key, value);
    }
  }

  #grow(size: number): void {
    this.#kinds = grown(new Uint8Array(size), this.#kinds);
    this.#outcomes = grown(new Uint8Array(size), this.#outcomes);
    this.#keys = grown(new Int32Array(size), this.#keys);
    this.#values = grown(new Int32Array(size), this.#values);
    this.#expected = grown(new Int32Array(size), this.#expected);
    this.#processes = grown(new Int32Array(size), this.#processes);
    this.#nodes = grown(new Int32Array(size), this.#nodes);
    this.#starts = grown(new Float64Array(size), this.#starts);
    this.#ends = grown(new Float64Array(size), this.#ends);
  }
}

const NO_FILES = { files: 0, truncatedLines: 0, clockSteps: [] } as const;

function grown<A extends Uint8Array | Int32Array | Float64Array>(larger: A, column: A): A {
  larger.set(column);
  return larger;
}

function shared<A extends Uint8Array | Int32Array | Float64Array>(
  kind: { new (buffer: SharedArrayBuffer): A; readonly BYTES_PER_ELEMENT: number },
  column: A,
  length: number,
): A {
  const copy = new kind(new SharedArrayBuffer(length * kind.BYTES_PER_ELEMENT));
  copy.set(column.subarray(0, length));
  return copy;
}
