/**
 * Reads EDN (github.com/edn-format/edn) and JSON from bytes, value by value, and counts lines. Jepsen writes with
 * Clojure's printer, so this also reads what that adds: `#object[…]`, `#<…>`, `#"…"`, `#'name`, `#:space{…}` and `^meta`.
 */
import { interned, type Value } from './value.ts';

/** What is wrong with a text, and where. */
export class SyntaxProblem extends Error {
  readonly line: number;
  /** True if the text ends inside a value. */
  readonly isCutOff: boolean;

  constructor(message: string, line: number, isCutOff = false) {
    super(message);
    this.line = line;
    this.isCutOff = isCutOff;
  }
}

/** What {@link EdnReader.peek} returns at the end of the text. */
export const END = -1;
export const OPEN_LIST = 0x28;
export const CLOSE_LIST = 0x29;
export const OPEN_VECTOR = 0x5b;
export const CLOSE_VECTOR = 0x5d;
export const OPEN_MAP = 0x7b;
export const CLOSE_MAP = 0x7d;
const NEWLINE = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const HASH = 0x23;
const COMMA = 0x2c;
const MINUS = 0x2d;
const ZERO = 0x30;
const NINE = 0x39;
const COLON = 0x3a;
const SEMICOLON = 0x3b;
const LESS = 0x3c;
const GREATER = 0x3e;
const BACKSLASH = 0x5c;
const CARET = 0x5e;
const UNDERSCORE = 0x5f;

/** By byte: 1 if it ends a number, a keyword or a symbol. */
const ENDS_TOKEN = new Uint8Array(256).fill(1, 0, SPACE + 1);
for (const character of '()[]{}",;') ENDS_TOKEN[character.charCodeAt(0)] = 1;

/** Deeper values would overflow the stack. */
const DEPTH_MAX = 200;
const DISCARDS_MAX = 8;
/** Every integer with this many digits fits into a number exactly. */
const DIGITS_EXACT = 15;
const VALUES_CACHED = 2048;
const CACHED_LENGTH_MAX = 24;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };

/** A part of the text that has been read, and may come again. */
export interface Passage {
  readonly from: number;
  readonly length: number;
  readonly lines: number;
}

export class EdnReader {
  readonly #bytes: Buffer;
  readonly #view: DataView;
  readonly #isJson: boolean;
  /** By byte: 1 if it may begin something that is no value. */
  readonly #mayBeSkipped = new Uint8Array(256).fill(1, 0, SPACE + 1);
  /**
   * A cache of recent keywords, short strings and short vectors, by a hash of their bytes. A history repeats the same
   * few all the time.
   */
  readonly #cached: Value[] = new Array(VALUES_CACHED).fill(null);
  /** For each of those values: where it stands in the bytes, and its length there. */
  readonly #places = new Uint32Array(2 * VALUES_CACHED);
  /** The items of the open collections. An array that grew item by item would take four times the memory. */
  readonly #stack: Value[] = [];
  #top = 0;
  #at = 0;
  #end: number;
  #line = 1;
  /** How many `#_` wait for their value. */
  #discarding = 0;

