/**
 * The groups of a cluster, and the positions of their members. Those that take load are the nodes, and come first. The others
 * are servers, and are named after their group.
 */

import type { NodeGroup, NodePlace, SystemManifest } from '../../api/system.ts';
import { byName } from '../../basics/by_name.ts';
import { processesOf } from './hosting.ts';
import type { Scenario } from './scenario.ts';
import { parseGroupTarget } from './targets.ts';

/** The group of the manifest's own `start`. */
export const NODE_GROUP = 'node';

export interface NamedGroup extends NodeGroup {
  readonly name: string;
}

/** How many members a cluster has. A group that it does not name has its default. */
export interface ClusterSize {
  /** The processes of all groups that take load. The last of these groups has as many as the others leave. */
  readonly count: number;
  readonly groups?: Readonly<Record<string, number>> | undefined;
  /** The servers of the first group that takes no load. */
  readonly backing?: number | undefined;
}

export interface Member {
  readonly group: NamedGroup;
  /** Counts the members of its group. */
  readonly index: number;
  readonly position: number;
  /** Such as `node 3` or `controller 0`. */
  readonly name: string;
}

/** Lists the groups in the order in which they start. The fields at the top of a manifest are a group, too. */
export function groupsOf(manifest: SystemManifest): NamedGroup[] {
  if (manifest.groups !== undefined) return Object.entries(manifest.groups).map(([name, own]) => ({ ...own, name }));
  const { nodes, ports, start, setUp, sidecars, connect, membership, paths, metrics } = manifest;
  const hooks = { start, setUp, sidecars, connect, membership };
  return [{ name: NODE_GROUP, takesLoad: true, nodes, ports, ...hooks, paths, metrics }];
}

/** Whether one of the manifest's `groups` takes load. If none does, the fields at its top describe all nodes. */
export function hasNamedNodes(manifest: SystemManifest): boolean {
  return groupsOf(manifest).some(({ name, takesLoad }) => takesLoad && name !== NODE_GROUP);
}

/** The names by which a scenario can target groups. */
export function groupNames(manifest: SystemManifest): string[] {
  return groupsOf(manifest)
    .map(({ name }) => name)
    .filter((name) => name !== NODE_GROUP);
}

export function sizeOfScenario(scenario: Pick<Scenario, 'nodes' | 'hostNodes' | 'groups' | 'backing'>): ClusterSize {
  return { count: processesOf(scenario), groups: scenario.groups, backing: scenario.backing };
}

/** Returns the number of nodes of a scenario that gives only the sizes of `groups`, or none. */
export function defaultNodes(manifest: SystemManifest, groups: ClusterSize['groups']): number {
  return groupsOf(manifest)
    .filter(({ takesLoad }) => takesLoad)
    .reduce((sum, { name, nodes }) => sum + (byName(groups)[name] ?? nodes.default), 0);
}

/** Returns the number of members of each group. The last group of nodes may get less than one. */
export function groupCounts(manifest: SystemManifest, { count, groups, backing }: ClusterSize): Map<string, number> {
  const all = groupsOf(manifest);
  const servers = all.find(({ takesLoad }) => !takesLoad);
  const given = (name: string) => (name === servers?.name ? backing : undefined) ?? byName(groups)[name];
  const counts = new Map(all.map(({ name, nodes }) => [name, given(name) ?? nodes.default]));
  const [last, ...others] = all.filter(({ takesLoad }) => takesLoad).reverse();
  return counts.set(last!.name, count - others.reduce((sum, { name }) => sum + counts.get(name)!, 0));
}

/** Lists the members by position. */
export function membersOf(manifest: SystemManifest, size: ClusterSize): Member[] {
  const counts = groupCounts(manifest, size);
  return groupsOf(manifest)
    .sort((a, b) => Number(b.takesLoad) - Number(a.takesLoad))
    .flatMap((group) => Array.from({ length: counts.get(group.name)! }, (_, index) => ({ group, index })))
    .map(({ group, index }, position) => {
      const name = group.takesLoad ? `node ${position}` : `${group.name} ${index}`;
      return { group, index, position, name };
    });
}

/** The name of a member's data directory and log, such as `node_3`. */
export function fileNameOf({ name }: Pick<Member, 'name'>): string {
  return name.replace(' ', '_');
}

/** Returns the manifest as the members of one group see it. Servers have none of the features that only nodes have. */
export function manifestOfGroup(manifest: SystemManifest, group: NamedGroup): SystemManifest {
  const { ports, start, setUp, sidecars, connect, membership, paths } = group;
  const { nodeFaults, operations, roles, ...common } = manifest;
  const own = { ports, start, setUp, sidecars, membership, paths: paths ?? {} };
  // With `connectFor: 'workloads'`, no group is connected to until a workload asks for it.
  return group.takesLoad ? { ...manifest, ...own } : { ...common, ...own, connect: manifest.connect && connect };
}

/** Returns the base URL of a member's first port. */
export function urlOfPlace(
  manifest: SystemManifest,
  { host, ports, group }: Pick<NodePlace, 'host' | 'ports' | 'group'>,
): string {
  const [first] = (manifest.groups?.[group!] ?? manifest).ports;
  return `http://${host}:${ports[first!.name]}`;
}

/** Returns the positions that `node:N`, `GROUP` or `GROUP:N` names. A node's is returned even if it does not exist. */
export function positionsNamed(word: string, members: readonly Member[]): number[] {
  const { group, pick } = parseGroupTarget(word);
  if (group === NODE_GROUP)
    return pick === undefined
      ? members.filter(({ group }) => group.takesLoad).map(({ position }) => position)
      : [Number(pick)];
  return members
    .filter((member) => member.group.name === group && (pick === undefined || Number(pick) === member.index))
    .map(({ position }) => position);
}
