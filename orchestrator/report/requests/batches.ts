/**
 * Reads a script's requests from the histograms that k6 pushed. Each sample is read once. A query for a rate would visit every
 * series at every step, and a script with ids in its URLs has a series for each request.
 */

import type { RunRecord } from '../../model/record.ts';
import { IS_SERVED, type Tags } from '../../model/traffic.ts';
import type { Span } from '../../model/verdict.ts';
import type { NativeHistogram, PromApi } from '../../programs/prometheus/api.ts';
import { keyOf } from '../../programs/prometheus/pieces.ts';
import { RequestTally } from './tally.ts';

export type SampleQueries = Pick<PromApi, 'queryRange' | 'samples'>;

/** k6's metric that times the requests of each protocol. For a WebSocket that is its handshake. */
export const TIMED_BY = { http: 'http_req_duration', grpc: 'grpc_req_duration', ws: 'ws_connecting' } as const;
export type Protocol = keyof typeof TIMED_BY;
export const PROTOCOLS = Object.keys(TIMED_BY) as Protocol[];

/** Requests with the same tags that ended within a span. */
export interface Batch extends Span {
  readonly protocol: Protocol;
  readonly tags: Tags;
  readonly tally: RequestTally;
}

const PUSH_MS = 1000;
/** Of a longer load, only the last sample of each step is read. */
const EVERY_PUSH_MS_MAX = 330_000;
/** A long step may hold one push more than the next one, which must not look like a change of the rate. */
const LONG_STEP_MS_MIN = 10_000;
const LONG_STEPS_MAX = 200;
const STEPS_IN_QUERY = 10;

/** The time between two points of the charts. */
export function stepOf({ from, to }: Span): number {
  if (to - from <= EVERY_PUSH_MS_MAX) return PUSH_MS;
  return Math.max(LONG_STEP_MS_MIN, Math.ceil((to - from) / LONG_STEPS_MAX / PUSH_MS) * PUSH_MS);
}

/** Yields all requests of a run, those of setup() and teardown() included. */
export async function* readBatches(api: SampleQueries, record: RunRecord, load: Span): AsyncGenerator<Batch> {
  const stepMs = stepOf(load);
  const restarts = record.load?.segmentEnds?.filter((end) => end < load.to) ?? [];
  const edges = [record.startedAt, load.from, ...restarts, load.to];
  for (const protocol of PROTOCOLS) {
    const latest = new Map<string, { at: number; histogram: NativeHistogram }>();
    for (const piece of pieces(edges, stepMs)) {
      for (const { labels: tags, histograms } of await read(api, protocol, piece, stepMs)) {
        // Each k6 process counts from 0, also in a series that the one before it has used.
        const key = `${tags.segment ?? restarts.filter((end) => end <= piece.from).length} ${keyOf(tags)}`;
        for (const [at, histogram] of histograms) {
          const last = latest.get(key);
          const before = Number(last?.histogram.count) <= Number(histogram.count) ? last : undefined;
          const tally = RequestTally.between(before?.histogram, histogram, !IS_SERVED[protocol](tags));
          latest.set(key, { at, histogram });
          if (tally.count === 0) continue;
          const from = stepMs > PUSH_MS ? Math.max(piece.from, at - stepMs) : pushStart(before?.at, at, tally.count);
          yield { protocol, tags, tally, from, to: at };
        }
      }
    }
  }
}

/** Estimates when the first request of a push ended. A sample has the time of the last one. */
function pushStart(before: number | undefined, at: number, count: number): number {
  if (before !== undefined && at - before < 1.5 * PUSH_MS) return before;
  return at - (PUSH_MS * (count - 1)) / count;
}

/** Cuts the time between the edges into pieces of whole steps, and a shorter one before each edge. */
function* pieces(edges: readonly number[], stepMs: number): Generator<Span> {
  let from = edges[0]!;
  for (const edge of edges) {
    while (from < edge) {
      const steps = Math.min(STEPS_IN_QUERY, Math.floor((edge - from) / stepMs));
      const to = steps === 0 ? edge : from + steps * stepMs;
      yield { from, to };
      from = to;
    }
  }
}

function read(api: SampleQueries, protocol: Protocol, { from, to }: Span, stepMs: number) {
  const metric = `k6_${TIMED_BY[protocol]}_seconds`;
  if (stepMs === PUSH_MS) return api.samples(metric, to, to - from);
  const rangeMs = Math.ceil(Math.min(stepMs, to - from));
  return api.queryRange(`last_over_time(${metric}[${rangeMs}ms])`, { fromMs: from + rangeMs, toMs: to, stepMs });
}
