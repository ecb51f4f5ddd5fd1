/** Completes a manifest's `groups`, and derives from them the fields that describe all its nodes. */

import type { Connection, Group, NodeGroup, NodePlace, System, SystemManifest } from '../../../api/system.ts';
import { byName } from '../../../basics/by_name.ts';
import { NODE_GROUP } from '../../model/groups.ts';
import { connectTo, wrapNodeFunctions } from './functions.ts';
import { COUNT_MAX, completePorts, completeRange } from './sizes.ts';

/** @param top the manifest as it would be without `groups` */
export function withGroups(top: SystemManifest, system: System): SystemManifest {
  const groups = completeGroups(top, system);
  const loaded = Object.values(groups).filter(({ takesLoad }) => takesLoad);
  // `--nodes` and a search change the size of the last group only.
  const total = (which: keyof NodeGroup['nodes']) =>
    loaded.slice(0, -1).reduce((sum, { nodes }) => sum + nodes.default, loaded.at(-1)!.nodes[which]);
  const { ports, paths, metrics } = loaded[0]!;
  const groupOf = ({ group }: NodePlace) => groups[group!] ?? loaded[0]!;
  return {
    ...top,
    groups,
    nodes: top.hosting
      ? top.nodes
      : { default: total('default'), min: total('min'), max: Math.min(COUNT_MAX, total('max')) },
    ports,
    ...(loaded[0]!.start && { start: (node, plan) => groupOf(node).start!(node, plan) }),
    ...(loaded.some(({ connect }) => connect) && {
      connect: (node, plan) => connectTo(system, node, plan) as Promise<Connection>,
    }),
    ...(paths && { paths }),
    ...(metrics && { metrics: { ...metrics, ...top.metrics } }),
  };
}

/** Returns the names of the groups that take load, apart from the nodes of a `start` at the top. */
export function loadedGroups({ groups = {}, start }: System): string[] {
  const all = Object.entries(groups);
  const chosen = all.filter(([, { takesLoad, connect }]) => takesLoad ?? connect !== undefined);
  const undecided = all.filter(([, { takesLoad }]) => takesLoad === undefined);
  return (chosen.length > 0 || start !== undefined ? chosen : undecided.slice(-1)).map(([name]) => name);
}

function completeGroups(top: SystemManifest, system: System): Record<string, NodeGroup> {
  const { nodes, ports, start, setUp, sidecars, connect, membership, paths, metrics } = top;
  const loaded = loadedGroups(system);
  const groups = byName<NodeGroup>();
  let portsBefore = start === undefined ? 0 : ports.length;
  for (const [name, group] of Object.entries<Group>(system.groups!)) {
    const takesLoad = loaded.includes(name);
    const inherited = takesLoad ? top : undefined;
    const range = completeRange(group.nodes);
    groups[name] = {
      connect: inherited?.connect,
      paths: group.paths ?? inherited?.paths,
      metrics: group.metrics ?? inherited?.metrics,
      links: group.links,
      setUpCluster: group.setUpCluster as NodeGroup['setUpCluster'],
      membership: (group.membership as NodeGroup['membership']) ?? inherited?.membership,
      ...wrapNodeFunctions(system, group, `groups.${name}.`),
      takesLoad,
      // A scenario cannot change how many addresses there are.
      nodes: system.elsewhere ? { ...range, min: range.default, max: range.default } : range,
      ports: completePorts(group.ports, portsBefore),
    };
    portsBefore += group.ports.length;
  }
  if (start !== undefined)
    groups[NODE_GROUP] = { takesLoad: true, nodes, ports, start, setUp, sidecars, connect, membership, paths, metrics };
  return groups;
}
