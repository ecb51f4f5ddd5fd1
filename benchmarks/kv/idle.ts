/** Measures the CPU usage of a node that gets no requests. */
import { setTimeout as delay } from 'node:timers/promises';
import { beside, type Findings } from '../bench.ts';
import type { KvPlan } from './plan.ts';
import { cpuSecondsOf, usageIsKnown } from './process_usage.ts';
import { pidsOf, prefill, type Side } from './sides.ts';
import { ENTRIES } from './workloads.ts';

export const IDLE_METRICS: readonly string[] = ['idle_cpu_cores'];

/**
 * The length of the measurement, and of the wait between the last request and the measurement. The wait lets connection
 * timers, garbage collection and compilation finish.
 */
const IDLE_SECONDS = 60;

export async function measureIdle(plan: KvPlan): Promise<Findings> {
  if (!usageIsKnown) return { metrics: [], notes: ['idle_cpu_cores was not measured: it is read from /proc'] };
  const { signal, onProgress } = plan.context;
  // Both sides run at the same time, since idle clusters do not disturb each other.
  await using kv = await plan.start('kv');
  await using etcd = await plan.start('etcd');
  const sides = [kv, etcd];
  for (const side of sides) await prefill(side, ENTRIES, signal);
  onProgress(`${IDLE_SECONDS} s without requests, then the same time again for the measurement`);
  await delay(IDLE_SECONDS * 1000, undefined, { signal });
  const before = sides.map(cpuOfNodes);
  const begin = performance.now();
  await delay(IDLE_SECONDS * 1000, undefined, { signal });
  const seconds = (performance.now() - begin) / 1000;
  const cores = sides.map((side, at) =>
    cpuOfNodes(side).map((cpu, node) => Math.max(0, cpu - before[at]![node]!) / seconds),
  );
  const metric = beside('idle_cpu_cores', Math.max(...cores[0]!), 'cores', 'etcd', Math.max(...cores[1]!));
  return { metrics: [metric], notes: [noteOf(cores[0]!, cores[1]!, seconds)] };
}

function cpuOfNodes(side: Side): number[] {
  return pidsOf(side).map((pid) => cpuSecondsOf([pid]));
}

function noteOf(kv: readonly number[], etcd: readonly number[], seconds: number): string {
  const each = (cores: readonly number[]) => cores.map((value) => value.toFixed(4)).join(', ');
  return (
    `idle_cpu_cores: the busiest node over ${seconds.toFixed(0)} s with ${ENTRIES} entries and no request; ` +
    `each: kv ${each(kv)}; etcd ${each(etcd)}`
  );
}
