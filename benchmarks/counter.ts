/** `gameday bench counter`: compares with the crdts crate, JetStream's own counters and reference values. */

import { join } from 'node:path';
import type { Bench } from '../orchestrator/model/benchmark.ts';
import { ProcessRegistry } from '../orchestrator/programs/process/registry.ts';
import { systems } from '../services/index.ts';
import { obtain } from '../tools/obtain.ts';
import type { Findings } from './bench.ts';
import { HTTP_METRICS, measureHttp } from './counter/http.ts';
import { MEMORY_METRICS, measureMemory } from './counter/memory.ts';
import { MESSAGE_METRICS, measureMessages } from './counter/messages.ts';
import type { CounterPlan } from './counter/plan.ts';
import { measureRecovery, RECOVERY_METRICS } from './counter/recovery.ts';
import { TARGETS } from './counter/targets.ts';
import { Programs } from './kv/programs.ts';
import { verdictsOf } from './targets.ts';

const PAIRS = 3;
const SECONDS = 4;

const PARTS: readonly (readonly [readonly string[], (plan: CounterPlan) => Promise<Findings>])[] = [
  [MEMORY_METRICS, measureMemory],
  [MESSAGE_METRICS, measureMessages],
  [HTTP_METRICS, measureHttp],
  [RECOVERY_METRICS, measureRecovery],
];

export const counter: Bench = {
  name: 'counter',
  summary: "compare with the crdts crate, JetStream's own counters and reference values",
  selectable: PARTS.flatMap(([names]) => names),
  async run(context) {
    const { root, directory, runId, signal, settings } = context;
    const tools = await obtain(['k6', 'nats-server'], { signal });
    const k6 = tools.get('k6')!;
    const nats = tools.get('nats-server')!;
    const registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId, runDirectory: directory });
    const plan: CounterPlan = {
      context,
      registry,
      tools: { 'nats-server': nats.path },
      manifest: (await systems.counter!()).default,
      programs: new Programs({ k6: k6.path, root, registry, signal }),
      pairs: settings.pairs ?? PAIRS,
      seconds: settings.seconds ?? SECONDS,
      wants: (metric) => settings.only?.includes(metric) ?? true,
    };
    const findings: Findings[] = [];
    for (const [names, measure] of PARTS) if (names.some(plan.wants)) findings.push(await measure(plan));
    const metrics = findings.flatMap((each) => each.metrics).filter(({ name }) => plan.wants(name));
    const conditions =
      `nats-server ${nats.version}, one server with sync_interval always: an operation is durable ` +
      `once it is synced to disk, on both sides; k6 ${k6.version}; everything on this machine, figures are medians of ${plan.pairs}`;
    return {
      bench: 'counter',
      metrics,
      notes: [...verdictsOf(metrics, TARGETS), conditions, ...findings.flatMap(({ notes }) => notes)],
    };
  },
};
