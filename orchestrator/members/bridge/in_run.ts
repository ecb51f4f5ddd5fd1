/**
 * Connects a run to its cluster's bridge: exports the metric of leaders, checks the scenario against the connection, and records
 * strain.
 */

import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { Metrics } from '../../../basics/metrics.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import type { Journal } from '../../context/journal.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { type ConnectionMethods, LEADER, LEADER_METRIC } from '../../model/bridge.ts';
import { GamedayError } from '../../model/error.ts';
import { remainingNodes } from '../../model/permanent_faults.ts';
import { type FaultPlan, LATENCY_OBJECTIVE } from '../../model/scenario.ts';
import { methodsAtBridge } from '../../programs/bridge_api.ts';
import type { Cluster } from '../types.ts';
import { bottleneckOf, delayOf, isOnlyFull } from './bottleneck.ts';
import type { Bridge } from './bridge.ts';
import { TRIED_AT_START, untilMethodsWork } from './first_write.ts';
import { leaderSeries } from './leaders.ts';
import { lacksOfLoad, methodsOfLoad } from './workload_needs.ts';

const ROLE_TARGETS = [LEADER, 'follower', 'followers'];

/** Exports the roles, and records the bridge's address. Does nothing without a bridge. */
export async function watchBridge({ bridge }: Cluster, metrics: Metrics, journal: Journal): Promise<void> {
  if (bridge === undefined) return;
  journal.update({ bridge: { url: bridge.url } });
  await bridge.observe(Object.keys(journal.record.scenario.objectives).some((name) => LATENCY_OBJECTIVE.test(name)));
  metrics.gauge({
    name: LEADER_METRIC,
    help: '1 if `role()` or `shards()` of the node says `leader`, 0 for any other word or no answer.',
    // The label `node` marks what was scraped from a node.
    labels: ['index', 'shard'],
    collect: (gauge) => {
      gauge.reset();
      for (const { leads, ...labels } of leaderSeries(bridge)) gauge.set(labels, Number(leads));
    },
  });
}

/**
 * Refuses a scenario that needs a method which the connections lack, or which never works. Only an open connection
 * shows its methods.
 * @throws MANIFEST_ANSWER, LOAD_FAILED
 */
export async function assertMethods(
  { bridge, nodes: all }: Cluster,
  { scenario, manifest }: LoadedScenario,
): Promise<void> {
  if (bridge === undefined) return;
  const nodes = remainingNodes(all);
  const methods = await Promise.all(nodes.map(({ index }) => fetchMethods(bridge, index)));
  const lacks = scenario.faults.flatMap((fault) => lackOf(fault, manifest, methods) ?? []);
  if (lacks.length > 0) throw new GamedayError('MANIFEST_ANSWER', lacks.join('\n'));
  const ofLoad = new Set(methods.flatMap(({ calls }) => lacksOfLoad(scenario.load, calls)));
  if (ofLoad.size > 0) throw new GamedayError('LOAD_FAILED', [...ofLoad].join('\n'));
  const { calls } = methods[0]!;
  const used = methodsOfLoad(scenario.load, calls);
  // The connection lists `append` before the methods that read what it wrote, so they are tried in that order.
  const untried = calls.filter((name) => used.includes(name) && !TRIED_AT_START.includes(name));
  if (untried.length > 0) await untilMethodsWork(bridge, nodes, untried);
}

async function fetchMethods(bridge: Bridge, index: number): Promise<ConnectionMethods> {
  try {
    return await methodsAtBridge(bridge.urlOf(index));
  } catch (error) {
    await bridge.verify();
    throw new GamedayError('CLUSTER_START', `node ${index} was ready, but now: ${messageOf(error)}`);
  }
}

/** Returns what the connections lack for the fault, in a sentence. */
export function lackOf(
  { name, kind, target, parameters }: Pick<FaultPlan, 'name' | 'kind' | 'target' | 'parameters'>,
  manifest: Pick<SystemManifest, 'operations'>,
  methods: readonly ConnectionMethods[],
): string | undefined {
  if (ROLE_TARGETS.includes(target) && !methods.some(({ role }) => role))
    return `the fault "${name}" targets ${target}, but the connection has no \`role\`: add it in the manifest's \`connect\``;
  const known = new Set([...Object.keys(manifest.operations ?? {}), ...methods.flatMap((each) => each.operations)]);
  const { as = '' } = parameters;
  if (kind !== 'operate' || known.has(as)) return undefined;
  const has = known.size === 0 ? 'the connection has no `operations`' : `the operations are ${[...known].join(', ')}`;
  return `the fault "${name}" runs "${as}", but ${has}${suggestion(as, known)}`;
}

/**
 * Records whether the bridge has held up the load or the recoveries. Call it before the final reads, which keep the bridge busy.
 * @throws what `Bridge.assertWorking` throws
 */
export async function noteStrain({ bridge }: Cluster, journal: Journal): Promise<void> {
  if (bridge === undefined) return;
  const strain = await bridge.strain();
  const { load, scenario } = journal.record;
  const { from, to = Date.now() } = load!;
  const limitsMs = Object.entries(scenario.objectives).flatMap(([name, { value }]) =>
    LATENCY_OBJECTIVE.test(name) ? [value * 1000] : [],
  );
  const window = { from, to: Date.now() };
  const bottleneck = bottleneckOf(strain, window);
  const setsPace = (scenario.load.clients !== undefined && isOnlyFull(strain, window)) || undefined;
  const delay = delayOf(strain, { from, to }, Math.min(...limitsMs));
  journal.update({ bridge: { url: bridge.url, bottleneck, setsPace, delay } });
}
