/** Increments by HTTP at one node, each acknowledged once it is durable. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { alone, beside, type Findings, median, medianOf } from '../bench.ts';
import { type LoadResult, loadWithK6 } from '../kv/load.ts';
import { type CounterPlan, startServer } from './plan.ts';

export const HTTP_METRICS = ['http_increments_per_second', 'http_increment_p99_seconds'];

/** AEGIS Node's published measurement of one node. */
const PUBLISHED_PER_SECOND = 5732;
const CLIENTS = 250;

export async function measureHttp(plan: CounterPlan): Promise<Findings> {
  const { context, programs, pairs, seconds } = plan;
  const results: LoadResult[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    context.onProgress(`increments by HTTP, ${pair + 1} of ${pairs}`);
    await using server = await startServer(plan);
    const keysFile = join(server.directory, 'keys.json');
    writeFileSync(keysFile, '[""]');
    const load = { operation: 'write', clients: CLIENTS, seconds, keysFile, rampSeconds: 2 } as const;
    const result = await loadWithK6('counter', server, load, programs);
    if (result.failures > 0) throw new Error(`${result.failures} increments failed: see the load script's checks`);
    results.push(result);
  }
  const rate = medianOf(results, ({ perSecond }) => perSecond);
  return {
    metrics: [
      beside('http_increments_per_second', rate, 'increments/s', 'reference, not durable', PUBLISHED_PER_SECOND),
      alone('http_increment_p99_seconds', median(results.map(({ p99Seconds }) => p99Seconds)), 'seconds'),
    ],
    notes: [`by HTTP: one node, ${CLIENTS} k6 clients on the same machine, each with one increment at a time`],
  };
}
