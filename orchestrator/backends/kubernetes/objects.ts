/** Adapts the objects of an overlay to a run: the scenario's size, the run's namespace and its label. */

import type { SystemManifest } from '../../../api/system.ts';
import { GamedayError } from '../../model/error.ts';
import { groupsOf } from '../../model/groups.ts';
import { type LedPods, leadPods } from './exporters.ts';
import { type Size, setSizes, sizeVariables } from './layout.ts';
import { CHAOS_MESH } from './network_chaos.ts';
import {
  GAMEDAY,
  type KubernetesObject,
  type Metadata,
  type PodTemplate,
  ROLE_LABEL,
  type Role,
  RUN_LABEL,
  RUNNER,
  type Service,
  type StatefulSet,
} from './types.ts';

/** The kinds that a run may make, as `resource.group`. Each belongs to a namespace. Pods come after what they need. */
export const RESOURCES: Readonly<Record<string, string>> = {
  NetworkPolicy: 'networkpolicies.networking.k8s.io',
  ConfigMap: 'configmaps',
  Secret: 'secrets',
  ServiceAccount: 'serviceaccounts',
  Role: 'roles.rbac.authorization.k8s.io',
  RoleBinding: 'rolebindings.rbac.authorization.k8s.io',
  Service: 'services',
  PodDisruptionBudget: 'poddisruptionbudgets.policy',
  PersistentVolumeClaim: 'persistentvolumeclaims',
  Pod: 'pods',
  Deployment: 'deployments.apps',
  StatefulSet: 'statefulsets.apps',
};

/** These kinds are dropped: a run has its own namespace and its own Prometheus, and its faults must page nobody. */
const LEFT_OUT = ['Namespace', 'ServiceMonitor', 'PodMonitor', 'PrometheusRule'];

/** With this annotation, the volumes of a StatefulSet are enlarged to hold all operations of the load. */
const BYTES_PER_OPERATION = 'gameday/bytes-per-operation';

export interface RunSettings {
  readonly manifest: SystemManifest;
  readonly size: Size;
  /** The total number of operations that the load starts. */
  readonly operations: number;
  readonly namespace: string;
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  /** Replaces the placeholder image `gameday`. */
  readonly image: string | undefined;
  /** Variables of the Secret `gameday`. */
  readonly secrets: Readonly<Record<string, string>>;
  readonly withChaosMesh: boolean;
  /** Whether the scenario pauses a member. */
  readonly pauses?: boolean;
  /** Set if the system's exporters are led to the runner. It gets what that has changed. */
  readonly onLed?: ((led: LedPods) => void) | undefined;
}

type Sizing = Pick<RunSettings, 'manifest' | 'size' | 'operations' | 'pauses'>;

/** The objects that a run makes, at the scenario's size. Throws USAGE if the overlay does not fit. */
export function fittedObjects(overlay: readonly KubernetesObject[], settings: Sizing): KubernetesObject[] {
  const kept = structuredClone(overlay).filter(
    ({ kind, metadata }) => !LEFT_OUT.includes(kind) && metadata.labels?.grafana_dashboard === undefined,
  );
  const objects = kept.map((object) =>
    object.kind === 'PodTemplate' && object.metadata.name === RUNNER ? podOf(object) : object,
  );
  const foreign = objects.find(({ kind }) => !Object.hasOwn(RESOURCES, kind));
  if (foreign !== undefined)
    throw new GamedayError(
      'USAGE',
      `the overlay has the ${foreign.kind} ${foreign.metadata.name}, which a run does not create: apply it yourself, and take it out of the overlay`,
    );
  resize(objects, settings);
  return objects;
}

