/** What Gameday reads of Kubernetes' objects, and the names that it agrees on with deploy/kubernetes. */

/** The ConfigMap with the numbers of pods, the Secret of the cluster, and the placeholder of the image. */
export const GAMEDAY = 'gameday';
/** The PodTemplate, the pod, and its Role. */
export const RUNNER = 'runner';
/** On all that a run makes; its value is that run's alone. */
export const RUN_LABEL = 'gameday/run';
export const ROLE_LABEL = 'gameday/role';

export type Labels = Record<string, string>;

export interface Metadata {
  name: string;
  namespace?: string;
  uid?: string;
  generation?: number;
  labels?: Labels;
  annotations?: Labels;
  deletionTimestamp?: string;
}

export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: Metadata;
}

export interface PodSpec {
  containers: { name: string; image: string }[];
  initContainers?: { name: string; image: string }[];
  nodeName?: string;
  shareProcessNamespace?: boolean;
  schedulingGates?: { name: string }[];
  volumes?: { ephemeral?: { volumeClaimTemplate: { metadata?: Partial<Metadata> } } }[];
}

export interface PodTemplate {
  metadata?: Partial<Metadata>;
  spec: PodSpec;
}

export interface StatefulSet extends KubernetesObject {
  spec: {
    replicas?: number;
    updateStrategy?: { type: string };
    template: PodTemplate;
    volumeClaimTemplates?: { metadata: Metadata; spec: { resources: { requests: { storage: string } } } }[];
  };
}

export interface Role extends KubernetesObject {
  rules: { apiGroups: string[]; resources: string[]; verbs: string[] }[];
}

export interface Ending {
  readonly exitCode: number;
  readonly reason?: string;
  readonly message?: string;
}

export interface ContainerStatus {
  readonly image: string;
  readonly restartCount: number;
  readonly state: {
    readonly waiting?: { readonly reason?: string; readonly message?: string };
    readonly terminated?: Ending;
  };
  readonly lastState?: { readonly terminated?: Ending };
}

export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}

export interface Pod extends KubernetesObject {
  spec: PodSpec;
  status: {
    readonly phase: string;
    readonly reason?: string;
    readonly message?: string;
    readonly conditions?: readonly Condition[];
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
  };
}

/** A Node of Kubernetes; a node is one of the system under test. */
export interface Machine extends KubernetesObject {
  readonly status: { readonly conditions: readonly Condition[] };
}

export interface ClusterEvent extends KubernetesObject {
  readonly reason: string;
  readonly message: string;
  readonly involvedObject: { readonly kind: string; readonly name: string; readonly uid?: string };
}

export function isReady({ status }: Pod): boolean {
  return status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
}
