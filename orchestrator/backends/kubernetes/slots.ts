/** The members of a run before they have pods: each has a workload, and a node or server also has an address. */

import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { NodePlace } from '../../../api/system.ts';
import { entryOf } from '../../inputs/kubernetes/entry.ts';
import { type Workload, workloadsOf } from '../../inputs/kubernetes/workloads.ts';
import { containerLabel } from '../../model/containers.ts';
import { membersOf, type NamedGroup } from '../../model/groups.ts';
import { type KubernetesObject, named } from '../../model/kubernetes.ts';
import { podsOf, type Size, setOf } from './layout.ts';
import type { WithChart } from './manifest.ts';
import { MEMBER_LABEL } from './types.ts';

export interface Slot {
  readonly workload: string;
  /** The index among the pods of the workload. */
  readonly replica: number;
  readonly name: string;
  readonly label: string;
  readonly group: string;
  readonly place?: NodePlace | undefined;
}

/** The members by position. `domain` is that of the namespace's services, such as `gameday.svc.cluster.local`. */
export function slotsOf(manifest: WithChart, size: Size, domain: string): Slot[] {
  const members = membersOf(manifest, size);
  const { containers, chart } = manifest;
  if (chart === undefined)
    return podsOf(manifest, size, domain).map(({ pod: _, ...place }, position) => {
      const { name, group, index } = members[position]!;
      return { workload: setOf(manifest, group.name), replica: index, name, label: name, group: group.name, place };
    });
  const workloads = workloadsOf(chart.objects, manifest.kubernetes!.operated);
  return containers!.members.map(({ service, replica }, position) => {
    const label = containerLabel({ service, replica }, containers!.members);
    const member = members[position];
    if (member === undefined) return { workload: service, replica, name: label, label, group: service };
    const { name, group, index } = member;
    const place = {
      index,
      ...(manifest.groups && { group: group.name, id: position }),
      host: `${serviceOfMember(position)}.${domain}`,
      dataDirectory: '',
      ports: portsOf(group, workloads.find((each) => each.name === service)!, manifest),
    };
    return { workload: service, replica, name, label: manifest.groups ? name : label, group: group.name, place };
  });
}

/** A new pod of a Deployment has another name and address. These Services give each node and server a lasting one. */
export function memberServices(slots: readonly Slot[]): KubernetesObject[] {
  return slots.flatMap(({ place }, position) => {
    const numbers = new Set(Object.values(place?.ports ?? {}));
    const ports = [...numbers].map((port) => ({ name: `port-${port}`, port }));
    const spec = { selector: { [MEMBER_LABEL]: String(position) }, publishNotReadyAddresses: true, ports };
    const metadata = { name: serviceOfMember(position) };
    return place === undefined ? [] : { apiVersion: 'v1', kind: 'Service', metadata, spec };
  });
}

function serviceOfMember(position: number): string {
  return `gameday-member-${position}`;
}

/** A port of the manifest is the container's port of that name. Without `groups`, the first is the one behind the entry. */
function portsOf(group: NamedGroup, { name, template }: Workload, { chart, kubernetes, groups }: WithChart) {
  const declared = template?.spec.containers.flatMap(({ ports }) => ports ?? []) ?? [];
  const byName = (wanted: unknown) => declared.find((port) => port.name === wanted)?.containerPort;
  const entry = groups === undefined ? entryOf(chart!, kubernetes!) : undefined;
  const service = entry?.tested.includes(name) ? named<Service>(chart!.objects, 'Service', entry.service) : undefined;
  const { port, targetPort = port } = service?.spec?.ports?.find((each) => each.port === entry!.port) ?? {};
  const ofEntry = typeof targetPort === 'number' ? targetPort : targetPort && byName(targetPort);
  const main = groups === undefined ? ofEntry || declared[0]?.containerPort : undefined;
  return Object.fromEntries(
    group.ports.map((each, place) => [each.name, (place === 0 && main) || (byName(each.name) ?? each.first)]),
  );
}
