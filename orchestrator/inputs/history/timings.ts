/** Streams the start, latency and outcome of each operation from `history/*.ndjson`, in constant memory. */
import { createReadStream } from 'node:fs';
import { basename } from 'node:path';
import { parseJson } from '../../../basics/or_undefined.ts';
import type { Operation } from '../../../checkers/index.ts';
import { historyFiles } from './files.ts';

export interface Timing {
  readonly kind: 'write' | 'read';
  /** Epoch milliseconds. */
  readonly start: number;
  /** The latency, retries included. Null for an unanswered write in a history without `timed` lines. */
  readonly ms: number | null;
  /** `unknown`: a write that failed, and may still take effect. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** The client, and the node that it asked last. Absent in older histories. */
  readonly process?: number | undefined;
  readonly node?: number | undefined;
  /** The shard of its key, if the manifest has `shardOf`. */
  readonly shard?: string | undefined;
  /** What was asked and answered. Absent if the history has no such line, as for a definite failure. */
  readonly operation?: Operation;
}

/** A request that failed, whether or not a retry succeeded. */
export interface FailedAttempt {
  readonly end: number;
  readonly node: number;
  /** The kind of failure, such as `timeout` or `refused`. */
  readonly outcome: string;
  /** What the driver said, for a load that goes through the manifest's `connect`. */
  readonly error?: string | undefined;
}

/**
 * `all`: the history has a `timed` line for each operation of the load. `answered`: it has only the checkers' lines, as
 * those of older versions do. They lack refused operations and unanswered reads, and include verification requests.
 */
export type Coverage = 'all' | 'answered';

/** The first `timed` line is in the first piece of a file: only setup() writes before it. */
const PIECE_BYTES = 1 << 20;

/** Formats a `timed` line as `loadtests/lib/history.ts` writes it. */
export function timedLine(kind: Timing['kind'], start: number, seconds: number, outcome: Timing['outcome']): string {
  return JSON.stringify({ timed: kind, start: Math.round(start), ms: Math.round(seconds * 1e6) / 1000, outcome });
}

export function isTimedLine(line: string): boolean {
  return line.startsWith('{"timed":');
}

/**
 * Calls `take` for each operation, in the order in which they ended. Damaged lines are skipped: the checkers name them.
 * @returns null if the run has no history, or no operation in it
 */
export function readTimings(
  runDirectory: string,
  take: (timing: Timing) => void,
  takeAttempt?: (attempt: FailedAttempt) => void,
): Promise<Coverage | null> {
  return readLoadLines(runDirectory, (line, coverage) => {
    const timing = coverage === 'all' ? parseTimedLine(line) : parseOperationLine(line);
    if (timing !== undefined) take(timing);
    const attempt = takeAttempt && parseAttemptLine(line);
    if (attempt !== undefined) takeAttempt!(attempt);
  });
}

/** Like `readTimings`, but slower: each timing has its `operation`, which its client wrote just before it. */
export function readTimedOperations(runDirectory: string, take: (timing: Timing) => void): Promise<Coverage | null> {
  const lastOfClient = new Map<number | undefined, Timing>();
  return readLoadLines(runDirectory, (line, coverage) => {
    const timing = parseTimedLine(line);
    if (timing === undefined) {
      const recorded = parseOperationLine(line);
      if (recorded !== undefined && coverage === 'all') lastOfClient.set(recorded.process, recorded);
      else if (recorded !== undefined) take(recorded);
      return;
    }
    const last = lastOfClient.get(timing.process);
    lastOfClient.delete(timing.process);
    const isSame = last?.outcome === timing.outcome;
    take(isSame ? { ...timing, operation: last.operation } : timing);
  });
}

export async function readLoadLines(
  runDirectory: string,
  take: (line: string, coverage: Coverage | null) => void,
): Promise<Coverage | null> {
  let coverage: Coverage | null = null;
  for (const file of await historyFiles(runDirectory)) {
    // The final reads are no part of the load.
    if (!/^\d+\.ndjson$/.test(basename(file))) continue;
    let rest = '';
    for await (const piece of createReadStream(file, { encoding: 'utf8', highWaterMark: PIECE_BYTES })) {
      const lines = (rest + piece).split('\n');
      rest = lines.pop()!;
      coverage ??= detectCoverage(lines);
      for (const line of lines) take(line, coverage);
    }
  }
  return coverage;
}

function detectCoverage(lines: readonly string[]): Coverage | null {
  if (lines.some(isTimedLine)) return 'all';
  return lines.some((line) => parseOperationLine(line) !== undefined) ? 'answered' : null;
}

export function parseTimedLine(line: string): Timing | undefined {
  if (!isTimedLine(line)) return undefined;
  const { timed, start, ms, outcome, process, node, shard } = parsed<Timing & { timed: Timing['kind'] }>(line);
  if (typeof start !== 'number' || !Number.isFinite(ms) || outcome === undefined) return undefined;
  return { kind: timed === 'read' ? 'read' : 'write', start, ms: ms!, outcome, process, node, shard };
}

export function parseAttemptLine(line: string): FailedAttempt | undefined {
  if (!line.startsWith('{"timed":"attempt"')) return undefined;
  const { end, node, outcome, error } = parsed<FailedAttempt>(line);
  if (typeof end !== 'number' || typeof node !== 'number' || !outcome) return undefined;
  return { end, node, outcome, error: typeof error === 'string' ? error : undefined };
}

function parseOperationLine(line: string): Timing | undefined {
  if (!line.includes('"operation":')) return undefined;
  const recorded = parsed<Operation>(line);
  const { process, operation, start, end } = recorded;
  // Process 0 is setup().
  if (typeof start !== 'number' || !process) return undefined;
  const kind = operation === 'read' || operation === 'take' ? 'read' : 'write';
  const known = { kind, start, process, operation: recorded as Operation } as const;
  if (end == null || !Number.isFinite(end - start)) return { ...known, ms: null, outcome: 'unknown' };
  // A recorded end is a millisecond later than the measured one.
  return { ...known, ms: Math.max(0, end - start - 1), outcome: 'ok' };
}

export function parsed<T>(line: string): Partial<T> {
  return parseJson<Partial<T>>(line) ?? {};
}
