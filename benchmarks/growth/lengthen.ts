/** Makes a stored run longer without waiting for it: the last period of its load is repeated, in series, requests and `run.json`. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { type RunDirectory, readRecord, writeRecord } from '../../orchestrator/context/directory.ts';
import type { StageInput } from '../../orchestrator/context/options.ts';
import { RequestReader, RequestWriter } from '../../orchestrator/inputs/requests/file.ts';
import { RUN_FILES, type RunRecord } from '../../orchestrator/model/record.ts';
import type { Batch } from '../../orchestrator/model/requests/batch.ts';
import type { MatrixSeries } from '../../orchestrator/programs/prometheus/api.ts';
import { exponentialHistogram } from '../../orchestrator/programs/prometheus/histogram.ts';
import type { WrittenSample } from '../../orchestrator/programs/prometheus/remote_write.ts';
import { withStoredSeries } from '../../orchestrator/programs/prometheus/stored.ts';
import { backfill } from '../../orchestrator/run/prometheus/backfill.ts';
import { PERIOD_MS } from './nodes.ts';

const EVALUATION_MS = 1000;
const SERIES_AT_ONCE = 100;

/** The period before `at` is repeated so many times. What comes before it moves into the past, since Prometheus takes no future samples. */
export interface Repetition {
  readonly at: number;
  readonly times: number;
}

export async function lengthen(
  directory: RunDirectory,
  factor: number,
  programs: Pick<StageInput, 'signal' | 'registry' | 'tools'>,
): Promise<void> {
  const record = readRecord(directory);
  const { from } = record.load!;
  const { durationMs } = record.scenario.load;
  const repetition = {
    at: from + durationMs - EVALUATION_MS,
    times: Math.ceil(((factor - 1) * durationMs) / PERIOD_MS),
  };
  const stored = { binary: programs.tools.get('prometheus')!.path, runDirectory: directory.path, name: 'lengthen' };
  const end = record.phases.at(-1)!.to!;
  const all = await withStoredSeries({ ...stored, signal: programs.signal }, (api) =>
    api.samples('{__name__!=""}', end, end - record.startedAt),
  );
  rmSync(join(directory.path, RUN_FILES.tsdb), { recursive: true });
  await backfill(directory.path, programs, async (write) => {
    for (let first = 0; first < all.length; first += SERIES_AT_ONCE) {
      const some = all.slice(first, first + SERIES_AT_ONCE);
      await write(some.map((series) => ({ labels: series.labels, samples: repeated(series, repetition) })));
    }
  });
  await repeatRequests(directory.path, repetition);
  writeRecord(directory.path, begunEarlier(record, repetition));
}

export async function repeatRequests(path: string, { at, times }: Repetition): Promise<void> {
  const batches: Batch[] = [];
  await new RequestReader(path).read(({ startedAt, from, to, ...rest }) => {
    const [first, last] = [at, at - PERIOD_MS].map((edge) => (to < edge ? -times * PERIOD_MS : 0));
    for (let ms = first!; ms <= last!; ms += PERIOD_MS)
      batches.push({ ...rest, startedAt: startedAt + ms, from: from + ms, to: to + ms });
  });
  rmSync(join(path, RUN_FILES.requests));
  const writer = new RequestWriter(path);
  for (const batch of batches.sort((a, b) => a.to - b.to)) writer.add(batch);
  writer.flush({});
}

/** Counters begin again in each repetition, as after a restart. */
export function repeated({ labels, points, histograms }: MatrixSeries, { at, times }: Repetition): WrittenSample[] {
  const samples: WrittenSample[] = [
    ...points.map(([timeMs, value]) => ({ timeMs, value })),
    ...histograms.map(([timeMs, histogram]) => ({ timeMs, histogram: exponentialHistogram(histogram) })),
  ];
  const moved = (some: readonly WrittenSample[], periods: number) =>
    some.map((sample) => ({ ...sample, timeMs: sample.timeMs + periods * PERIOD_MS }));
  const before = samples.filter(({ timeMs }) => timeMs < at);
  const period = before.filter(({ timeMs }) => timeMs >= at - PERIOD_MS);
  const repetitions = Array.from({ length: times }, (_, number) => moved(period, number + 1 - times));
  const all = moved(before, -times).concat(...repetitions, samples.slice(before.length));
  return labels.__name__ === 'ALERTS' ? withEnds(all) : all;
}

/** The query API shows no stale markers, and without them an alert would seem to go on. */
function withEnds(samples: readonly WrittenSample[]): WrittenSample[] {
  return samples.flatMap((sample, place) => {
    const timeMs = sample.timeMs + EVALUATION_MS;
    return samples[place + 1]?.timeMs === timeMs ? [sample] : [sample, { timeMs, stale: 'float' as const }];
  });
}

function begunEarlier(record: RunRecord, { at, times }: Repetition): RunRecord {
  const moved = (time: number) => (time < at ? time - times * PERIOD_MS : time);
  const load = record.load!;
  return {
    ...record,
    startedAt: moved(record.startedAt),
    phases: record.phases.map((phase) => ({ ...phase, from: moved(phase.from), to: moved(phase.to!) })),
    load: { ...load, from: moved(load.from) },
  };
}
