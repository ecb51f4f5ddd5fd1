/**
 * Reads the operations in `jepsen.log` and `history.txt`: process, type, function, value and error, with tabs or spaces
 * between them. Whatever the logger puts before them, and all other lines, are skipped.
 */
import { EdnReader, END, SyntaxProblem } from './edn.ts';
import { EVENT_TYPES, type Event, isEventType, type TakeEvent } from './event.ts';
import { nameOf, type Value } from './value.ts';

const OPERATION = /(?:^|[ \t])(\d+|:nemesis)([ \t]+):([a-z]+)[ \t]+(:\S+|nil\b|"[^"]*")[ \t]*/;
/** An operation without a value, or with one that lacks its end: `nil`, `true` and `false` are the only bare words. */
const UNFINISHED_VALUE = /^(?!nil|true|false)[a-z:-]*$/;
const NEWLINE = 0x0a;
/** This many bytes are decoded at once, because a whole file may be longer than a string can be. */
const PIECE_BYTES = 1 << 20;

export function readLogLines(bytes: Buffer, take: TakeEvent): void {
  const reader = new EdnReader(bytes, 'edn');
  let line = 0;
  let followsOperation = false;
  for (let from = 0; from < bytes.length;) {
    const newline = bytes.indexOf(NEWLINE, from + PIECE_BYTES);
    const to = newline < 0 ? bytes.length : newline;
    // In Latin-1 a position in the text is one in the bytes.
    for (const text of bytes.toString('latin1', from, to).split('\n')) {
      line++;
      const isUnended = from + text.length === bytes.length;
      if (isUnended && isCutOff(text, followsOperation)) throw new SyntaxProblem('the line is cut off', line, true);
      const event = parseLine(text, { reader, from, line, isUnended });
      if (event !== undefined) take(event);
      followsOperation = event !== undefined;
      from += text.length + 1;
    }
  }
}

/** Returns the operation in the message of a log that Jepsen wrote as JSON, if it has one. */
export function eventInMessage(message: string, line: number): Event | undefined {
  const bytes = Buffer.from(message);
  return parseLine(bytes.toString('latin1'), { reader: new EdnReader(bytes, 'edn'), from: 0, line, isUnended: false });
}

/** Whether the last line of a log, which has no line end, is the beginning of an operation. */
function isCutOff(text: string, followsOperation: boolean): boolean {
  const match = OPERATION.exec(text);
  if (match === null) return followsOperation && text.trim() !== '';
  const value = text.slice(match.index + match[0].length);
  // A truncated name of an error still shows that the operation failed.
  if (match[3] === 'info' || (match[3] === 'fail' && value.startsWith(':'))) return false;
  return UNFINISHED_VALUE.test(value);
}

interface Place {
  readonly reader: EdnReader;
  /** The position of the line in the reader's bytes. */
  readonly from: number;
  readonly line: number;
  readonly isUnended: boolean;
}

function parseLine(text: string, { reader, from, line, isUnended }: Place): Event | undefined {
  const match = OPERATION.exec(text);
  if (match === null) return undefined;
  const type = match[3]!;
  if (!isEventType(type)) {
    if (match[2] !== '\t') return undefined;
    throw new SyntaxProblem(`the type is :${type}, and must be one of ${EVENT_TYPES.join(', ')}`, line);
  }
  const isNemesis = match[1] === ':nemesis';
  const valueAt = match.index + match[0].length;
  reader.moveTo(from + valueAt, from + text.length, line);
  // The value of an :info is never used, and may be any text.
  const value = isNemesis || type === 'info' ? null : readValue(reader, isUnended);
  const error = type === 'fail' ? text.slice(reader.position - from).trim() : '';
  return {
    line,
    type,
    process: isNemesis ? ':nemesis' : Number(match[1]),
    f: match[4] === 'nil' ? null : nameOf(match[4]!),
    value,
    key: null,
    error: error === '' ? null : error,
    index: null,
    time: Number.NaN,
    isFinal: false,
    ifPresent: false,
    runClient: null,
    runSession: null,
  };
}

function readValue(reader: EdnReader, isUnended: boolean): Value {
  try {
    return reader.peek() === END ? null : reader.read();
  } catch (error) {
    if (!(error instanceof SyntaxProblem) || !error.isCutOff || isUnended) throw error;
    throw new SyntaxProblem('the line ends inside a value', error.line);
  }
}
