/** Which scenarios the simulator can run. */

import { getHeapStatistics } from 'node:v8';
import { freeBytes } from '../../basics/free_bytes.ts';
import { listText } from '../../basics/list_text.ts';
import { plannedOperations } from '../../loadtests/profiles.ts';
import { lastHealMs } from '../../orchestrator/inputs/scenario/fault_times.ts';
import type { LoadedScenario } from '../../orchestrator/inputs/scenario/load.ts';
import { GamedayError } from '../../orchestrator/model/error.ts';
import { formatValue } from '../../orchestrator/model/format.ts';
import { processesOf } from '../../orchestrator/model/hosting.ts';
import { processesIn } from '../../orchestrator/model/process_share.ts';
import type { FaultPlan, Scenario } from '../../orchestrator/model/scenario.ts';
import { meansSame, quorumOf, quorumSize } from '../../orchestrator/model/targets.ts';
import { MACHINES_MAX } from '../cluster/machines.ts';
import type { ClusterModel } from '../cluster/types.ts';
import { sizeOf } from './load.ts';
import { networkOf } from './network.ts';

const NODES_MAX = { exact: 1000, scaled: 10_000 };
/** Three quarters of Node's heap, which has 4 GiB unless it is given more. */
const MEMORY_BYTES_MAX = Math.max(3, Math.floor((0.75 * getHeapStatistics().heap_size_limit) / 2 ** 30)) * 2 ** 30;
/** The memory of a run apart from its model: a fixed amount, and the record of each operation. */
const BASE_BYTES = 2e8;
const OPERATION_BYTES = 600;
/** Prometheus needs room for its next segment and for the judge's copy. */
const FREE_BYTES_MIN = 64 * 2 ** 20;

/** Loads the model of the scenario's system. Resolves with undefined if its manifest has none. */
export async function loadModel({ manifest }: LoadedScenario): Promise<ClusterModel | undefined> {
  return (await manifest.model?.()) as ClusterModel | undefined;
}

/** Returns the reason why the simulator cannot run the scenario, with advice, or undefined if it can. */
export async function whyNotSimulated(loaded: LoadedScenario): Promise<string | undefined> {
  const { scenario } = loaded;
  const { system, load, faults } = scenario;
  const { mode } = scenario.simulator!;
  const model = await loadModel(loaded);
  if (model === undefined) return `the manifest of ${system} has no \`model\``;
  if (!model.scripts.includes(load.script))
    return `it has no clients for ${load.script}, only for ${listText(model.scripts)}`;
  if (load.closed !== undefined) return 'it needs a load with `rate` and `duration`';
  for (const fault of faults) {
    const { name, kind, parameters } = fault;
    if (fault.calmMs !== undefined) return `fault "${name}" has \`calm\`, and simulated faults run at fixed times`;
    if (fault.when !== undefined) return `fault "${name}" has \`when\`, and simulated nodes have no logs or roles`;
    if (kind === 'message_duplication' && mode === 'scaled') return `fault "${name}" needs --mode exact`;
    if (kind !== 'misbehave') continue;
    if (!model.misbehaviours.includes(parameters.as!))
      return `fault "${name}" is ${parameters.as}, but the model supports only ${listText(model.misbehaviours)}`;
    const refusal = model.refusal(mode, parameters.as!, byzantineShare(scenario, fault));
    if (refusal !== undefined) return `fault "${name}": ${refusal}`;
  }
  const profile = networkOf(loaded);
  return typeof profile === 'string' ? profile : whyTooLarge(scenario, model);
}

/** The largest share of nodes that misbehave while this fault is in force. Faults on one target share their nodes. */
function byzantineShare(scenario: Scenario, fault: FaultPlan): number {
  const processes = processesOf(scenario);
  const shares = new Map<string, number>();
  for (const other of scenario.faults) {
    const { kind, name, target, parameters } = other;
    if (kind !== 'misbehave' || other.atMs >= lastHealMs(fault) || fault.atMs >= lastHealMs(other)) continue;
    const key = target === 'any' || quorumOf(other) ? name : target;
    const struck = sizeOfTarget(other, scenario);
    shares.set(key, Math.max(shares.get(key) ?? 0, (parameters.share ?? 1) * (struck / processes)));
  }
  return [...shares.values()].reduce((sum, share) => sum + share, 0);
}

function sizeOfTarget(fault: FaultPlan, scenario: Scenario): number {
  const { target, after } = fault;
  const processes = processesOf(scenario);
  if (meansSame(fault)) return sizeOfTarget(scenario.faults.find(({ name }) => name === after!.fault)!, scenario);
  const quorum = quorumOf(fault);
  if (quorum !== undefined) return quorumSize(quorum, processes);
  return target === 'all' ? processes : (processesIn(target, processes)?.length ?? 1);
}

function whyTooLarge(scenario: Scenario, model: ClusterModel): string | undefined {
  const { nodes, load } = scenario;
  const { mode } = scenario.simulator!;
  const processes = processesOf(scenario);
  const operations = plannedOperations(sizeOf(load));
  const size = { mode, nodes, processes, operations, ratePerSecond: load.ratePerSecond };
  const bytes = BASE_BYTES + operations * OPERATION_BYTES + model.memoryBytes(size);
  const count = (value: number) => value.toLocaleString('en');
  const memory = `about ${formatValue(bytes, 'bytes', 1)}`;
  if (nodes > NODES_MAX[mode])
    return `${count(nodes)} nodes would need ${memory}: the ${mode} mode supports 1 to ${count(NODES_MAX[mode])}`;
  if (processes > MACHINES_MAX)
    return `${count(processes)} processes would need ${memory}: the simulator supports 1 to ${count(MACHINES_MAX)}; raise --host-nodes`;
  if (bytes <= MEMORY_BYTES_MAX) return undefined;
  return `${count(operations)} operations on ${count(processes)} processes would need ${memory}, but the limit is ${formatValue(MEMORY_BYTES_MAX, 'bytes')}: lower the rate, use --sample, or give Node more memory with NODE_OPTIONS=--max-old-space-size=MB`;
}

/** @throws GamedayError before the samples fill the disk */
export async function refuseFullDisk(path: string, free = freeBytes): Promise<void> {
  const bytes = await free(path);
  if (bytes < FREE_BYTES_MIN)
    throw new GamedayError(
      'RUN_DISK_FULL',
      `only ${formatValue(bytes, 'bytes')} are left for the samples at ${path}: free some space, set GAMEDAY_DIRECTORY to another disk, or simulate less with --sample`,
    );
}
