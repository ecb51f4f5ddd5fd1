import { expect, test } from '@jest/globals';
import { type PodTemplate, selects } from '../../model/kubernetes.ts';
import { makeNeighbours } from './neighbours.ts';

const OWN = { weight: 1, podAffinityTerm: { topologyKey: 'zone' } };

function podOf(gate: string): PodTemplate {
  const affinity = { podAntiAffinity: {}, podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [OWN] } };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'api' }, spec: { containers: [], affinity } };
  makeNeighbours([pod], gate);
  return pod;
}

test("a pod prefers the machines of its gate in any namespace, and keeps the chart's wishes", () => {
  const { podAffinity, podAntiAffinity } = podOf('one').spec.affinity!;
  const [own, added] = podAffinity!.preferredDuringSchedulingIgnoredDuringExecution!;
  const { labelSelector, namespaceSelector } = added!.podAffinityTerm;
  expect([own, podAntiAffinity, namespaceSelector]).toEqual([OWN, {}, {}]);
  expect(['one', 'other'].map((gate) => selects(labelSelector!, podOf(gate).metadata!.labels))).toEqual([true, false]);
});