/** The objects of a run, in the order in which to create them. */
export function runObjects(overlay: readonly KubernetesObject[], settings: RunSettings): KubernetesObject[] {
  const objects = fittedObjects(overlay, settings);
  setVariables(objects, 'ConfigMap', 'data', sizeVariables(settings.manifest, settings.size));
  setVariables(objects, 'Secret', 'stringData', settings.secrets);
  settings.onLed?.(leadExporters(objects, settings.manifest));
  for (const object of objects) adopt(object, settings);
  const order = Object.keys(RESOURCES);
  return objects.sort((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
}

function leadExporters(objects: KubernetesObject[], manifest: SystemManifest): LedPods {
  const runner = find(objects, 'Pod', RUNNER)!;
  label(runner, ROLE_LABEL, RUNNER);
  const pods = objects.flatMap((object) => {
    const template = object === runner ? undefined : templateOf(object);
    return template ? { ...template, name: object.metadata.name } : [];
  });
  const ports = groupsOf(manifest).flatMap((group) => group.ports.map(({ first }) => first));
  return leadPods(objects, pods, ports);
}

function podOf(object: KubernetesObject): KubernetesObject & PodTemplate {
  const { metadata, spec } = (object as KubernetesObject & { template: PodTemplate }).template;
  return { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name: RUNNER }, spec };
}

function resize(objects: readonly KubernetesObject[], { manifest, size, operations, pauses }: Sizing): void {
  for (const [name, replicas] of setSizes(manifest, size)) {
    const [set, service] = ['StatefulSet', 'Service'].map((kind) => find(objects, kind, name));
    if (set === undefined || service === undefined)
      throw new GamedayError(
        'USAGE',
        `the overlay does not match ${manifest.name}: it needs a StatefulSet and a headless Service named ${name}`,
      );
    const { spec } = set as StatefulSet;
    spec.replicas = replicas;
    // The runner adds a scheduling gate to the template, and that change must not restart the running pods.
    spec.updateStrategy = { type: 'OnDelete' };
    // The node must not be process 1, which ignores signals from its own container.
    spec.template.spec.shareProcessNamespace = true;
    // Otherwise a pod that a fault holds back would keep those after it from coming back.
    spec.podManagementPolicy ??= 'Parallel';
    // A member keeps its name while it is not ready.
    (service as Service).spec = { ...(service as Service).spec, publishNotReadyAddresses: true };
    // The kubelet would turn a pause into a kill.
    if (pauses) for (const container of spec.template.spec.containers) delete container.livenessProbe;
    label(spec.template, ROLE_LABEL, 'node');
    const bytes = operations * Number(set.metadata.annotations?.[BYTES_PER_OPERATION] ?? 0);
    for (const claim of spec.volumeClaimTemplates ?? []) enlarge(claim.spec.resources.requests, bytes);
  }
}

function enlarge(requests: { storage: string }, bytes: number): void {
  const [, amount, prefix = '', binary] = /^([\d.]+)([kKMGTP])?(i)?$/.exec(requests.storage) ?? [];
  const has = Number(amount) * (binary ? 1024 : 1000) ** ' KMGTP'.indexOf(prefix.toUpperCase());
  if (bytes > has) requests.storage = `${Math.ceil(bytes / 2 ** 30)}Gi`;
}

function setVariables(objects: KubernetesObject[], kind: string, field: string, variables: object): void {
  if (find(objects, kind, GAMEDAY) === undefined) objects.push({ apiVersion: 'v1', kind, metadata: { name: GAMEDAY } });
  const object = find(objects, kind, GAMEDAY) as unknown as Record<string, object | undefined>;
  object[field] = { ...object[field], ...variables };
}

function adopt(object: KubernetesObject, { namespace, mark, image, withChaosMesh }: RunSettings): void {
  object.metadata.namespace = namespace;
  const template = templateOf(object);
  const claims = [
    ...((object as Partial<StatefulSet>).spec?.volumeClaimTemplates ?? []),
    ...(template?.spec.volumes ?? []).flatMap(({ ephemeral }) => ephemeral?.volumeClaimTemplate ?? []),
  ];
  for (const each of [object, template ?? {}, ...claims]) label(each, RUN_LABEL, mark);
  for (const container of [...(template?.spec.containers ?? []), ...(template?.spec.initContainers ?? [])]) {
    if (container.image !== GAMEDAY) continue;
    if (image === undefined)
      throw new GamedayError(
        'USAGE',
        'name the image with --image or GAMEDAY_IMAGE: build deploy/Dockerfile in a clone of Gameday, and push it to a registry that the cluster can reach',
      );
    container.image = image;
  }
  for (const subject of (object as { subjects?: { kind: string; namespace?: string }[] }).subjects ?? [])
    if (subject.kind === 'ServiceAccount') subject.namespace = namespace;
  // Kubernetes lets users grant only rights that they have themselves.
  if (object.kind === 'Role' && !withChaosMesh)
    (object as Role).rules = (object as Role).rules.filter(({ apiGroups }) => !apiGroups.includes(CHAOS_MESH));
}

export function templateOf(object: KubernetesObject): PodTemplate | undefined {
  return object.kind === 'Pod' ? (object as unknown as PodTemplate) : (object as Partial<StatefulSet>).spec?.template;
}

/** The number of pods that the objects create. */
export function podCount(objects: readonly KubernetesObject[]): number {
  return objects.reduce(
    (sum, object) => sum + (templateOf(object) ? ((object as StatefulSet).spec.replicas ?? 1) : 0),
    0,
  );
}

function label(object: { metadata?: Partial<Metadata> }, key: string, value: string): void {
  object.metadata = { ...object.metadata, labels: { ...object.metadata?.labels, [key]: value } };
}

export function find(objects: readonly KubernetesObject[], kind: string, name: string): KubernetesObject | undefined {
  return objects.find((object) => object.kind === kind && object.metadata.name === name);
}
