/** Turns operations with times into Jepsen's entries, whose order alone says what came after what. */
import type { Operation } from '../../types/findings.ts';
import { SETTINGS_FUNCTION } from '../reading/calls.ts';

/** A value to write. JSON has a text where EDN has a keyword. */
export type Datum = null | boolean | number | string | Keyword | readonly Datum[] | Fields;

export interface Fields {
  readonly [name: string]: Datum | undefined;
}

export class Keyword {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }

  toJSON(): string {
    return this.name;
  }
}

/** One operation in Jepsen's terms. */
export interface Exported extends Pick<Operation, 'process' | 'start' | 'end' | 'node' | 'session'> {
  readonly f: string;
  readonly type: 'ok' | 'fail' | 'info';
  readonly argument: Datum;
  /** Default: the argument. */
  readonly result?: Datum;
  readonly ifPresent?: true;
}

const NANOSECONDS_PER_MS = 1e6;

/**
 * An operation that ends in the millisecond in which another begins is concurrent with it, so invocations come first.
 * A process of Jepsen does one thing at a time, and ends with an `:info`. So a client goes on under another number if
 * its last operation is still open, or has an unknown outcome.
 */
export function* toEntries(operations: readonly Exported[], settings: Fields): Iterable<Fields> {
  const byStart = operations.toSorted((a, b) => a.start - b.start);
  const byEnd = byStart.filter(({ end }) => end !== null).sort((a, b) => a.end! - b.end!);
  const processes = new Processes(operations);
  const origin = byStart[0]?.start ?? 0;
  let index = 0;
  const head = (at: number, type: string, process: Datum, f: string) => ({
    index: index++,
    time: Math.round((at - origin) * NANOSECONDS_PER_MS),
    type: new Keyword(type),
    process,
    f: new Keyword(f),
  });
  const completion = (operation: Exported) => {
    const { end, start, type, f, argument, result = argument, node } = operation;
    return { ...head(end ?? start, type, processes.release(operation), f), value: result, node };
  };

  yield { ...head(origin, 'info', new Keyword('nemesis'), SETTINGS_FUNCTION), value: settings };
  let ended = 0;
  for (const operation of byStart) {
    const { start, f, argument, process, session, ifPresent } = operation;
    while (ended < byEnd.length && byEnd[ended]!.end! < start) yield completion(byEnd[ended++]!);
    const invocation = head(start, 'invoke', processes.assign(operation), f);
    yield { ...invocation, value: argument, 'run-client': process, 'run-session': session, 'if-present': ifPresent };
    if (operation.end === null) yield completion(operation);
  }
  while (ended < byEnd.length) yield completion(byEnd[ended++]!);
}

/** Gives each operation the number of a process that is idle. */
class Processes {
  readonly #idleOfClient = new Map<number, number[]>();
  readonly #busy = new Map<Exported, number>();
  #unused: number;

  constructor(operations: readonly Exported[]) {
    for (const { process } of operations) this.#idleOfClient.set(process, process < 0 ? [] : [process]);
    this.#unused = operations.reduce((most, { process }) => Math.max(most, process), -1) + 1;
  }

  assign(operation: Exported): number {
    const number = this.#idleOfClient.get(operation.process)!.pop() ?? this.#unused++;
    this.#busy.set(operation, number);
    return number;
  }

  release(operation: Exported): number {
    const number = this.#busy.get(operation)!;
    this.#busy.delete(operation);
    if (operation.end !== null) this.#idleOfClient.get(operation.process)!.push(number);
    return number;
  }
}

/**
 * Returns the lines of a file: EDN with one map on each, as `history.edn` has them, or one array of JSON, as elle-cli
 * takes it.
 */
export function* formatLines(entries: Iterable<Fields>, format: 'edn' | 'json'): Iterable<string> {
  let before = '[';
  for (const entry of entries) {
    yield format === 'edn' ? toEdn(entry) : `${before}${JSON.stringify(entry)}`;
    before = ',';
  }
  if (format === 'json') yield ']';
}

function toEdn(datum: Datum): string {
  if (datum === null) return 'nil';
  if (typeof datum !== 'object') return JSON.stringify(datum);
  if (datum instanceof Keyword) return `:${datum.name}`;
  if (Array.isArray(datum)) return `[${datum.map(toEdn).join(' ')}]`;
  const fields = Object.entries(datum).flatMap(([name, value]) =>
    value === undefined ? [] : `:${name} ${toEdn(value)}`,
  );
  return `{${fields.join(', ')}}`;
}
