/** `gameday bench graph`: compare with plain GUN and Yjs; recovery from a partition. */

import type { Bench } from '../orchestrator/model/benchmark.ts';
import { BURST_METRICS, measureBurst } from './graph/burst.ts';
import { MEMORY_METRICS, measureMemory } from './graph/memory.ts';
import { measurePartition, PARTITION_METRICS } from './graph/partition.ts';
import { measureSync, SYNC_METRICS } from './graph/sync.ts';
import { createPlan, measureParts, type Part, type Plan } from './plan.ts';
import { type Target, verdictsOf } from './targets.ts';

const TARGETS: readonly Target[] = [
  { metric: 'sync_p99_seconds_beside_stored', of: 'ratio', is: 'below', bound: 1 },
  { metric: 'sync_p99_seconds', of: 'value', is: 'below', bound: 0.05 },
  { metric: 'burst_seconds', of: 'value', is: 'below', bound: 10 },
  { metric: 'partition_healed_seconds', of: 'value', is: 'below', bound: 5 },
  { metric: 'heap_growth_ratio', of: 'value', is: 'below', bound: 1.1 },
];

const PARTS: readonly Part<Plan>[] = [
  [SYNC_METRICS, measureSync],
  [BURST_METRICS, measureBurst],
  [PARTITION_METRICS, measurePartition],
  [MEMORY_METRICS, measureMemory],
];

export const graph: Bench = {
  name: 'graph',
  summary: 'compare with plain GUN and Yjs; recovery from a partition',
  selectable: PARTS.flatMap(([names]) => names),
  async run(context) {
    const plan = await createPlan(context, 'graph', { pairs: 3, seconds: 8 });
    const { metrics, notes } = await measureParts(PARTS, plan, plan.wants);
    const conditions = 'everything runs on this machine, including the clients';
    return { bench: 'graph', metrics, notes: [...verdictsOf(metrics, TARGETS), conditions, ...notes] };
  },
};
