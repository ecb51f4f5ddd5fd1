/** The names that a run gives its objects. Some of them are shared with deploy/kubernetes. */

import type { ObjectMeta } from 'kubernetes-types/meta/v1.d.ts';

/** The name of the ConfigMap with the pod counts, of the Secret, of the placeholder image, and of the sidecar. */
export const GAMEDAY = 'gameday';
/** The name of the runner's PodTemplate and pod. */
export const RUNNER = 'runner';
/** The name of the runner's ServiceAccount, Role and RoleBinding. */
export const RUNNER_ACCOUNT = 'gameday-runner';
/** The folder in which Kubernetes mounts a pod's token, namespace and certificate authority. */
export const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';
/** The name of the ConfigMap that locks the namespace. Only one run can create it. */
export const LOCK = 'gameday-run';
/** The label on every object that a run creates. Its value is unique to the run. */
export const RUN_LABEL = 'gameday/run';
export const ROLE_LABEL = 'gameday/role';
/** The label of a pod that names its workload. */
export const WORKLOAD_LABEL = 'gameday/workload';
/** The label of a chart's pod that has its position in the cluster. */
export const MEMBER_LABEL = 'gameday/member';
/** The scheduling gate at which a new pod waits while a fault keeps its member down. */
export const GATE = 'gameday/held';

export function isRunner(pod: { readonly metadata: ObjectMeta }): boolean {
  return pod.metadata.labels?.[ROLE_LABEL] === RUNNER;
}
