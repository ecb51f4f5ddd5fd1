/** The fields of Kubernetes objects that Gameday reads, and the names that it shares with deploy/kubernetes. */

/** The name of the ConfigMap with the pod counts, of the Secret, and of the placeholder image. */
export const GAMEDAY = 'gameday';
/** The name of the runner's PodTemplate, pod and Role. */
export const RUNNER = 'runner';
/** The label on every object that a run creates. Its value is unique to the run. */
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

interface KeyReference {
  name: string;
  key: string;
}

export interface Container {
  name: string;
  image: string;
  command?: string[];
  args?: string[];
  env?: { name: string; value?: string; valueFrom?: { configMapKeyRef?: KeyReference; secretKeyRef?: KeyReference } }[];
  envFrom?: { prefix?: string; configMapRef?: { name: string }; secretRef?: { name: string } }[];
  volumeMounts?: { name: string; mountPath: string; subPath?: string }[];
  livenessProbe?: object;
}

interface Volume {
  name?: string;
  configMap?: { name: string; items?: { key: string; path: string }[] };
  secret?: { secretName: string; items?: { key: string; path: string }[] };
  ephemeral?: { volumeClaimTemplate: { metadata?: Partial<Metadata> } };
}

export interface PodSpec {
  containers: Container[];
  initContainers?: Container[];
  nodeName?: string;
  shareProcessNamespace?: boolean;
  schedulingGates?: { name: string }[];
  volumes?: Volume[];
}

export interface PodTemplate {
  metadata?: Partial<Metadata>;
  spec: PodSpec;
}

export interface StatefulSet extends KubernetesObject {
  spec: {
    replicas?: number;
    podManagementPolicy?: string;
    updateStrategy?: { type: string };
    template: PodTemplate;
    volumeClaimTemplates?: { metadata: Metadata; spec: { resources: { requests: { storage: string } } } }[];
  };
}

export interface Service extends KubernetesObject {
  spec?: { publishNotReadyAddresses?: boolean };
}

export interface Role extends KubernetesObject {
  rules: { apiGroups: string[]; resources: string[]; verbs: string[] }[];
}

export interface Ending {
  readonly containerID?: string;
  readonly exitCode: number;
  readonly reason?: string;
  readonly message?: string;
  readonly finishedAt?: string | null;
}

export interface ContainerStatus {
  readonly name: string;
  readonly image: string;
  readonly restartCount: number;
  readonly state: {
    readonly running?: { readonly startedAt?: string };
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

/** A Kubernetes Node. Gameday keeps the word "node" for the system under test. */
export interface Machine extends KubernetesObject {
  readonly status: { readonly conditions: readonly Condition[] };
}

export interface ClusterEvent extends KubernetesObject {
  readonly reason: string;
  readonly message: string;
  readonly involvedObject: { readonly kind: string; readonly name: string; readonly uid?: string };
}

export function isRunning({ status }: Pod): boolean {
  return status.containerStatuses?.every(({ state }) => state.running !== undefined) === true;
}

export function isReady({ status }: Pod): boolean {
  return status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
}
