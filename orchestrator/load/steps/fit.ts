/**
 * Lowers the rate of a load with `of_peak_max` to what the system can serve on this machine. One step of the peak
 * search is enough for that, because a peak beyond what the written rate needs changes nothing.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { highestRate } from '../../../loadtests/profiles.ts';
import { capacityText, fittedRate } from '../../model/peak.ts';
import { QUERY_OFFSET_MS, SCRAPE_MS } from '../../model/scrape_times.ts';
import { CAPACITY_FILES } from '../../model/segment.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import type { LoadContext } from '../context.ts';
import { peakStep } from './peak.ts';
import type { StepRunner } from './runner.ts';

/** How long the alerts of an overloaded step may take to resolve. After that they count against the run. */
const RESOLVE_MS_MAX = 30_000;

/** Writes the step into the record, and the rate that follows from it into the record's scenario. Throws LOAD_FAILED. */
export async function fitToCapacity(context: LoadContext, runner: StepRunner, ofPeakMax: number): Promise<void> {
  const { journal, options } = context;
  const { scenario } = journal.record;
  const { load } = scenario;
  const highest = highestRate({ ...load, closed: undefined, durationSeconds: load.durationMs / 1000 });
  const step = await peakStep(runner, highest / ofPeakMax, CAPACITY_FILES);
  const ratePerSecond = fittedRate(load.ratePerSecond, step);
  const capacity = { step, writtenPerSecond: load.ratePerSecond };
  journal.update({ capacity, scenario: { ...scenario, load: { ...load, ratePerSecond } } });
  options.emit({ type: 'peak', text: capacityText(capacity, ratePerSecond) });
  await untilAlertsResolve(context);
}

async function untilAlertsResolve({ prometheusUrl, options: { signal } }: LoadContext): Promise<void> {
  if (prometheusUrl === undefined) return;
  const api = new PromApi(prometheusUrl);
  const deadline = performance.now() + RESOLVE_MS_MAX;
  // Rules are evaluated in the past, so they have not seen the end of the step yet.
  await delay(QUERY_OFFSET_MS, undefined, { signal });
  while (performance.now() < deadline && (await api.alerts()).length > 0) await delay(SCRAPE_MS, undefined, { signal });
}
