/** Which scenarios the simulator can run. */
import { listText } from '../../kit/list_text.ts';
import { plannedOperations } from '../../loadtests/profiles.ts';
import { CLUSTER_MODELS } from '../../simulator/cluster_models.ts';
import { processesOf } from '../hosting.ts';
import type { Scenario } from '../model/scenario.ts';
import { SIMULATED_FAULTS } from './cluster.ts';
import { sizeOf } from './load.ts';

/** Operations times processes. Each process keeps its whole archive in memory. */
const COPIES_MAX = 10_000_000;
const OPERATIONS_MAX = 500_000;

/** The reason, with what to do; undefined when it can. */
export function whyNotSimulated(scenario: Scenario): string | undefined {
  const { system, load, faults } = scenario;
  const model = CLUSTER_MODELS.get(system);
  if (model === undefined) return `it runs scenarios of ${listText([...CLUSTER_MODELS.keys()])} only`;
  if (!model.scripts.includes(load.script))
    return `it has no clients for ${load.script}, only for ${listText(model.scripts)}`;
  if (load.closed !== undefined) return 'it needs a load with `rate` and `duration`';
  for (const { name, kind, parameters } of faults) {
    if (!SIMULATED_FAULTS.includes(kind)) return `fault "${name}" is ${kind}, and it has ${listText(SIMULATED_FAULTS)}`;
    if (kind === 'misbehave' && !model.misbehaviours.includes(parameters.as!))
      return `fault "${name}" is ${parameters.as}, and it has ${listText(model.misbehaviours)}`;
  }
  const operations = plannedOperations(sizeOf(load));
  const limit = Math.min(OPERATIONS_MAX, Math.floor(COPIES_MAX / processesOf(scenario)));
  if (operations <= limit) return undefined;
  return `the load has ${operations} operations, and it holds at most ${limit} at this size: use --ci or --time-scale`;
}
