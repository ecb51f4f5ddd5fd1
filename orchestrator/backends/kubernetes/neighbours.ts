/** Keeps the copies that a gate compares on the same machines, which then have the same speed and the same clock. */

import { type KubernetesObject, templateOf } from '../../model/kubernetes.ts';

const NEIGHBOURS_LABEL = 'gameday/neighbours';

/** Lets the objects' pods prefer the machines of those with the same name, in any namespace. */
export function makeNeighbours(objects: readonly KubernetesObject[], name: string): void {
  const labels = { [NEIGHBOURS_LABEL]: name };
  const podAffinityTerm = {
    labelSelector: { matchLabels: labels },
    namespaceSelector: {},
    topologyKey: 'kubernetes.io/hostname',
  };
  for (const template of objects.flatMap((object) => templateOf(object) ?? [])) {
    template.metadata = { ...template.metadata, labels: { ...template.metadata?.labels, ...labels } };
    const { affinity } = template.spec;
    const own = affinity?.podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    const preferredDuringSchedulingIgnoredDuringExecution = [...own, { weight: 100, podAffinityTerm }];
    const podAffinity = { ...affinity?.podAffinity, preferredDuringSchedulingIgnoredDuringExecution };
    template.spec.affinity = { ...affinity, podAffinity };
  }
}
