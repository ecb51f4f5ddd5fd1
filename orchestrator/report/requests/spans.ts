/** Says when the requests of a load failed or were slow. */
import type { RunRecord, Span } from '../../model/index.ts';
import { runEnd } from '../input.ts';
import { readBatches, type SampleQueries } from './batches.ts';
import { Steps } from './steps.ts';

/** Sorted and disjoint spans in which such requests ended, to the second; in a load of over five minutes, to the step. */
export interface RequestSpans {
  readonly failing: readonly Span[];
  readonly slow: readonly Span[];
}

/** Reads HTTP, gRPC and WebSocket requests from the run's Prometheus, and rejects with its error. */
export async function readRequestSpans(api: SampleQueries, record: RunRecord): Promise<RequestSpans> {
  if (record.load === null) return { failing: [], slow: [] };
  const load = { from: record.load.from, to: record.load.to ?? runEnd(record) };
  const steps = new Steps(load);
  for await (const batch of readBatches(api, record, load)) steps.add(batch);
  return { failing: steps.failing(), slow: steps.slow() };
}
