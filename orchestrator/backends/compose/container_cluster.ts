/** Makes a cluster of the ready containers of a copy: the nodes, the backing servers, and then all other containers. */

import type { ElsewhereTarget, SystemManifest } from '../../../api/system.ts';
import type { RunContext } from '../../context/run_context.ts';
import { labelledTargets } from '../../inputs/compose/labels.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { containersOf, isJob, isMeantToLast } from '../../inputs/compose/members.ts';
import { untilWritable } from '../../members/bridge/first_write.ts';
import { NodeClient } from '../../members/node_client.ts';
import { waitUntilReady } from '../../members/readiness.ts';
import type { Cluster, ClusterNode, ClusterOptions } from '../../members/types.ts';
import type { ContainerName } from '../../model/containers.ts';
import { mayExit } from '../../model/exits.ts';
import { manifestOfServers } from '../../model/groups.ts';
import { baseUrl, urlOf } from '../../model/node_address.ts';
import { placeOf } from '../elsewhere/cluster.ts';
import { startBridge } from '../elsewhere/source.ts';
import { ContainerExits } from './container_exits.ts';
import { type Access, ContainerNode } from './container_node.ts';
import { serviceOfReplica } from './own_copy.ts';
import { expectationsOf, type Needed, ProbedClient, untilContainersReady } from './readiness.ts';
import type { ContainerState, RunningCopy } from './running_copy.ts';

export interface ReadyCopy {
  readonly layout: Layout;
  readonly copy: RunningCopy;
  /** The published addresses of the nodes. */
  readonly targets: readonly ElsewhereTarget[];
  /** Those of the backing servers. */
  readonly backing?: readonly ElsewhereTarget[];
  /** How the nodes and the proxies before them show that they are ready. */
  readonly needed: readonly Needed[];
}

/** Waits for a project with labels. Its manifest says when a node is ready, and what is loaded and scraped. */
export async function labelledCluster(
  layout: Layout,
  copy: RunningCopy,
  options: ClusterOptions,
  run: RunContext,
): Promise<Cluster> {
  const needed = [...layout.nodes, ...layout.labelled!.backing].map(
    ({ service }): Needed => ({ service, probe: async () => true, isHealthCheck: false }),
  );
  await untilContainersReady(copy, needed, options, expectationsOf(layout, run.options.loaded));
  return containerCluster({ layout, copy, ...labelledTargets(layout), needed: [] }, options, run);
}

export async function containerCluster(ready: ReadyCopy, given: ClusterOptions, run: RunContext): Promise<Cluster> {
  const { layout, copy, targets, backing = [], needed } = ready;
  const manifest = { ...given.manifest, elsewhere: { targets, backing } };
  const options = { ...given, manifest };
  const places = targets.map((target, index) => placeOf(target, index, manifest));
  const nodeUrls = targets.map((target) => baseUrl(urlOf(target)));
  const bridge = await startBridge(options, places);
  const accessOf = (index: number, probe: Needed['probe'] | undefined): Access => {
    const url = nodeUrls[index]!;
    const bridgeUrl = bridge?.urlOf(index);
    const client = probe ? new ProbedClient(manifest, url, probe) : new NodeClient(manifest, url, bridgeUrl);
    return { url, bridgeUrl, place: places[index]!, client, roles: Object.keys(manifest.roles ?? {}), nodeUrls };
  };
  const servers = backing.map((target, index): Access => {
    const ofServers = manifestOfServers(manifest);
    const url = baseUrl(urlOf(target));
    return {
      url,
      place: placeOf(target, index, ofServers),
      client: new NodeClient(ofServers, url),
      roles: [],
      nodeUrls,
    };
  });
  const exits = new ContainerExits(options.onUnexpectedExit);
  const stop = async () => void (await Promise.all([exits.flush(), bridge?.stop()]));
  try {
    const states = await copy.states();
    const { members } = containersOf(layout);
    const all = members.map((container, index) => {
      const { service } = container;
      const initial = states.find((state) => state.service === serviceOfReplica(container))!;
      const own = needed.find((each) => each.service === initial.service);
      const isNode = index < targets.length;
      const containerName = nameOf(container, members);
      const server = servers[index - targets.length];
      const group = server === undefined ? service : manifest.backing!.name;
      const name = isNode ? `node ${index}` : server === undefined ? containerName : `${group} ${server.place.index}`;
      const access = isNode ? accessOf(index, own?.probe) : server;
      const hasOwnTest =
        access !== undefined && (own === undefined || own.isHealthCheck || manifest.paths?.ready !== undefined);
      const node = new ContainerNode({
        index,
        name,
        container,
        containerName,
        log: copy.logFile(initial.service),
        service: isNode ? undefined : group,
        initial,
        setConnected: (isConnected) =>
          copy.setConnected(initial.service, isConnected, layout.labelled && 'gameday.partition'),
        runHooks: (kind) => copy.runHooks(initial.service, kind),
        stopTimeout: stopTimeoutOf(initial, manifest),
        access,
        needsHealth: initial.health === 'healthy' && initial.healthCheck !== undefined && !hasOwnTest,
        // A service that shows nothing of its purpose is taken for a job if it ends before the load, and else for a worker.
        isJobNow: () => isJob(service, layout) || (!isMeantToLast(service, layout) && run.journal.record.load === null),
        mayExit: mayExit({ index, name }, run.options.loaded.scenario, given.manifest),
        signal: options.signal,
      });
      copy.events.listen(initial.id, (event) => exits.hear(node, event));
      return node;
    });
    // Docker is asked again now that the events are heard, so that no end falls between the two.
    for (const { id, status, exitCode } of await copy.states())
      if (status !== 'running')
        exits.hear(all.find(({ container }) => container.id === id)!, { action: 'die', exitCode });
    for (const { name, container, hasDoneItsJob } of all)
      if (hasDoneItsJob && !isJob(container.service, layout))
        run.options.emit({
          type: 'backend',
          label: 'compose',
          text: `${name} has ended with code 0, and counts as a job`,
        });
    const nodes = all.slice(0, targets.length);
    await waitUntilReady(all.slice(0, nodes.length + servers.length), bridge?.guard(options) ?? options);
    await untilWritable(bridge, nodes, options);
    return { nodes, all, bridge, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** A container has the time that `docker compose stop` gives it, unless the manifest sets one. */
function stopTimeoutOf({ stopGraceMs }: ContainerState, manifest: SystemManifest): ClusterNode['stopTimeout'] {
  if (manifest.stopWithinSeconds !== undefined) return undefined;
  return { ms: stopGraceMs, setting: '`stop_grace_period` in the Compose file' };
}

/** Names a container as a scenario does: `db`, or `worker:1` for one of several. */
function nameOf({ service, replica }: ContainerName, members: readonly ContainerName[]): string {
  return members.filter((member) => member.service === service).length === 1 ? service : `${service}:${replica}`;
}
