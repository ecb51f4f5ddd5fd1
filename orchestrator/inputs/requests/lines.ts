/** Translates the lines that k6 writes, in a history or in its JSON output, into batches of one. */
import { type Batch, hasFailed, type Kind, PROTOCOLS, TIMED_BY } from '../../model/requests/batch.ts';
import { RequestTally } from '../../model/requests/tally.ts';
import type { Tags } from '../../model/traffic.ts';
import { parseTimedLine } from '../history/timings.ts';
import { type Sample, sampleParser } from './samples.ts';

/** k6's metrics that count, and those that time. A request is counted by its duration. */
const COUNTERS: Readonly<Record<string, Kind>> = {
  operations: 'operation',
  attempts: 'attempt',
  iterations: 'iteration',
  dropped_iterations: 'dropped',
  checks: 'check',
  vus: 'users',
  gameday_waiting: 'waiting',
};
const TIMERS: Readonly<Record<string, Kind>> = {
  ...Object.fromEntries(PROTOCOLS.map((protocol) => [TIMED_BY[protocol], protocol])),
  operation_duration: 'operation',
  iteration_duration: 'iteration',
};
export const METRICS = Object.keys({ ...COUNTERS, ...TIMERS }).join('|');
const sampleOf = sampleParser(METRICS);

/** Returns the kind of a metric. It has none if a script has given a counter of its own the name of one of the library. */
export function kindOf(metric: string, { outcome }: Tags): Kind | undefined {
  return /^(operations|attempts)$/.test(metric) && !outcome ? undefined : (COUNTERS[metric] ?? TIMERS[metric]);
}

export function batchOfHistory(line: string): Batch | undefined {
  const timing = parseTimedLine(line);
  if (timing === undefined) return undefined;
  const { kind: operation, start, ms, outcome, shard } = timing;
  return timed('operation', { operation, outcome, shard }, Math.round(start + ms!), ms!, 1);
}

export function batchOfSample(line: string): Batch | undefined {
  const sample = sampleOf(line);
  return sample && batchOf(sample);
}

export function batchOf({ metric, at, value, tags }: Sample): Batch | undefined {
  const kind = kindOf(metric, tags);
  if (kind === undefined) return undefined;
  const to = Math.floor(at);
  if (metric in TIMERS) return timed(kind, tags, to, value, Number(kind in TIMED_BY));
  const count = kind === 'check' ? 1 : value;
  // The library counts 0 of each outcome, so that its series exist.
  if (count === 0 && kind !== 'users') return undefined;
  const isFailed = kind === 'check' ? value === 0 : hasFailed(kind, tags);
  return { kind, tags, startedAt: to, from: to, to, tally: new RequestTally(count, isFailed ? count : 0) };
}

function timed(kind: Kind, tags: Tags, to: number, ms: number, count: number): Batch {
  const tally = new RequestTally(count, hasFailed(kind, tags) ? count : 0, ms / 1000).addDuration(ms / 1000);
  return { kind, tags, startedAt: to - ms, from: to, to, tally };
}
