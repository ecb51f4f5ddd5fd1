/** Increments by HTTP at one node, each acknowledged once it is durable. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Findings } from '../bench.ts';
import { alone, beside, median } from '../bench.ts';
import { parseSummary } from '../kv/load.ts';
import type { CounterPlan } from './plan.ts';
import { Server } from './server.ts';

export const HTTP_METRICS = ['http_increments_per_second', 'http_increment_p99_seconds'];

/** AEGIS Node's published measurement of one node. */
const PUBLISHED_PER_SECOND = 5732;
const CLIENTS = 250;

export async function measureHttp(plan: CounterPlan): Promise<Findings> {
  const { context, programs, pairs, seconds } = plan;
  const results: ReturnType<typeof parseSummary>[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    context.onProgress(`increments by HTTP, ${pair + 1} of ${pairs}`);
    await using server = await Server.start(plan);
    const summary = join(server.directory, 'summary.json');
    const keys = join(server.directory, 'keys.json');
    writeFileSync(keys, '[""]');
    const environment = {
      API: 'counter',
      OPERATION: 'write',
      TARGETS: server.cluster.nodes[0]!.url,
      KEYS: keys,
      RUN: 'bench',
      VUS: String(CLIENTS),
      SECONDS: String(seconds),
      RAMP_SECONDS: '2',
      SUMMARY: summary,
    };
    await programs.load('bench.ts', environment, join(server.directory, 'k6.log'));
    const result = parseSummary(readFileSync(summary, 'utf8'), 1, seconds);
    if (result.failures > 0) throw new Error(`${result.failures} increments failed: see the load script's checks`);
    results.push(result);
  }
  return {
    metrics: [
      beside(
        'http_increments_per_second',
        median(results.map(({ perSecond }) => perSecond)),
        'increments/s',
        'reference, not durable',
        PUBLISHED_PER_SECOND,
      ),
      alone('http_increment_p99_seconds', median(results.map(({ p99Seconds }) => p99Seconds)), 'seconds'),
    ],
    notes: [`by HTTP: one node, ${CLIENTS} clients of k6 on the same machine, each with one increment at a time`],
  };
}