  constructor(bytes: Buffer, syntax: 'edn' | 'json') {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#isJson = syntax === 'json';
    this.#end = bytes.length;
    for (const byte of this.#isJson ? [SEMICOLON, HASH, COLON] : [SEMICOLON, HASH]) this.#mayBeSkipped[byte] = 1;
  }

  get line(): number {
    return this.#line;
  }

  /** The position of the first byte that is not taken. */
  get position(): number {
    return this.#at;
  }

  /** Confines the reader to a part of its bytes, which begins on `line`. */
  moveTo(from: number, to: number, line: number): void {
    this.#at = from;
    this.#end = to;
    this.#line = line;
  }

  /** Skips spaces, comments and tags, and returns the next byte without taking it. */
  peek(): number {
    const bytes = this.#bytes;
    const end = this.#end;
    let at = this.#at;
    while (at < end && (bytes[at] === SPACE || bytes[at] === COMMA)) at++;
    this.#at = at;
    return at < end && this.#mayBeSkipped[bytes[at]!] === 0 ? bytes[at]! : this.#peekBeyond();
  }

  #peekBeyond(): number {
    const bytes = this.#bytes;
    for (; this.#at < this.#end; this.#at++) {
      const byte = bytes[this.#at]!;
      if (byte === NEWLINE) this.#line++;
      else if (byte <= SPACE || byte === COMMA || (byte === COLON && this.#isJson)) continue;
      else if (byte === SEMICOLON) this.#skipComment();
      else if (byte !== HASH || !this.#skipTag()) return byte;
    }
    return END;
  }

  /**
   * Skips what stands before the next value, and returns the passage from an earlier position up to there. It is
   * undefined if the same bytes could be the beginning of a longer name elsewhere.
   */
  passageSince(from: number, line: number): Passage | undefined {
    this.peek();
    const last = this.#bytes[this.#at - 1]!;
    const isClosed = ENDS_TOKEN[last] === 1 || (last === COLON && this.#isJson);
    return isClosed ? { from, length: this.#at - from, lines: this.#line - line } : undefined;
  }

  /** Takes a passage if it comes next, and returns whether it does. */
  takeAgain({ from, length, lines }: Passage): boolean {
    const at = this.#at;
    if (at + length > this.#end || !this.#isSame(from, at, length)) return false;
    this.#at = at + length;
    this.#line += lines;
    return true;
  }

  /** Compares the bytes at two positions, four at a time. The last four may overlap those before them. */
  #isSame(one: number, other: number, length: number): boolean {
    const view = this.#view;
    const last = length - 4;
    for (let at = 0; at < last; at += 4)
      if (view.getInt32(one + at, true) !== view.getInt32(other + at, true)) return false;
    if (last >= 0) return view.getInt32(one + last, true) === view.getInt32(other + last, true);
    for (let at = 0; at < length; at++) if (view.getUint8(one + at) !== view.getUint8(other + at)) return false;
    return true;
  }

  /** Takes the bracket that {@link peek} returned. */
  open(): void {
    this.#at++;
  }

  /** Whether another value comes before the closing bracket, which is taken otherwise. */
  hasMoreBefore(close: number): boolean {
    if (this.peek() !== close) return true;
    this.#at++;
    return false;
  }

  read(depth = 0): Value {
    const byte = this.peek();
    if (depth > DEPTH_MAX) throw this.#tooDeep();
    if (byte >= ZERO && byte <= NINE) return this.#readInteger(byte) ?? this.#readToken(byte);
    if (byte === COLON) return this.#takeAtom(this.#at, this.#tokenEnd(this.#at));
    return byte === OPEN_VECTOR ? this.#readVector(depth) : this.#readOther(byte, depth);
  }

  /** Reads the rarer values. They are apart so that {@link read} is small, and compiled early. */
  #readOther(byte: number, depth: number): Value {
    switch (byte) {
      case END:
        throw this.#cutOff();
      case OPEN_LIST:
        return this.#readItems(CLOSE_LIST, depth);
      case OPEN_MAP:
        return this.#readMap(depth);
      case QUOTE:
        return this.#readString();
      case HASH:
        return this.#readHashed(depth);
      case CARET:
        this.#at++;
        this.read(depth + 1);
        return this.read(depth + 1);
      case CLOSE_VECTOR:
      case CLOSE_LIST:
      case CLOSE_MAP:
        throw new SyntaxProblem(`"${String.fromCharCode(byte)}" appears where a value is expected`, this.#line);
      default:
        return this.#readToken(byte);
    }
  }

  #tooDeep(): SyntaxProblem {
    return new SyntaxProblem('a value is nested too deeply', this.#line);
  }

  #cutOff(): SyntaxProblem {
    return new SyntaxProblem('the text ends inside a value', this.#line, true);
  }

  /** Skips a comment, and stops on its last byte. */
  #skipComment(): void {
    const newline = this.#bytes.indexOf(NEWLINE, this.#at);
    this.#at = (newline < 0 ? this.#end : Math.min(newline, this.#end)) - 1;
  }

  /** Skips a tag or a discarded value, and stops on its last byte. Returns false if the `#` begins a value. */
  #skipTag(): boolean {
    const next = this.#bytes[this.#at + 1] ?? END;
    if (next === UNDERSCORE) {
      this.#at += 2;
      if (++this.#discarding > DISCARDS_MAX) throw this.#tooDeep();
      this.read();
      this.#discarding--;
    } else if (next === COLON || isLetter(next)) {
      this.#at = this.#tokenEnd(this.#at);
      if (this.#at === this.#end) throw this.#cutOff();
    } else return false;
    this.#at--;
    return true;
  }

  /**
   * A completion mostly repeats the value of its invocation. So a short vector that is spelled like a recent one is not
   * read again, and the history keeps one array for both.
   */
  #readVector(depth: number): Value {
    const bytes = this.#bytes;
    const from = this.#at;
    const limit = Math.min(this.#end, from + CACHED_LENGTH_MAX);
    let hash = 0;
    let open = 0;
    let at = from;
    do {
      const byte = bytes[at++]!;
      if (byte === OPEN_VECTOR) open++;
      else if (byte === CLOSE_VECTOR) open--;
      hash = (Math.imul(hash, 31) + byte) | 0;
    } while (open > 0 && at < limit);
    if (open > 0) return this.#readItems(CLOSE_VECTOR, depth);
    const slot = hash & (VALUES_CACHED - 1);
    if (this.#isCached(slot, from, at)) {
      this.#at = at;
      return this.#cached[slot]!;
    }
    const line = this.#line;
    const items = this.#readItems(CLOSE_VECTOR, depth);
    if (this.#line === line) this.#cache(slot, from, items);
    return items;
  }

  #isCached(slot: number, from: number, to: number): boolean {
    return this.#places[2 * slot + 1] === to - from && this.#isSame(this.#places[2 * slot]!, from, to - from);
  }

  /** Remembers the value that has just been taken, and that began at `from`. */
  #cache(slot: number, from: number, value: Value): void {
    this.#cached[slot] = value;
    this.#places[2 * slot] = from;
    this.#places[2 * slot + 1] = this.#at - from;
  }

  #readItems(close: number, depth: number): Value[] {
    const stack = this.#stack;
    const from = this.#top;
    this.#at++;
    while (this.hasMoreBefore(close)) {
      const item = this.read(depth + 1);
      stack[this.#top++] = item;
    }
    // Most are pairs, for which a call of `slice` costs more than the copy.
    const items = this.#top === from + 2 ? [stack[from]!, stack[from + 1]!] : stack.slice(from, this.#top);
    this.#top = from;
    return items;
  }

  #readMap(depth: number): Value {
    const entries: [Value, Value][] = [];
    this.#at++;
    while (this.hasMoreBefore(CLOSE_MAP)) entries.push([this.read(depth + 1), this.read(depth + 1)]);
    return { entries };
  }

  #readHashed(depth: number): Value {
    const next = this.#bytes[++this.#at];
    if (next === OPEN_MAP) return { elements: this.#readItems(CLOSE_MAP, depth) };
    if (next === QUOTE) return `#${this.#readString()}`;
    if (next === LESS) return this.#readUnreadable();
    return this.#takeAtom(this.#at - 1, this.#tokenEnd(this.#at));
  }

  /** Reads an object as Clojure printed it before version 1.7: `#<SocketTimeoutException Read timed out>`. */
  #readUnreadable(): string {
    const from = this.#at - 1;
    let open = 0;
    for (let at = this.#at; at < this.#end; at++) {
      const byte = this.#bytes[at];
      if (byte === NEWLINE) this.#line++;
      else if (byte === LESS) open++;
      else if (byte === GREATER && this.#bytes[at - 1] !== MINUS && --open === 0) return this.#takeAtom(from, at + 1);
    }
    throw this.#cutOff();
  }

  #readString(): string {
    const bytes = this.#bytes;
    const from = this.#at;
    let isPlain = true;
    for (let at = from + 1; at < this.#end; at++) {
      const byte = bytes[at]!;
      if (byte === QUOTE) {
        const text = this.#takeAtom(from, at + 1);
        return isPlain ? text : JSON.stringify(unescaped(text.slice(1, -1)));
      }
      if (byte === BACKSLASH || byte < SPACE) isPlain = false;
      if (byte === BACKSLASH) at++;
      if (bytes[at] === NEWLINE) this.#line++;
    }
    throw this.#cutOff();
  }

  #readToken(first: number): Value {
    const from = this.#at;
    // The character after a backslash may be a bracket.
    if (first === BACKSLASH) return this.#takeAtom(from, this.#tokenEnd(Math.min(from + 2, this.#end)));
    return this.#readInteger(first) ?? this.#meaningOf(this.#takeAtom(from, this.#tokenEnd(from)));
  }

  /**
   * Reads a whole number that begins right here. Returns NaN and takes nothing if anything else comes
   * next. Times are read by this, because their size would slow down the code for all other integers.
   */
  readMagnitude(): number {
    const bytes = this.#bytes;
    const end = this.#end;
    // With a float from the start, V8 need not compile the reader again at the first time that has over 31 bits.
    let number = -0;
    let at = this.#at;
    for (; at < end; at++) {
      const digit = bytes[at]! - ZERO;
      if (digit < 0 || digit > 9) break;
      number = number * 10 + digit;
    }
    if (at === this.#at || at - this.#at > DIGITS_EXACT || at === end || ENDS_TOKEN[bytes[at]!] === 0)
      return Number.NaN;
    this.#at = at;
    return number;
  }

  /** Reads a token that has only digits, as most numbers do. Returns undefined for any other token. */
  #readInteger(first: number): number | undefined {
    const bytes = this.#bytes;
    const from = first === MINUS ? this.#at + 1 : this.#at;
    let number = 0;
    let at = from;
    for (const end = this.#end; at < end; at++) {
      const digit = bytes[at]! - ZERO;
      if (digit < 0 || digit > 9) break;
      number = number * 10 + digit;
    }
    if (at === from || at - from > DIGITS_EXACT || (at < this.#end && ENDS_TOKEN[bytes[at]!] === 0)) return undefined;
    this.#at = at;
    return first === MINUS ? 0 - number : number;
  }

  #meaningOf(token: string): Value {
    if (token === 'nil' || token === 'null') return null;
    if (token === 'true' || token === 'false') return token === 'true';
    if (/^[+-]?\d+N?$/.test(token)) {
      const digits = token.replace(/^\+|N$/g, '');
      return Number.isSafeInteger(Number(digits)) ? Number(digits) : digits;
    }
    if (/^[+-]?\d+(\.\d*)?(e[+-]?\d+)?M?$/i.test(token)) return Number.parseFloat(token);
    if (!this.#isJson) return token;
    if (this.#at === this.#end) throw this.#cutOff();
    throw new SyntaxProblem(`${token.slice(0, CACHED_LENGTH_MAX)} is not a JSON value`, this.#line);
  }

  #tokenEnd(from: number): number {
    const bytes = this.#bytes;
    const end = this.#end;
    let at = from;
    while (at < end && ENDS_TOKEN[bytes[at]!] === 0) at++;
    return at;
  }

  #takeAtom(from: number, to: number): string {
    const bytes = this.#bytes;
    const length = to - from;
    this.#at = to;
    if (length > CACHED_LENGTH_MAX) return bytes.toString('utf8', from, to);
    const last = bytes[to - 1]! * 7919 + bytes[Math.max(to - 2, from)]! * 541;
    const slot = (last + bytes[from + (length >> 1)]! * 31 + length * 1021) & (VALUES_CACHED - 1);
    // No atom is spelled like a vector.
    if (this.#isCached(slot, from, to)) return this.#cached[slot] as string;
    const text = bytes.toString('utf8', from, to);
    const atom = bytes[from] === QUOTE ? text : interned(text);
    this.#cache(slot, from, atom);
    return atom;
  }
}

function isLetter(byte: number): boolean {
  const lower = byte | SPACE;
  return lower >= 0x61 && lower <= 0x7a;
}

function unescaped(text: string): string {
  return text.replace(/\\(?:u([\da-fA-F]{4})|(.))/gs, (_, code: string | undefined, character: string) =>
    code === undefined ? (ESCAPES[character] ?? character) : String.fromCharCode(Number.parseInt(code, 16)),
  );
}
