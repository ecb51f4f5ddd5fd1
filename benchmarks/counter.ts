/** `gameday bench counter`: compares with the crdts crate, JetStream's own counters and reference values. */

import type { Bench } from '../orchestrator/model/benchmark.ts';
import { obtain } from '../tools/obtain.ts';
import { HTTP_METRICS, measureHttp } from './counter/http.ts';
import { MEMORY_METRICS, measureMemory } from './counter/memory.ts';
import { MESSAGE_METRICS, measureMessages } from './counter/messages.ts';
import type { CounterPlan } from './counter/plan.ts';
import { measureRecovery, RECOVERY_METRICS } from './counter/recovery.ts';
import { Programs } from './kv/programs.ts';
import { createPlan, measureParts, type Part } from './plan.ts';
import { type Target, verdictsOf } from './targets.ts';

const TARGETS: readonly Target[] = [
  { metric: 'local_increments_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'merges_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'convergence_p99_seconds', of: 'value', is: 'below', bound: 0.005 },
  { metric: 'http_increments_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'durable_increments_per_second', of: 'ratio', is: 'at least', bound: 10 },
  { metric: 'durable_increments_one_by_one_per_second', of: 'ratio', is: 'at least', bound: 0.95 },
  { metric: 'catch_up_seconds', of: 'value', is: 'below', bound: 5 },
];

const PARTS: readonly Part<CounterPlan>[] = [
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
    const tools = await obtain(['k6', 'nats-server'], { signal: context.signal });
    const k6 = tools.get('k6')!;
    const nats = tools.get('nats-server')!;
    const shared = await createPlan(context, 'counter', { pairs: 3, seconds: 4 });
    const programs = new Programs(context, shared.registry, k6.path);
    const plan = { ...shared, programs, tools: { 'nats-server': nats.path } };
    const { metrics, notes } = await measureParts(PARTS, plan, plan.wants);
    const conditions =
      `nats-server ${nats.version}, one server with sync_interval always: an operation is durable ` +
      `once it is synced to disk, on both sides; k6 ${k6.version}; everything on this machine, figures are medians of ${plan.pairs}`;
    return { bench: 'counter', metrics, notes: [...verdictsOf(metrics, TARGETS), conditions, ...notes] };
  },
};
