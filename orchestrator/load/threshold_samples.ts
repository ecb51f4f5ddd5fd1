/** Keeps the samples behind a script's thresholds. k6 can judge only a whole load, and `judge: recovery` asks when they went bad. */
import { writeFile } from 'node:fs/promises';
import { readNewLines } from '../files/growing_file.ts';
import { batchOf } from '../inputs/requests/lines.ts';
import { type MetricDescription, type Sample, sampleParser } from '../inputs/requests/samples.ts';
import { isOnService, type SampledThreshold, type ThresholdSample, tagsOfMetric } from '../model/k6_thresholds.ts';
import { isAboutData, isOutsideLoad, isRequest } from '../model/requests/batch.ts';

type Written = Pick<SampledThreshold, 'metric' | 'expression'>;

type Iteration = { readonly number: string | undefined; began: number; slowestMs: number; hasFailed: boolean };
type Collected = SampledThreshold & { readonly samples: ThresholdSample[] };

/** @param known the thresholds of the script, if it was inspected. k6's output lacks those with tags or without samples. */
export async function keepThresholdSamples(samplesFile: string, file: string, known: readonly Written[] | undefined) {
  const collector = new ThresholdCollector(known);
  const sampleOf = sampleParser(undefined, (description) => collector.describe(description));
  await readNewLines(samplesFile, 0, (line) => {
    const sample = sampleOf(line);
    if (sample !== undefined) collector.add(sample);
  });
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

  describe({ metric, type, isTime, thresholds }: MetricDescription): void {
    for (const expression of this.#isKnown ? [] : thresholds) this.thresholds.push({ metric, expression, samples: [] });
    this.thresholds = this.thresholds.map((each) => (isOn(each, metric) ? { ...each, type, isTime } : each));
  }

  add(sample: Sample): void {
    const { metric, value, tags, metadata } = sample;
    const at = Math.floor(sample.at);
    const iteration = this.#iterationOf(sample, at);
    const batch = batchOf(sample);
    if (batch !== undefined && isRequest(batch)) {
      iteration.began = Math.min(iteration.began, batch.startedAt);
      iteration.slowestMs = Math.max(iteration.slowestMs, value);
      // An answer about the data may be just what shows a loss.
      iteration.hasFailed ||= batch.tally.failed > 0 && !isAboutData(batch.kind, tags);
    }
    const isOutside = isOutsideLoad(tags) || metadata.vu === '0';
    const { began, slowestMs, hasFailed } = iteration;
    for (const each of this.thresholds) {
      if (!isOn(each, metric) || isOnService(each)) continue;
      if (tagsOfMetric(each.metric).some(([name, wanted]) => tags[name] !== wanted)) continue;
      each.samples.push(
        isOutside ? [at, value] : [at, value, Math.round(began), hasFailed ? null : Math.round(slowestMs)],
      );
    }
  }

  #iterationOf({ metadata: { vu, iter: number }, tags: { scenario } }: Sample, at: number): Iteration {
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
