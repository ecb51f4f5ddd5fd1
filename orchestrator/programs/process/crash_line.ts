/** Finds the line of a log in which a program reports its own crash. A dump of stacks or memory may follow it. */
import { withoutColors } from '../../../basics/printable.ts';
import { causeIn } from './log_cause.ts';

/** The reports of Go, Rust, C, zap, Redis, PostgreSQL and the JVM's own crash. */
const CRASH =
  /^(?:panic|fatal error): |\bPANIC\b|"level":"d?panic"|\bpanicked at\b|[Aa]ssert(?:ion)?\b.{0,200}\bfailed|AssertionError|' is not true|crashed by signal|[Ss]egmentation fault|^#\s+SIG[A-Z]+ \(/;
/** The first line of an exception of Node, Python or the JVM. */
const EXCEPTION = /^(?:Exception in thread |(?:Uncaught )?[\w.$]*(?:Error|Exception)(?: \[\w+\])?: )/;
/** The JVM prints the exceptions that another one wraps after it. The last is the root. */
const WRAPPED = 'Caused by: ';
const IN_TRACE = /^(?:at |\.\.\. \d|Caused by: |Suppressed: )/;
/** A program that logs exceptions and goes on has many of them, so only one near the end counts. */
const LAST_LINES = 40;

/** The number of lines at the end of a log that hold the report of a crash. */
export const CRASH_LINES = 2000;

/** Returns the last report of a panic, a failed assertion or a fatal signal. */
export function crashLineIn(log: string): string | undefined {
  const lines = linesOf(log);
  let place = lines.findLastIndex((line) => CRASH.test(line));
  // Go lists the panics that were raised while it handled the first, and those say less.
  while (lines[place]?.startsWith('panic: ') && lines[place - 1]?.startsWith('panic: ')) place -= 1;
  return lines[place];
}

/** Returns the line that most likely says why a process has ended. */
export function causeOfEnd(source: { logTail(lines: number): string }): string | undefined {
  const log = source.logTail(CRASH_LINES);
  return crashLineIn(log) ?? exceptionLineIn(log) ?? causeIn(log.split('\n').slice(-LAST_LINES).join('\n'));
}

function exceptionLineIn(log: string): string | undefined {
  const lines = linesOf(log).slice(-LAST_LINES);
  const place = lines.findLastIndex((line) => EXCEPTION.test(line));
  if (place < 0) return undefined;
  let root = '';
  for (const line of lines.slice(place + 1)) {
    if (!IN_TRACE.test(line)) break;
    if (line.startsWith(WRAPPED)) root = line.slice(WRAPPED.length);
  }
  return lines[place]!.includes(root) ? lines[place] : `${lines[place]}, caused by ${root}`;
}

function linesOf(log: string): string[] {
  return withoutColors(log)
    .split(/[\r\n]+/)
    .map((line) => line.trim());
}
