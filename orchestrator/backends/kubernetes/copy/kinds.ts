/** The kinds of objects that a copy may have. */

import { fullKind, type KubernetesObject } from '../../../model/kubernetes.ts';

/** Each belongs to a namespace, and acts only there. Pods come after what they need. */
export const KEPT_KINDS: readonly string[] = [
  'ServiceAccount',
  'ConfigMap',
  'Secret',
  'Role.rbac.authorization.k8s.io',
  'RoleBinding.rbac.authorization.k8s.io',
  'Service',
  'PodDisruptionBudget.policy',
  'PersistentVolumeClaim',
  'Pod',
  'ReplicaSet.apps',
  'Deployment.apps',
  'StatefulSet.apps',
  'DaemonSet.apps',
  'Job.batch',
  'CronJob.batch',
];

/** Whether an object of a run is a custom resource, which an operator acts on. */
export function isOperated(object: KubernetesObject): boolean {
  return object.kind !== 'NetworkPolicy' && !KEPT_KINDS.includes(fullKind(object));
}

/** Returns the object's type as kubectl and Roles write it, such as `deployments.apps`. */
export function resourceOf(object: KubernetesObject): string {
  const plural = (kind: string) => kind.replace(/(?<![aeiou])y$/, 'ie').replace(/(?<=s|x|ch|sh)$/, 'e');
  return fullKind(object)
    .toLowerCase()
    .replace(/^[^.]+/, (kind) => `${plural(kind)}s`);
}

/** Returns a name for messages, such as `Deployment api`. */
export function titleOf({ kind, metadata }: KubernetesObject): string {
  return `${kind} ${metadata.name}`;
}
