/** `gameday bench graph`: compare with plain GUN and Yjs; recovery from a partition. */

import { join } from 'node:path';
import type { Bench } from '../orchestrator/model/benchmark.ts';
import { ProcessRegistry } from '../orchestrator/programs/process/registry.ts';
import { systems } from '../services/index.ts';
import type { Findings } from './bench.ts';
import { BURST_METRICS, measureBurst } from './graph/burst.ts';
import { MEMORY_METRICS, measureMemory } from './graph/memory.ts';
import { measurePartition, PARTITION_METRICS } from './graph/partition.ts';
import type { GraphPlan } from './graph/plan.ts';
import { measureSync, SYNC_METRICS } from './graph/sync.ts';
import { TARGETS } from './graph/targets.ts';
import { verdictsOf } from './targets.ts';

const PAIRS = 3;
const SECONDS = 8;

const PARTS: readonly (readonly [readonly string[], (plan: GraphPlan) => Promise<Findings>])[] = [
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
    const { directory, runId, settings } = context;
    const plan: GraphPlan = {
      context,
      registry: new ProcessRegistry({ file: join(directory, 'processes.json'), runId, runDirectory: directory }),
      manifest: (await systems.graph!()).default,
      pairs: settings.pairs ?? PAIRS,
      seconds: settings.seconds ?? SECONDS,
    };
    const wants = (metric: string) => settings.only?.includes(metric) ?? true;
    const findings: Findings[] = [];
    for (const [names, measure] of PARTS) if (names.some(wants)) findings.push(await measure(plan));
    const metrics = findings.flatMap((each) => each.metrics).filter(({ name }) => wants(name));
    const conditions = 'everything on this machine, the clients, too';
    return {
      bench: 'graph',
      metrics,
      notes: [...verdictsOf(metrics, TARGETS), conditions, ...findings.flatMap(({ notes }) => notes)],
    };
  },
};
