/** Keeps the samples behind a script's thresholds. k6 can judge only a whole load, and `judge: recovery` asks when they went bad. */
import { writeFile } from 'node:fs/promises';
import { readNewLines } from '../files/growing_file.ts';
import { parsed } from '../inputs/history/timings.ts';
import { batchOfSample } from '../inputs/requests/lines.ts';
import { isOnService, type SampledThreshold, type ThresholdSample, tagsOfMetric } from '../model/k6_thresholds.ts';
import { isOutsideLoad, isRequest } from '../model/requests/batch.ts';
import type { Tags } from '../model/traffic.ts';

type Written = Pick<SampledThreshold, 'metric' | 'expression'>;

/** A line of k6's JSON output. That of a `Metric` comes before its first `Point`. */
interface Line {
  readonly type: 'Metric' | 'Point';
  readonly metric: string;
  readonly data: {
    readonly type: string;
    readonly contains: string;
    readonly thresholds?: readonly (string | { readonly threshold: string })[] | null;
    readonly time: string;
    readonly value: number;
    readonly tags?: Tags | null;
    readonly metadata?: { readonly vu?: string; readonly iter?: string };
  };
}

type Iteration = { readonly number: string | undefined; began: number; slowestMs: number; hasFailed: boolean };
type Collected = SampledThreshold & { readonly samples: ThresholdSample[] };

/** @param known the thresholds of the script, if it was inspected. k6's output lacks those with tags or without samples. */
export async function keepThresholdSamples(samplesFile: string, file: string, known: readonly Written[] | undefined) {
  const collector = new ThresholdCollector(known);
  await readNewLines(samplesFile, 0, (line) => collector.add(line));
  await writeFile(file, JSON.stringify(collector.thresholds));
}

class ThresholdCollector {
  thresholds: Collected[];
  readonly #isKnown: boolean;
  readonly #iterations = new Map<string, Iteration>();

  constructor(known: readonly Written[] | undefined) {
    this.#isKnown = known !== undefined;
    this.thresholds = (known ?? []).map((each) => ({ ...each, samples: [] }));
  }

  add(line: string): void {
    const { type, metric, data } = parsed<Line>(line);
    if (data === undefined || metric === undefined) return;
    if (type === 'Metric') this.#describe(metric, data);
    else this.#addSample(metric, data, line);
  }

  #describe(metric: string, { type, contains, thresholds }: Line['data']): void {
    for (const each of this.#isKnown ? [] : (thresholds ?? []))
      this.thresholds.push({ metric, expression: typeof each === 'string' ? each : each.threshold, samples: [] });
    this.thresholds = this.thresholds.map((each) =>
      isOn(each, metric) ? { ...each, type, isTime: contains === 'time' } : each,
    );
  }

  #addSample(metric: string, { time, value, tags: given, metadata }: Line['data'], line: string): void {
    const tags = given ?? {};
    const at = Date.parse(time);
    const iteration = this.#iterationOf(metadata, tags, at);
    const batch = batchOfSample(line);
    if (batch !== undefined && isRequest(batch)) {
      iteration.began = Math.min(iteration.began, batch.startedAt);
      iteration.slowestMs = Math.max(iteration.slowestMs, value);
      // A 404, 409, 410 or 422 is an answer about the data, and may be just what shows a loss.
      iteration.hasFailed ||= batch.tally.failed > 0 && !/^4(04|09|10|22)$/.test(tags.status ?? '');
    }
    const isOutside = isOutsideLoad(tags) || metadata?.vu === '0';
    const { began, slowestMs, hasFailed } = iteration;
    for (const each of this.thresholds) {
      if (!isOn(each, metric) || isOnService(each)) continue;
      if (tagsOfMetric(each.metric).some(([name, wanted]) => tags[name] !== wanted)) continue;
      each.samples.push(
        isOutside ? [at, value] : [at, value, Math.round(began), hasFailed ? null : Math.round(slowestMs)],
      );
    }
  }

  #iterationOf({ vu, iter: number }: Line['data']['metadata'] = {}, { scenario }: Tags, at: number): Iteration {
    const user = `${vu} ${scenario}`;
    const known = this.#iterations.get(user);
    if (number !== undefined && known?.number === number) return known;
    const iteration = { number, began: at, slowestMs: 0, hasFailed: false };
    this.#iterations.set(user, iteration);
    return iteration;
  }
}

function isOn(threshold: Written, metric: string): boolean {
  return threshold.metric === metric || threshold.metric.startsWith(`${metric}{`);
}
