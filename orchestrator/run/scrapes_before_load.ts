/** Gathers what `stretch: auto` has to know from before the load: what an idle service counts, and the types of metrics. */

import { setTimeout as delay } from 'node:timers/promises';
import type { RunRecord } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import type { PromApi } from '../programs/prometheus/api.ts';

/** So many scrapes without any other request show whether a service counts them. */
const IDLE_SCRAPES = 3;

/** The endings by which the judge takes a metric without a known type for a counter. */
const COUNTER_NAME = /_(total|count|sum|bucket)$/;

/** Waits for the idle scrapes if a criterion has `stretch: auto`, and returns the fields for the record. */
export async function scrapeBeforeLoad(
  api: Pick<PromApi, 'metricTypes'>,
  { criteria, others }: Pick<Scenario, 'criteria' | 'others'>,
  intervalMs: number,
  signal: AbortSignal,
): Promise<Pick<RunRecord, 'isCounter'>> {
  if (![...criteria, others].some((criterion) => criterion?.stretch === 'auto')) return {};
  await delay(IDLE_SCRAPES * intervalMs, undefined, { signal });
  const surprising = [...(await api.metricTypes())].filter(([name, types]) =>
    types.every((type) => type === (COUNTER_NAME.test(name) ? 'gauge' : 'counter')),
  );
  return { isCounter: Object.fromEntries(surprising.map(([name]) => [name, !COUNTER_NAME.test(name)])) };
}
