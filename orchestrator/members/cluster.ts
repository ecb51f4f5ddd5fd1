/** Makes a cluster of the members that a backend provides. */

import type { ClusterPlan, NodePlace } from '../../api/system.ts';
import { systemClock } from '../context/clock.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { Bridge } from './bridge/bridge.ts';
import { untilWritable } from './bridge/first_write.ts';
import { hasClusterSetUp } from './cluster_set_up.ts';
import type { Member } from './member.ts';
import { MemberChange } from './membership.ts';
import { ClusterNode, type Surroundings } from './node.ts';
import { unreported, waitUntilReady } from './readiness.ts';
import { startGroups } from './start_groups.ts';
import { storedSecret } from './stored_secret.ts';
import type { Cluster, ClusterOptions, ReadyOptions } from './types.ts';
import { ClusterWatch } from './watch/cluster_watch.ts';

export interface Assembled<M extends Member> extends Pick<Cluster, 'bridge' | 'watch'> {
  readonly nodes: readonly ClusterNode<M>[];
  readonly all: readonly ClusterNode<M>[];
}

/** @param members by position: those of the manifest's groups as `membersOf` lists them, and then all others */
export function assemble<M extends Member>(
  members: readonly M[],
  options: Omit<Surroundings, 'all' | 'replaceStopped'> & { readonly signal?: AbortSignal },
): Assembled<M> {
  const all: ClusterNode<M>[] = [];
  const replaceStopped = (node: ClusterNode, signal: AbortSignal) => new MemberChange(node, signal).replaceStopped();
  const around = { ...options, all, replaceStopped };
  for (const [index, member] of members.entries()) all.push(new ClusterNode(member, index, around, options.signal));
  const watch = new ClusterWatch(all, Object.keys(options.manifest.roles ?? {}), systemClock);
  return { all, watch, nodes: all.filter(({ service }) => service === undefined), bridge: options.bridge };
}

/**
 * Resolves when the nodes and servers are ready, and a client is served.
 * @param advice added to the error message if they are not ready in time
 */
export async function untilServing(
  { nodes, all, bridge }: Assembled<Member>,
  options: ClusterOptions,
  advice?: string,
): Promise<void> {
  const guarded = bridge?.guard(options) ?? options;
  await waitUntilReady(remainingNodes(nodes), guarded, advice);
  await untilWritable(bridge, remainingNodes(nodes), options);
  // The servers may now be replicating what the nodes created on them.
  const servers = remainingNodes(all).filter(({ service, isAuxiliary }) => service !== undefined && !isAuxiliary);
  await waitUntilReady(servers, unreported(guarded), advice);
  for (const node of all) node.noteServing();
  if (options.followsLogs) await Promise.all(all.map(({ member }) => member.log?.follow?.()));
}

/** What a backend adds to members that run already. */
export interface Connecting {
  /** Called once the ends of the members are listened to. */
  begin?(): Promise<unknown> | undefined;
  /** Undoes what the backend has done. It is also called if the cluster never serves. */
  stop(): Promise<unknown> | undefined;
  /** Added to the error message if members are not ready in time. */
  readonly advice?: string;
  /** What the manifest's functions are to see in place of the defaults. */
  readonly plan?: Partial<ClusterPlan>;
}

/** Starts the bridge to members that run already, and resolves when they serve. Those with a shell get `setUpCluster`. */
export async function connectCluster<M extends Member>(
  members: readonly M[],
  options: ClusterOptions,
  backend: Connecting,
): Promise<Assembled<M> & Cluster> {
  let bridge: Bridge | undefined;
  const stop = async () => {
    await bridge?.stop();
    await backend.stop();
  };
  try {
    const places = members.flatMap(({ address }) => address?.place ?? []);
    const plan = { ...planOf(places, options), ...backend.plan };
    bridge = await Bridge.start(options, plan);
    const cluster = assemble(members, { ...options, bridge, faultToken: plan.faultToken });
    await backend.begin?.();
    if (members[0]!.openShell !== undefined && hasClusterSetUp(options.manifest))
      await startGroups(cluster.all, plan, bridge?.guard(options) ?? options);
    await untilServing(cluster, options, backend.advice);
    return { ...cluster, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Returns the cluster as the manifest's functions see it. @param places those of the nodes, then those of the servers */
export function planOf(places: readonly NodePlace[], options: Omit<ClusterOptions, keyof ReadyOptions>): ClusterPlan {
  const { dataDirectory, faultToken, tools = {}, count, hostNodes, otlpEndpoint, traceRatio } = options;
  return {
    parameters: options.parameters,
    programFolders: options.programFolders,
    nodes: places.slice(0, count),
    hostNodes,
    backing: places.length > count ? places.slice(count) : undefined,
    sharedDirectory: dataDirectory,
    secret: storedSecret(dataDirectory),
    tools,
    faultToken,
    otlpEndpoint: options.isUntraced ? undefined : otlpEndpoint,
    traceRatio,
  };
}
