/** Makes a cluster of the ready containers of a copy: the nodes, and then all other containers. */

import type { ElsewhereTarget } from '../../../api/system.ts';
import { containersOf, isJob, isMeantToLast, type Layout } from '../../inputs/index.ts';
import { baseUrl, type ContainerName, mayExit, urlOf } from '../../model/index.ts';
import type { Cluster, ClusterOptions, RunContext } from '../../run/index.ts';
import { NodeClient, untilWritable, waitUntilReady } from '../../run/index.ts';
import { placeOf } from '../elsewhere/cluster.ts';
import { startBridge } from '../elsewhere/source.ts';
import { ContainerExits } from './container_exits.ts';
import { type Access, ContainerNode } from './container_node.ts';
import { serviceOfReplica } from './own_copy.ts';
import { type Needed, ProbedClient } from './readiness.ts';
import type { RunningCopy } from './running_copy.ts';

export interface ReadyCopy {
  readonly layout: Layout;
  readonly copy: RunningCopy;
  /** The published addresses of the nodes. */
  readonly targets: readonly ElsewhereTarget[];
  /** How the nodes and the proxies before them show that they are ready. */
  readonly needed: readonly Needed[];
}

export async function containerCluster(ready: ReadyCopy, given: ClusterOptions, run: RunContext): Promise<Cluster> {
  const { layout, copy, targets, needed } = ready;
  const manifest = { ...given.manifest, elsewhere: { targets } };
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
      const name = isNode ? `node ${index}` : containerName;
      const hasOwnTest = isNode && (own === undefined || own.isHealthCheck || manifest.paths?.ready !== undefined);
      const node = new ContainerNode({
        index,
        name,
        container,
        containerName,
        service: isNode ? undefined : service,
        initial,
        copy,
        access: isNode ? accessOf(index, own?.probe) : undefined,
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
    await waitUntilReady(nodes, bridge?.guard(options) ?? options);
    await untilWritable(bridge, nodes, options);
    return { nodes, all, bridge, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Names a container as a scenario does: `db`, or `worker:1` for one of several. */
function nameOf({ service, replica }: ContainerName, members: readonly ContainerName[]): string {
  return members.filter((member) => member.service === service).length === 1 ? service : `${service}:${replica}`;
}
