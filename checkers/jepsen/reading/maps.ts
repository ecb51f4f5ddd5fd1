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
  SyntaxProblem,
} from './edn.ts';
import { EVENT_TYPES, isEventType, type TakeEvent } from './event.ts';
import { eventInMessage } from './log_lines.ts';
import { nameOf, shownValue, type Value } from './value.ts';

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
    const { process, value, key, error, index, message, isFinal, ifPresent, runClient } = fields;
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
    this.#take({ line, type, process, f, value, key, error, index, isFinal, ifPresent, runClient });
  }

  #nameOf(value: Value): string {
    const known = this.#names.get(value);
    if (known !== undefined) return known;
    const name = nameOf(value);
    if (this.#names.size < NAMES_CACHED) this.#names.set(value, name);
    return name;
  }
}

interface Fields extends Record<'type' | 'process' | 'f' | 'value' | 'key' | 'error' | 'index' | 'message', Value> {
  isFinal: boolean;
  ifPresent: boolean;
  runClient: number | null;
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
    message: null,
    isFinal: false,
    ifPresent: false,
    runClient: null,
    isOfRun: false,
  };
}

function setField(fields: Fields, name: string, value: Value): void {
  if (name === 'type') fields.type = value;
  else if (name === 'process') fields.process = value;
  else if (name === 'f') fields.f = value;
  else if (name === 'value') fields.value = value;
  else if (name === 'index') fields.index = value;
  else if (name === 'key') fields.key = value;
  else if (name === 'error' || name === 'exception') fields.error ??= value;
  else if (name === 'final?') fields.isFinal = value === true;
  else if (name === 'message') fields.message = value;
  else if (name === 'if-present') fields.ifPresent = value === true;
  else if (name === 'run-client' && typeof value === 'number') fields.runClient = value;
  else if (name === 'header') fields.isOfRun = fields.type === null;
}
