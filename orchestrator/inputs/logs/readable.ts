/** Shortens a log line to what a person reads of it: its level, its message and its fields. */

import { orUndefined } from '../../../basics/or_undefined.ts';
import { printableLine, withoutColors } from '../../../basics/printable.ts';

/** The fields of a JSON line that say when and where it was written. */
const ORIGIN = new Set(['time', 'timestamp', '@timestamp', 'ts', 't', 'node', 'system', 'pid', 'hostname', 'caller']);
/** A request with all its headers must leave room for the fields after it. */
const OBJECT_LENGTH_MAX = 100;
/** The levels of pino and bunyan, divided by ten. */
const LEVELS = ['', 'trace', 'debug', 'info', 'warn', 'error', 'fatal'];

/** A beginning that has only ids and a date, and ends with a time of day. The run's clock takes its place. */
const LEADING_TIME =
  /^(?:time=|ts=)?(?:[\d\W]|(?<=\d):[A-Z] |(?<=\d)T|\b(?:Jan|Feb|Mar|Apr|May|Ju[nl]|Aug|Sep|Oct|Nov|Dec)\b){0,40}?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| UTC| ?[+-]\d\d:?\d\d)?["\]]?\s+/;

/** A date and time among the first fields, as in `INFO 2027-01-05 12:00:00 …` or `[2027-01-05 12:00:00,123: INFO/Worker-1] …`. */
const EARLY_TIME = /^(\W?(?:[A-Za-z]{1,8}\W{1,3})?)\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:[.,]\d+)?Z?:? +/;

/** Formats a JSON line as `error the state differs  peer=2`, and removes the time from the start of any other line. */
export function readableLine(line: string): string {
  const fields = line.startsWith('{') ? orUndefined(() => JSON.parse(line) as Record<string, unknown>) : undefined;
  if (fields === undefined) return line.replace(LEADING_TIME, '').replace(EARLY_TIME, '$1');
  const { level, msg, message, ...others } = fields;
  const head = [typeof level === 'number' ? (LEVELS[level / 10] ?? level) : level, msg, message];
  const rest = Object.entries(others)
    .filter(([name]) => !ORIGIN.has(name))
    .sort(([a], [b]) => Number(b.startsWith('err')) - Number(a.startsWith('err')))
    .map(([name, value]) => `${name}=${fieldText(value)}`);
  const words = head.filter((part) => part !== undefined).map(fieldText);
  return printableLine(withoutColors(`${words.join(' ')}  ${rest.join(' ')}`.trim()));
}

/** An error is shown by its message. */
function fieldText(value: unknown): string {
  const shown = (value as { readonly message?: unknown } | null)?.message ?? value;
  if (typeof shown === 'string') return shown;
  const text = JSON.stringify(shown);
  return text.length > OBJECT_LENGTH_MAX ? `${text.slice(0, text.lastIndexOf(',"', OBJECT_LENGTH_MAX) + 1)}…` : text;
}
