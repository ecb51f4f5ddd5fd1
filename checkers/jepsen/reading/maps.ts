/** Reads a history of maps in EDN or JSON: one after the other, in a vector or a list, or under the key `history`. */
import type { Turn } from '../../types/transactions.ts';
import {
  CLOSE_LIST,
  CLOSE_MAP,
  CLOSE_VECTOR,
  EdnReader,
  END,
  OPEN_LIST,
  OPEN_MAP,
  OPEN_VECTOR,
  SyntaxProblem,
} from './edn.ts';
import { EVENT_TYPES, isEventType, type TakeEvent } from './event.ts';
import { eventInMessage } from './log_lines.ts';
import { isPair, nameOf, shownValue, type Value } from './value.ts';

/** A history is in a vector, which may be in a map, which may be in a vector. */
const DEPTH_MAX = 4;
const NAMES_CACHED = 1000;

export function readMaps(bytes: Buffer, syntax: 'edn' | 'json', take: TakeEvent): void {
  new MapsReader(new EdnReader(bytes, syntax), take).readAll();
}

class MapsReader {
  readonly #reader: EdnReader;
  readonly #take: TakeEvent;
  readonly #names = new Map<Value, string>();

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
      throw new SyntaxProblem(`${found} stands where an operation is expected`, line, reader.peek() === END);
    }
  }

  #readMap(depth: number): void {
    const reader = this.#reader;
    const { line } = reader;
    const fields = noFields();
    let hasHistory = false;
    reader.open();
    while (reader.hasMoreBefore(CLOSE_MAP)) {
      const name = this.#nameOf(reader.read());
      if (name === 'history' && depth === 0 && fields.type === null) {
        hasHistory = true;
        this.#readEntries(depth + 1);
      } else setField(fields, name, reader.read());
    }
    if (!hasHistory) this.#takeFields(fields, line);
  }

  #takeFields(fields: Fields, line: number): void {
    const { process, value, key, error, index, message, isFinal, ifPresent, runClient, runSession } = fields;
    if (fields.type === null && typeof message === 'string' && message.startsWith('"')) {
      const event = eventInMessage(JSON.parse(message) as string, line);
      if (event !== undefined) this.#take(event);
      return;
    }
    if (fields.isOfRun) throw new SyntaxProblem('this is a file of a run, which `history export` converts', line);
    const type = this.#nameOf(fields.type);
    if (!isEventType(type))
      throw new SyntaxProblem(
        `the type is ${shownValue(fields.type)}, and must be one of ${EVENT_TYPES.join(', ')}`,
        line,
      );
    const f = fields.f === null ? null : this.#nameOf(fields.f);
    this.#take({
      line,
      type,
      process,
      f,
      value,
      key,
      error,
      index,
      time: timeOf(fields.time),
      isFinal,
      ifPresent,
      runClient,
      runSession,
    });
  }

  #nameOf(value: Value): string {
    const known = this.#names.get(value);
    if (known !== undefined) return known;
    const name = nameOf(value);
    if (this.#names.size < NAMES_CACHED) this.#names.set(value, name);
    return name;
  }
}

interface Fields
  extends Record<'type' | 'process' | 'f' | 'value' | 'key' | 'error' | 'index' | 'time' | 'message', Value> {
  isFinal: boolean;
  ifPresent: boolean;
  runClient: number | null;
  runSession: Turn | null;
  /** True for the header of a file in a run's `history/`. */
  isOfRun: boolean;
}

function noFields(): Fields {
  return {
    type: null,
    process: null,
    f: null,
    value: null,
    key: null,
    error: null,
    index: null,
    time: null,
    message: null,
    isFinal: false,
    ifPresent: false,
    runClient: null,
    runSession: null,
    isOfRun: false,
  };
}

function setField(fields: Fields, name: string, value: Value): void {
  if (name === 'type') fields.type = value;
  else if (name === 'process') fields.process = value;
  else if (name === 'f') fields.f = value;
  else if (name === 'value') fields.value = value;
  else if (name === 'index') fields.index = value;
  else if (name === 'time') fields.time = value;
  else if (name === 'key') fields.key = value;
  else if (name === 'error' || name === 'exception') fields.error ??= value;
  else if (name === 'final?') fields.isFinal = value === true;
  else if (name === 'message') fields.message = value;
  else if (name === 'if-present') fields.ifPresent = value === true;
  else if (name === 'run-client' && typeof value === 'number') fields.runClient = value;
  else if (name === 'run-session' && isPair(value)) fields.runSession = [Number(value[0]), Number(value[1])];
  else if (name === 'header') fields.isOfRun = fields.type === null;
}

/** A time is a number, which may be too large to be exact, or a date such as `#inst "2024-01-01T10:00:00Z"`. */
function timeOf(value: Value): number {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return Number.NaN;
  const text = value.replaceAll('"', '');
  return /^\d{4}-\d\d-/.test(text) ? Date.parse(text) : /^\d+$/.test(text) ? Number(text) : Number.NaN;
}
