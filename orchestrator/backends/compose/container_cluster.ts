/** Makes a cluster of the ready containers of a copy: the nodes, the backing servers, and then all other containers. */

import { join } from 'node:path';
import type { ElsewhereTarget, SystemManifest } from '../../../api/system.ts';
import type { RunContext } from '../../context/run_context.ts';
import { labelledTargets } from '../../inputs/compose/labels.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { containersOf, isJob, isMeantToLast } from '../../inputs/compose/members.ts';
import { identitiesOf } from '../../members/addresses.ts';
import { connectCluster } from '../../members/cluster.ts';
import type { Supervisor } from '../../members/member.ts';
import type { Cluster, ClusterOptions } from '../../members/types.ts';
import { containerLabel } from '../../model/containers.ts';
import { mayExit } from '../../model/exits.ts';
import { execInContainer } from './container_exec.ts';
import { ContainerExits } from './container_exits.ts';
import { ContainerNode } from './container_node.ts';
import { ImageUpgrades } from './images.ts';
import { serviceOfReplica } from './own_copy.ts';
import { expectationsOf, mustRun, type Needed, servesAt, untilContainersReady } from './readiness.ts';
import type { ContainerState, RunningCopy } from './running_copy.ts';
import { fillVolumes } from './small_volumes.ts';
import { usageReader } from './usage.ts';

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
  const needed = [...layout.nodes, ...layout.servers].map(mustRun);
  await untilContainersReady(copy, needed, options, expectationsOf(layout, run.options.loaded));
  return containerCluster({ layout, copy, ...labelledTargets(layout), needed: [] }, options, run);
}

export async function containerCluster(ready: ReadyCopy, options: ClusterOptions, run: RunContext): Promise<Cluster> {
  const { layout, copy } = ready;
  const members = await containersAsMembers(ready, options, run);
  const exits = new ContainerExits();
  const begin = async () => {
    for (const member of members)
      copy.events.listen(serviceOfReplica(member.container), (event) => exits.hear(member, event));
    // Docker is asked again now that the events are heard, so that no end falls between the two.
    for (const { id, status, exitCode } of await copy.states())
      if (status !== 'running') exits.hear(members.find((each) => each.id === id)!, { action: 'die', exitCode });
    for (const { name, container, hasDoneItsJob } of members) {
      const text = `${name} exited with code 0, so it is treated as a one-off job`;
      if (hasDoneItsJob && !isJob(container.service, layout))
        run.options.emit({ type: 'backend', label: 'compose', text });
    }
  };
  return connectCluster(members, options, { begin, stop: () => exits.flush() });
}

async function containersAsMembers(ready: ReadyCopy, options: ClusterOptions, run: RunContext) {
  const { manifest, signal } = options;
  const { layout, copy, needed } = ready;
  const { scenario } = run.options.loaded;
  const identities = identitiesOf(manifest, ready);
  const states = await copy.states();
  const { members } = containersOf(layout);
  const readUsage = usageReader();
  return members.map((container, index) => {
    const { service } = container;
    const initial = states.find((state) => state.service === serviceOfReplica(container))!;
    const own = needed.find((each) => each.service === initial.service);
    const label = containerLabel(container, members);
    const { name = label, group = service, address } = identities[index] ?? {};
    const probe = address && own?.probe;
    const { paths, connect } = manifest.groups?.[group] ?? manifest;
    const hasOwnTest = address && (layout.labelled || own?.isHealthCheck || (paths?.ready ?? connect) !== undefined);
    const id = () => copy.containerOf(initial.service).id;
    const logOf = (fault: string) => join(options.logDirectory, `exec.${fault}.${initial.service}.log`);
    return new ContainerNode({
      name,
      label: manifest.groups && !layout.labelled ? name : label,
      group,
      address,
      container,
      log: copy.logOf(initial.service),
      inspected: () => copy.containerOf(initial.service),
      usage: () => readUsage(id()),
      exec: (words, fault) => execInContainer(copy.project.name, id(), words, logOf(fault)),
      fillVolumes: (path) => fillVolumes(copy.project.name, id(), path),
      upgrades: new ImageUpgrades(copy, container, options),
      runHooks: (kind) => copy.runHooks(initial.service, kind),
      stopTimeout: stopTimeoutOf(initial, manifest),
      probe,
      serves: probe && paths?.probe ? servesAt(address.url + paths.probe) : undefined,
      hasOwnTest: hasOwnTest === true,
      needsHealth: initial.health === 'healthy' && initial.healthCheck !== undefined && !hasOwnTest,
      // A service that shows nothing of its purpose is taken for a job if it ends before the load, and else for a worker.
      isJobNow: () => isJob(service, layout) || (!isMeantToLast(service, layout) && run.journal.record.load === null),
      mayStayDown: (code) =>
        !address && (code === 0 || !scenario.examinesMembers) && mayExit({ index, name }, scenario, manifest),
      signal,
    });
  });
}

/** A container has the time that `docker compose stop` gives it, unless the manifest sets one. */
function stopTimeoutOf({ stopGraceMs }: ContainerState, manifest: SystemManifest): Supervisor['stopTimeout'] {
  if (manifest.stopWithinSeconds !== undefined) return undefined;
  return { ms: stopGraceMs, setting: '`stop_grace_period` in the Compose file' };
}
