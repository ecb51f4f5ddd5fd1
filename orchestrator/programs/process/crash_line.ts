/** Finds the line of a log in which a program reports its own crash. A dump of stacks or memory may follow it. */
import { withoutColors } from '../../../basics/printable.ts';
import { causeIn, isFatalRecord } from './log_cause.ts';

/** The reports of Go, Rust, C, zap, Redis, PostgreSQL and the JVM's own crash. */
const CRASH =
  /^(?:panic|fatal error): |\bPANIC\b|"level":"d?panic"|\bpanicked at\b|[Aa]ssert(?:ion)?\b.{0,200}\bfailed|AssertionError|' is not true|crashed by signal|[Ss]egmentation fault|^#\s+SIG[A-Z]+ \(/;
/** The first line of an exception of Node, the JVM or .NET. */
const EXCEPTION =
  /^(?:Exception in thread |(?:Uncaught |Unhandled exception\. )?[\w.$]*(?:Error|Exception)(?: \[\w+\])?: )/;
/** The exceptions that another one wraps follow it, and the last is the root. */
const WRAPPED = /^(?:Caused by:|\s+\[cause\]:|\s*--->) (.*?)(?: \{)?$/;
const TRACEBACK = 'Traceback (most recent call last):';
/** Python prints the root first, and joins the tracebacks with these lines. */
const CHAINED = /^(?:The above exception was the direct cause|During handling of the above exception)/;
/** A frame of a stack, or a field of an error. There may be thousands of them. */
const DETAIL = /^(?:\s|[\]})]+,?$|Caused by: )/;
const GO_FRAME = /^\t.*\.(?:go|s):\d+/;
/** A program that logs exceptions and goes on has many of them, so only one among the last lines counts. Details are not counted. */
const LAST_LINES = 40;
/** A dump of memory may follow the report of a crash. Go's stacks are not counted. */
const DUMP_LINES = 2000;

/** The number of lines at the end of a log that hold the report of a crash. Go prints about ten for each goroutine. */
export const CRASH_LINES = 20_000;

/** Returns the last report of a panic, a failed assertion or a fatal signal. */
export function crashLineIn(log: string): string | undefined {
  const lines = linesOf(log)
    .slice(-DUMP_LINES)
    .map((line) => line.trim());
  let place = lines.findLastIndex((line) => CRASH.test(line));
  // Go lists the panics that were raised while it handled the first, and those say less.
  while (lines[place]?.startsWith('panic: ') && lines[place - 1]?.startsWith('panic: ')) place -= 1;
  return lines[place];
}

/** Returns the line that most likely says why a process has ended. */
export function causeOfEnd(source: { logTail(lines: number): string }): string | undefined {
  const log = source.logTail(CRASH_LINES);
  const lines = linesOf(log);
  const first = lines.flatMap((line, place) => (DETAIL.test(line) ? [] : place)).at(-LAST_LINES) ?? 0;
  const last = lines.slice(first);
  return crashLineIn(log) ?? exceptionIn(last) ?? causeIn(last.filter(isPlain).join('\n'));
}

/** Whether a line may be a message. A logger may indent those, too, but not the fields of an object. */
function isPlain(line: string, place: number, { length }: readonly string[]): boolean {
  return !DETAIL.test(line) || (place >= length - LAST_LINES && !/^\s+['"]?[\w[\]()]+['"]?: |^\W*$/.test(line));
}

/** Returns the message of the last exception, with that of its root. */
function exceptionIn(lines: readonly string[]): string | undefined {
  const heads = lines.flatMap((_, place) => (isException(lines, place) ? place : []));
  const place = heads.at(-1);
  if (place === undefined) return undefined;
  const fatal = lines.slice(place + 1).findLast(isFatalRecord);
  if (fatal !== undefined) return causeIn(fatal);
  const message = lines[place]!.trim().replace(/ \{$/, '');
  const details = lines.slice(place + 1);
  const chainStart = heads.findLast((head, index) => {
    const before = heads[index - 1];
    return before === undefined || !lines.slice(before, head).some((line) => CHAINED.test(line));
  })!;
  // Node's AggregateError has no message of its own.
  const inner = message.endsWith(':') ? details.find((line) => EXCEPTION.test(line.trim())) : undefined;
  const wrapped = details.flatMap((line) => WRAPPED.exec(line)?.[1] ?? []).at(-1);
  const root = (wrapped ?? inner ?? lines[chainStart]!).trim().replace(/ \{$/, '');
  return message.includes(root) ? message : `${message.replace(/:$/, '')}, caused by ${root}`;
}

/** An exception may have any name. Python prints it after its traceback, and Node under the line that threw it. */
function isException(lines: readonly string[], place: number): boolean {
  const line = lines[place]!;
  if (DETAIL.test(line)) return false;
  if (EXCEPTION.test(line)) return true;
  let before = place - 1;
  while (before >= 0 && DETAIL.test(lines[before]!)) before -= 1;
  return lines[before]?.endsWith(TRACEBACK) || (/^\s*\^+$/.test(lines[place - 1] ?? '') && /\w/.test(line));
}

/** Returns the lines without blank ones, and without the stacks of Go. */
function linesOf(log: string): string[] {
  return withoutColors(log)
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== '' && !/^goroutine \d+ .*:$/.test(line))
    .filter(
      (line, place, all) =>
        !GO_FRAME.test(line) && !(GO_FRAME.test(all[place + 1] ?? '') && /\)$|^created by /.test(line)),
    );
}
