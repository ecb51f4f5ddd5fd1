/** Gathers what the judge has to know from before the load: what an idle service counts, and the types of metrics. */

import { setTimeout as delay } from 'node:timers/promises';
import type { RunRecord } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import type { PromApi } from '../programs/prometheus/api.ts';

/** This many scrapes without any other request are enough to show whether a service counts scrapes as requests. */
const IDLE_SCRAPES = 3;

/** Waits for the idle scrapes if a criterion has `stretch: auto`, and returns the fields for the record. */
export async function scrapeBeforeLoad(
  api: Pick<PromApi, 'metricTypes'>,
  { criteria, others }: Pick<Scenario, 'criteria' | 'others'>,
  intervalMs: number,
  signal: AbortSignal,
): Promise<Pick<RunRecord, 'isCounter'>> {
  if ([...criteria, others].some((criterion) => criterion?.stretch === 'auto'))
    await delay(IDLE_SCRAPES * intervalMs, undefined, { signal });
  return withTypes(api, {});
}

/** Adds the types that the targets state now. A metric with labels may have none until its first request. */
export async function withTypes(api: Pick<PromApi, 'metricTypes'>, { isCounter }: Pick<RunRecord, 'isCounter'>) {
  const stated = [...(await api.metricTypes())].flatMap(([name, [type, ...others]]) => {
    const isClear = (type === 'counter' || type === 'gauge') && others.every((other) => other === type);
    return isClear && !name.startsWith('gameday_') ? [[name, type === 'counter'] as const] : [];
  });
  return { isCounter: { ...isCounter, ...Object.fromEntries(stated) } };
}
