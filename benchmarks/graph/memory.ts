/** Whether changes without end take memory without end, once the history is full. */

import { alone, byClients, type Findings } from '../bench.ts';
import { startedWith } from '../cluster.ts';
import { sumOfMetric } from '../kv/sides.ts';
import type { Plan } from '../plan.ts';
import { startSide } from './side.ts';

export const MEMORY_METRICS = ['heap_full_history_bytes', 'heap_growth_ratio'];

const ELEMENTS = 100;
/** More than the history has room for. */
const TO_FILL = 15_000;
/** With so little room V8 collects often, and what is left is what is alive. */
const HEAP_MB_MAX = 48;
const CLIENTS = 32;
const LOOKS = 20;

export async function measureMemory(plan: Plan): Promise<Findings> {
  const { context, manifest } = plan;
  await using side = await startSide(plan, startedWith(manifest, [`--max-old-space-size=${HEAP_MB_MAX}`]));
  const { writers, urls } = side;
  await writers.burst(ELEMENTS, 1);
  const ids = await idsOf(urls[0]!);
  let changes = 0;
  const change = (count: number) =>
    byClients(count, CLIENTS, () => {
      const number = changes++;
      return writers.change(ids[number % ids.length]!, number, 0);
    });
  const heapAfter = async (count: number) => {
    context.onProgress(`${count} changes of ${ELEMENTS} elements`);
    // The least of many looks is one right after a collection.
    const heaps: number[] = [];
    for (let look = 0; look < LOOKS; look++) {
      await change(count / LOOKS);
      heaps.push(await sumOfMetric([urls[0]!], 'nodejs_heap_size_used_bytes'));
    }
    return Math.min(...heaps.slice(LOOKS / 2));
  };
  await change(TO_FILL);
  const full = await heapAfter(TO_FILL);
  const later = await heapAfter(3 * TO_FILL);
  return {
    metrics: [alone('heap_full_history_bytes', full, 'bytes'), alone('heap_growth_ratio', later / full, 'times')],
    notes: [
      `memory: ${(2 * TO_FILL).toLocaleString('en')} changes of ${ELEMENTS} elements fill the history of 10,000, and what GUN remembers for seconds, in nodes whose heap may have ${HEAP_MB_MAX} MB; the ratio is that of the heap after ${(3 * TO_FILL).toLocaleString('en')} more`,
    ],
  };
}

async function idsOf(url: string): Promise<string[]> {
  const { nodes } = (await (await fetch(`${url}/nodes`)).json()) as {
    readonly nodes: readonly { readonly id: string }[];
  };
  return nodes.map(({ id }) => id);
}
