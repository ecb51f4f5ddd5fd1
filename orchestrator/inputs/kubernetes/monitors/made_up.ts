/** Stands in for a cluster: the pods that a chart would have, and which of them a process or a container is. Pure. */

import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import type { KubernetesChart } from '../../../../api/kubernetes.ts';
import { type KubernetesObject, type Named, ofKind, templateOf } from '../../../model/kubernetes.ts';
import { entryOf } from '../entry.ts';
import type { Rendered } from '../render.ts';
import { workloadsOf } from '../workloads.ts';
import type { Discoverable } from './targets.ts';

/** Returns the chart's Services, and one pod for each object that makes pods. */
export function madeUpCluster({ objects, namespace }: Rendered): Discoverable {
  const placed = objects.map((object) => inNamespace(object, object.metadata.namespace || namespace));
  return {
    services: ofKind<Service>(placed, 'Service'),
    pods: placed.filter(templateOf).map((object) => madeUpPod(object, 0)),
  };
}

export function inNamespace<T extends KubernetesObject>(object: T, namespace: string): T {
  return { ...object, metadata: { ...object.metadata, namespace } };
}

/** The name has the form that Kubernetes gives it, since rules select by patterns such as `api-[a-z0-9]+-[a-z0-9]+`. */
function madeUpPod(owner: KubernetesObject, replica: number): Named<Pod> {
  const { metadata, spec } = templateOf(owner)!;
  const { name: workload, namespace } = owner.metadata;
  const random = String(replica).padStart(5, 'x');
  const endings: Record<string, string> = { Pod: '', StatefulSet: `-${replica}`, Deployment: `-6b7d9c8f5d-${random}` };
  const name = workload + (endings[owner.kind] ?? `-${random}`);
  const ordinal = { 'statefulset.kubernetes.io/pod-name': name, 'apps.kubernetes.io/pod-index': String(replica) };
  const labels = { ...metadata?.labels, ...(owner.kind === 'StatefulSet' && ordinal) };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, name, namespace, labels, generateName: workload },
    spec: { ...spec, nodeName: 'localhost' },
    status: { phase: 'Running', podIP: `192.0.2.${replica + 1}`, conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

/**
 * Returns a pod for each member that is one of the chart's workloads.
 * @param members the service of Compose or the group of each
 * @param nodes those among the names that take load. If one of them is left over, it is the tested workload.
 */
export function podsOfMembers(
  rendered: Rendered,
  chart: KubernetesChart,
  members: readonly string[],
  nodes: readonly string[],
): (Named<Pod> | undefined)[] {
  const tested = entryOf(rendered, chart)?.tested ?? [];
  const workloads = workloadsOf(rendered.objects)
    .map(({ object }) => object)
    .sort((a, b) => Number(tested.includes(b.metadata.name)) - Number(tested.includes(a.metadata.name)));
  const owners = new Map(members.map((name) => [name, workloadCalled(name, workloads)]));
  const leftOver = nodes.find((name) => owners.get(name) === undefined);
  const [main] = workloads;
  if (leftOver !== undefined && ![...owners.values()].includes(main)) owners.set(leftOver, main);
  return members.map((name, position) => {
    const owner = owners.get(name);
    const replica = members.slice(0, position).filter((other) => owners.get(other) === owner).length;
    return owner && madeUpPod(inNamespace(owner, owner.metadata.namespace || rendered.namespace), replica);
  });
}

function workloadCalled(member: string, workloads: readonly KubernetesObject[]): KubernetesObject | undefined {
  const name = member.toLowerCase().replaceAll('_', '-');
  const labelled = (key: string) => (each: KubernetesObject) => templateOf(each)?.metadata?.labels?.[key] === name;
  const signs = [
    ({ metadata }: KubernetesObject) => metadata.name === name,
    ({ metadata }: KubernetesObject) => metadata.name.endsWith(`-${name}`),
    ...['app.kubernetes.io/component', 'app.kubernetes.io/name', 'app'].map(labelled),
    (each: KubernetesObject) => templateOf(each)?.spec.containers[0]?.name === name,
  ];
  return signs.map((sign) => workloads.find(sign)).find(Boolean);
}
