/** The objects of a chart that keep pods running. */

import type { HorizontalPodAutoscaler } from 'kubernetes-types/autoscaling/v2.d.ts';
import type { Service } from 'kubernetes-types/core/v1.d.ts';
import {
  fullKind,
  type KubernetesObject,
  ofKind,
  type PodTemplate,
  selects,
  templateOf,
} from '../../model/kubernetes.ts';

export interface Workload {
  readonly name: string;
  readonly object: KubernetesObject;
  /** Undefined if an operator makes the pods. */
  readonly template: PodTemplate | undefined;
  /** The number of pods at the start. That of a DaemonSet depends on the cluster, and counts as 1. */
  readonly replicas: number;
}

const LASTING = ['Deployment.apps', 'StatefulSet.apps', 'DaemonSet.apps', 'ReplicaSet.apps'];

/** @param operated the kinds of custom resources for which an operator makes pods */
export function workloadsOf(objects: readonly KubernetesObject[], operated: readonly string[] = []): Workload[] {
  return objects.flatMap((object): Workload[] => {
    const { name } = object.metadata;
    const { spec } = object as { spec?: { replicas?: number; instances?: number; size?: number } };
    const template = templateOf(object);
    if (operated.includes(fullKind(object))) {
      const replicas = [spec?.replicas, spec?.instances, spec?.size].find(Number.isInteger) ?? 0;
      return [{ name, object, template: undefined, replicas }];
    }
    const isLastingPod = object.kind === 'Pod' && (template?.spec.restartPolicy ?? 'Always') === 'Always';
    if (!LASTING.includes(fullKind(object)) && !isLastingPod) return [];
    return [{ name, object, template, replicas: Math.max(spec?.replicas ?? 1, autoscaledMin(objects, object)) }];
  });
}

function autoscaledMin(objects: readonly KubernetesObject[], { kind, metadata }: KubernetesObject): number {
  const autoscaler = ofKind<HorizontalPodAutoscaler>(objects, 'HorizontalPodAutoscaler').find(
    ({ spec }) => spec?.scaleTargetRef?.kind === kind && spec.scaleTargetRef.name === metadata.name,
  );
  return autoscaler === undefined ? 0 : (autoscaler.spec!.minReplicas ?? 1);
}

/** A Service without a selector has no pods. */
export function workloadsBehind({ spec }: Service, workloads: readonly Workload[]): Workload[] {
  if (Object.keys(spec?.selector ?? {}).length === 0) return [];
  return workloads.filter(
    ({ template }) => template && selects({ matchLabels: spec!.selector }, template.metadata?.labels),
  );
}
