/** Extracts the cause of a process's failure from the end of its log, as one readable line, for any log format. */
import { readFileSync } from 'node:fs';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { withoutColors } from '../../../basics/printable.ts';
import { mask } from '../../../basics/secrets/mask.ts';

const SERIOUS =
  /\b(error|exception|panic|fatal|cannot|could not|failed|refused|denied|in use|requires?|invalid|unknown)\b/i;
/** Lines of a stack trace, and the fields of an error that Node prints after it. */
const STACK = /^\s*(at |\^|throw |Require stack:|Emitted 'error' event |\}|\w+: (\[|'|undefined))/;
/** The number of last lines to show if no line looks like an error. */
const LINES_MAX = 3;
/** The lowest level of pino and bunyan that is an error. */
const ERROR_LEVEL = 50;

/** Returns the last lines of a log after the byte offset `start`, without colours, or an empty result if the file cannot be read. */
export function tailOf(file: string, lines: number, start = 0): string {
  try {
    const log = readFileSync(file).subarray(start).toString();
    return mask(withoutColors(log.trimEnd().split('\n').slice(-lines).join('\n')), 'message');
  } catch {
    return '';
  }
}

/**
 * Returns the last line of text that looks like an error, or else the last error of a JSON log, or else the last lines of text. An
 * empty log gives undefined.
 */
export function causeIn(log: string): string | undefined {
  const lines = mask(withoutColors(log), 'message')
    .split(/[\r\n]/)
    .filter((line) => line.trim() !== '');
  const records = lines.map(parseRecord);
  const texts = lines.filter((line, place) => records[place] === undefined && !STACK.test(line));
  return (
    texts.findLast((line) => SERIOUS.test(line))?.trim() ??
    records
      .flatMap((record) => (record && isError(record) ? [formatRecord(record)] : []))
      .findLast((text) => text !== '') ??
    (texts
      .slice(-LINES_MAX)
      .map((line) => line.trim())
      .join(' | ') ||
      undefined)
  );
}

type LogRecord = Readonly<Record<string, unknown>>;

function parseRecord(line: string): LogRecord | undefined {
  return line.startsWith('{') ? orUndefined(() => JSON.parse(line) as LogRecord) : undefined;
}

/** Whether the line is a JSON record with which a program gives up. */
export function isFatalRecord(line: string): boolean {
  return levelOf(parseRecord(line) ?? {}) > ERROR_LEVEL;
}

function isError(record: LogRecord): boolean {
  return levelOf(record) >= ERROR_LEVEL;
}

function levelOf({ severity, levelname = severity, level = levelname }: LogRecord): number {
  if (typeof level === 'number') return level;
  if (/fatal|panic|critical/i.test(String(level))) return ERROR_LEVEL + 10;
  return /error/i.test(String(level)) ? ERROR_LEVEL : 0;
}

/** Formats a JSON record of pino, zap or structlog as `msg: err.message`. */
function formatRecord({ event, msg = event, message = msg, err, error = err }: LogRecord): string {
  const because = typeof error === 'object' && error !== null ? (error as { message?: unknown }).message : error;
  const parts = [message, because].filter((part): part is string => typeof part === 'string' && part !== '');
  const [first = '', second = ''] = parts;
  // Both loggers use the error's message as `msg` if they are given no other.
  return withoutColors(first.includes(second) ? first : `${first}: ${second}`);
}
