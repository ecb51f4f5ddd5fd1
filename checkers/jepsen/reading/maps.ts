/** Reads a history of maps in EDN or JSON: one after the other, in a vector or a list, or under the key `history`. */
import {
  CLOSE_LIST,
  CLOSE_MAP,
  CLOSE_VECTOR,
  EdnReader,
  END,
  OPEN_LIST,
  OPEN_MAP,
  OPEN_VECTOR,
  type Passage,
  SyntaxProblem,
} from './edn.ts';
import { EVENT_TYPES, isEventType, type TakeEvent } from './event.ts';
import { eventInMessage } from './log_lines.ts';
import { interned, isPair, nameOf, shownValue, type Value } from './value.ts';

/** A history is in a vector, which may be in a map, which may be in a vector. */
const DEPTH_MAX = 4;
const NAMES_CACHED = 1000;
const LAYOUT_MAX = 32;

/** The places of an entry's fields in the array that collects them. `HEADER` is that of a file in a run's `history/`. */
const [TYPE, PROCESS, F, VALUE, KEY, ERROR, INDEX, TIME, FINAL] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const [IF_PRESENT, RUN_CLIENT, RUN_SESSION, MESSAGE, HISTORY, HEADER, OTHER] = [9, 10, 11, 12, 13, 14, 15];
const FIELDS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    type: TYPE,
    process: PROCESS,
    f: F,
    value: VALUE,
    key: KEY,
    error: ERROR,
    exception: ERROR,
    index: INDEX,
    time: TIME,
    'final?': FINAL,
    'if-present': IF_PRESENT,
    'run-client': RUN_CLIENT,
    'run-session': RUN_SESSION,
    message: MESSAGE,
    history: HISTORY,
    header: HEADER,
  }),
);

export function readMaps(bytes: Buffer, syntax: 'edn' | 'json', take: TakeEvent): void {
  new MapsReader(new EdnReader(bytes, syntax), take).readAll();
}

class MapsReader {
  readonly #reader: EdnReader;
  readonly #take: TakeEvent;
  readonly #names = new Map<Value, string>();
  readonly #values: Value[] = Array.from({ length: OTHER + 1 }, () => null);
  /**
   * The text before each value of the latest entries, such as `, :time `. Entries mostly have the same names in the
   * same order, and to compare bytes is much faster than to read them.
   */
  readonly #layout: (Passage & { readonly field: number })[] = [];

  constructor(reader: EdnReader, take: TakeEvent) {
    this.#reader = reader;
    this.#take = take;
  }

  readAll(): void {
    while (this.#reader.peek() !== END) this.#readEntries(0);
  }

  /** Reads one map, or a sequence of them. */
  #readEntries(depth: number): void {
    const reader = this.#reader;
    const byte = reader.peek();
    const { line } = reader;
    if (byte === OPEN_MAP) this.#readMap(depth);
    else if ((byte === OPEN_VECTOR || byte === OPEN_LIST) && depth < DEPTH_MAX) {
      reader.open();
      while (reader.hasMoreBefore(byte === OPEN_LIST ? CLOSE_LIST : CLOSE_VECTOR)) this.#readEntries(depth + 1);
    } else {
      const found = shownValue(reader.read());
      throw new SyntaxProblem(`${found} appears where an operation is expected`, line, reader.peek() === END);
    }
  }

  #readMap(depth: number): void {
    const reader = this.#reader;
    const { line } = reader;
    const values = this.#values;
    for (let field = 0; field < values.length; field++) values[field] = null;
    let hasHistory = false;
    let isOfRun = false;
    let time = Number.NaN;
    reader.open();
    for (let place = 0; ; place++) {
      const known = this.#layout[place];
      const field = known !== undefined && reader.takeAgain(known) ? known.field : this.#readName(place);
      if (field === undefined) break;
      if (field === HISTORY && depth === 0 && values[TYPE] === null) {
        hasHistory = true;
        this.#readEntries(depth + 1);
        continue;
      }
      if (field === TIME) {
        time = reader.readMagnitude();
        if (Number.isNaN(time)) time = timeOf(reader.read());
        continue;
      }
      const value = reader.read();
      if (field === HEADER) isOfRun = values[TYPE] === null;
      else if (field !== ERROR || values[ERROR] === null) values[field] = value;
    }
    if (isOfRun) throw new SyntaxProblem('this file is from a Gameday run: convert it with `history export`', line);
    if (!hasHistory) this.#takeValues(line, time);
  }

  /** Returns the field that the next name stands for, or undefined at the end of the map. */
  #readName(place: number): number | undefined {
    const reader = this.#reader;
    const { position, line } = reader;
    if (!reader.hasMoreBefore(CLOSE_MAP)) return undefined;
    const field = FIELDS.get(this.#nameOf(reader.read())) ?? OTHER;
    const passage = reader.passageSince(position, line);
    if (passage !== undefined && place < LAYOUT_MAX)
      this.#layout[place] = { from: passage.from, length: passage.length, lines: passage.lines, field };
    return field;
  }

  #takeValues(line: number, time: number): void {
    const values = this.#values;
    const message = values[MESSAGE];
    if (values[TYPE] === null && typeof message === 'string' && message.startsWith('"')) {
      const event = eventInMessage(JSON.parse(message) as string, line);
      if (event !== undefined) this.#take(event);
      return;
    }
    const type = this.#nameOf(values[TYPE]!);
    if (!isEventType(type))
      throw new SyntaxProblem(
        `the type is ${shownValue(values[TYPE]!)}, and must be one of ${EVENT_TYPES.join(', ')}`,
        line,
      );
    const client = values[RUN_CLIENT];
    const session = values[RUN_SESSION];
    this.#take({
      line,
      type,
      process: values[PROCESS]!,
      f: values[F] === null ? null : this.#nameOf(values[F]!),
      value: values[VALUE]!,
      key: values[KEY]!,
      error: values[ERROR]!,
      index: values[INDEX]!,
      time,
      isFinal: values[FINAL] === true,
      ifPresent: values[IF_PRESENT] === true,
      runClient: typeof client === 'number' ? client : null,
      runSession: isPair(session) ? [Number(session[0]), Number(session[1])] : null,
    });
  }

  #nameOf(value: Value): string {
    const known = this.#names.get(value);
    if (known !== undefined) return known;
    const name = interned(nameOf(value));
    if (this.#names.size < NAMES_CACHED) this.#names.set(value, name);
    return name;
  }
}

/** A time is a number, which may be too large to be exact, or a date such as `#inst "2024-01-01T10:00:00Z"`. */
function timeOf(value: Value): number {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return Number.NaN;
  const text = value.replaceAll('"', '');
  return /^\d{4}-\d\d-/.test(text) ? Date.parse(text) : /^\d+$/.test(text) ? Number(text) : Number.NaN;
}
