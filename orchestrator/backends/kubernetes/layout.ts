/** The names and addresses of a system's pods. Each group is a StatefulSet with a headless Service of the same name. */
import type { NodePlace, SystemManifest } from '../../../api/system.ts';
import { type ClusterSize, groupCounts, membersOf, NODE_GROUP, sizeOfScenario } from '../../model/groups.ts';
import type { Scenario } from '../../model/scenario.ts';

export interface Size extends ClusterSize {
  readonly hostNodes?: number;
}

export interface PodPlace extends NodePlace {
  readonly pod: string;
}

export function sizeOf(scenario: Scenario): Size {
  return { ...sizeOfScenario(scenario), hostNodes: scenario.hostNodes };
}

/** The nodes at the top of a manifest have the system's name. */
export function setOf(manifest: SystemManifest, group: string): string {
  return group === NODE_GROUP ? manifest.name : group;
}

/** The replicas of each StatefulSet, by its name. */
export function setSizes(manifest: SystemManifest, size: Size): Map<string, number> {
  return new Map([...groupCounts(manifest, size)].map(([group, count]) => [setOf(manifest, group), count]));
}

/** The size as variables of the ConfigMap `gameday`. */
export function sizeVariables(manifest: SystemManifest, size: Size): Record<string, string> {
  const counts = groupCounts(manifest, size);
  const ofGroups = Object.keys(manifest.groups ?? {}).map((group) => [
    `GAMEDAY_GROUP_${group.toUpperCase().replaceAll('-', '_')}`,
    String(counts.get(group)),
  ]);
  return {
    GAMEDAY_PROCESSES: String(size.count),
    GAMEDAY_HOST_NODES: String(size.hostNodes ?? 1),
    GAMEDAY_BACKING: String(membersOf(manifest, size).length - size.count),
    ...Object.fromEntries(ofGroups),
  };
}

/** The pods of the members, by position. `domain` is that of the namespace's services, such as `gameday.svc.cluster.local`. */
export function podsOf(manifest: SystemManifest, size: Size, domain: string): PodPlace[] {
  return membersOf(manifest, size).map(({ group, index, position }) => {
    const set = setOf(manifest, group.name);
    return {
      index,
      ...(manifest.groups && { group: group.name, id: position }),
      pod: `${set}-${index}`,
      host: `${set}-${index}.${set}.${domain}`,
      dataDirectory: '/data/node',
      ports: Object.fromEntries(group.ports.map(({ name, first }) => [name, first])),
    };
  });
}
