/** Lets the pods of a chart start on a cluster that lacks the machines of production. */

import type { Node as Machine, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { workloadsOf } from '../../../inputs/kubernetes/workloads.ts';
import { type KubernetesObject, selects, templateOf } from '../../../model/kubernetes.ts';
import { titleOf } from './kinds.ts';

/** Takes from the objects each demand that these machines cannot meet, and returns sentences for the user. */
export function fitPlacement(objects: readonly KubernetesObject[], machines: readonly Machine[]): string[] {
  return objects.flatMap((object) => {
    const pod = templateOf(object)?.spec;
    if (pod === undefined) return [];
    const [{ replicas = 1 } = {}] = workloadsOf([object]);
    // A rollout needs room for one more pod.
    const dropped = [...dropSelectors(pod, machines), ...(machines.length <= replicas ? dropSpreading(pod) : [])];
    return dropped.map((what) => `${titleOf(object)} runs without its ${what}, which this cluster cannot meet`);
  });
}

function* dropSelectors(pod: PodSpec, machines: readonly Machine[]): Iterable<string> {
  const isMet = (selector: Parameters<typeof selects>[0]) =>
    machines.some(({ metadata }) => selects(selector, metadata?.labels));
  if (!isMet({ matchLabels: pod.nodeSelector ?? {} })) {
    delete pod.nodeSelector;
    yield 'nodeSelector';
  }
  const { nodeAffinity } = pod.affinity ?? {};
  if (nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms.some(isMet) === false) {
    delete nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution;
    yield 'required node affinity';
  }
}

function* dropSpreading({ affinity, topologySpreadConstraints }: PodSpec): Iterable<string> {
  if (affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length) {
    delete affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution;
    yield 'required anti-affinity';
  }
  const strict = (topologySpreadConstraints ?? []).filter((each) => each.whenUnsatisfiable === 'DoNotSchedule');
  for (const constraint of strict)
    Object.assign(constraint, { whenUnsatisfiable: 'ScheduleAnyway', minDomains: undefined });
  if (strict.length > 0) yield 'strict spread';
}
