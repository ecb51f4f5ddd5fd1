/** The common series of kube-state-metrics, computed from objects. Pure. */

import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from 'kubernetes-types/apps/v1.d.ts';
import type { HorizontalPodAutoscaler } from 'kubernetes-types/autoscaling/v2.d.ts';
import type { Job } from 'kubernetes-types/batch/v1.d.ts';
import type { ContainerStatus, PersistentVolumeClaim, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1.d.ts';
import { type KubernetesObject, type Named, quantityOf } from '../../../model/kubernetes.ts';
import { labelName } from './jobs.ts';

type SampleLabels = Readonly<Record<string, unknown>>;
type Sample = readonly [labels: SampleLabels, value: number | boolean];
/** A metric has one sample without further labels, or several, or none. */
type Samples = number | boolean | readonly Sample[] | undefined;
type Table<T> = Readonly<Record<string, (object: Named<T>) => Samples>>;

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
}

const info = (labels: SampleLabels | undefined): Sample[] => (labels ? [[labels, 1]] : []);
const seconds = (time: string | undefined) => (time ? Date.parse(time) / 1000 : undefined);

/** One series for each state, of which that of the present one is 1. */
function states(label: string, all: readonly string[], present: string | undefined, more?: SampleLabels): Sample[] {
  return present === undefined ? [] : all.map((state) => [{ ...more, [label]: state }, state === present]);
}

const TRUTHS = ['true', 'false', 'unknown'];

function condition(wanted: string) {
  return ({ status }: { readonly status?: { readonly conditions?: readonly Condition[] } }) =>
    states('condition', TRUTHS, status?.conditions?.find(({ type }) => type === wanted)?.status.toLowerCase());
}

function owners({ metadata: { ownerReferences } }: KubernetesObject): Sample[] {
  if (!ownerReferences?.length) return info({});
  return ownerReferences.flatMap(({ kind, name, controller = false }) =>
    info({ owner_kind: kind, owner_name: name, owner_is_controller: controller }),
  );
}

/** The numbers in an object's status, by their metrics. The API leaves out a zero. */
function counts<T extends { status?: object }>(fields: Record<string, keyof NonNullable<T['status']>>): Table<T> {
  const read = (field: PropertyKey) => (object: T) => Reflect.get(object.status ?? {}, field) ?? 0;
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [`status_${name}`, read(field)]));
}

const CREATED: Table<object> = { created: ({ metadata }) => seconds(metadata.creationTimestamp) };

const WORKLOAD: Table<Deployment | StatefulSet | DaemonSet | ReplicaSet> = {
  ...CREATED,
  metadata_generation: ({ metadata }) => metadata.generation,
  status_observed_generation: ({ status }) => status?.observedGeneration ?? 0,
};

const CONTAINER: Table<ContainerStatus> = {
  status_ready: ({ ready }) => ready,
  status_restarts_total: ({ restartCount }) => restartCount,
  status_running: ({ state }) => state?.running !== undefined,
  status_waiting: ({ state }) => state?.waiting !== undefined,
  status_waiting_reason: ({ state }) => info(state?.waiting && { reason: state.waiting.reason }),
  status_terminated: ({ state }) => state?.terminated !== undefined,
  status_terminated_reason: ({ state }) => info(state?.terminated && { reason: state.terminated.reason }),
  status_last_terminated_reason: ({ lastState: last }) => info(last?.terminated && { reason: last.terminated.reason }),
  status_last_terminated_exitcode: ({ lastState }) => lastState?.terminated?.exitCode,
  status_last_terminated_timestamp: ({ lastState }) => seconds(lastState?.terminated?.finishedAt),
  state_started: ({ state }) => seconds((state?.running ?? state?.terminated)?.startedAt),
};

function ofContainers(prefix: string, field: 'containerStatuses' | 'initContainerStatuses'): Table<Pod> {
  const ofPod = (read: Table<ContainerStatus>[string]) => (pod: Pod) =>
    (pod.status?.[field] ?? []).flatMap((container) =>
      listed(read(container as Named<ContainerStatus>)).map(
        ([labels, value]): Sample => [{ container: container.name, ...labels }, value],
      ),
    );
  return Object.fromEntries(Object.entries(CONTAINER).map(([name, read]) => [`${prefix}_${name}`, ofPod(read)]));
}

function resources(kind: 'requests' | 'limits') {
  return ({ spec }: Pod) =>
    spec!.containers.flatMap(({ name: container, resources }) =>
      Object.entries(resources?.[kind] ?? {}).map(([resource, amount]): Sample => {
        const unit = resource === 'cpu' ? 'core' : resource.includes('/') ? 'integer' : 'byte';
        return [{ container, node: spec!.nodeName, resource: labelName(resource), unit }, quantityOf(amount)];
      }),
    );
}

const POD: Table<Pod> = {
  ...CREATED,
  ...ofContainers('container', 'containerStatuses'),
  ...ofContainers('init_container', 'initContainerStatuses'),
  container_resource_requests: resources('requests'),
  container_resource_limits: resources('limits'),
  container_info: ({ spec, status }) =>
    (status?.containerStatuses ?? []).flatMap(({ name, image, imageID, containerID }) => {
      const stated = spec!.containers.find((container) => container.name === name)?.image;
      return info({ container: name, image_spec: stated, image, image_id: imageID, container_id: containerID });
    }),
  info: ({ metadata, spec, status }) => {
    const creator = metadata.ownerReferences?.find(({ controller }) => controller);
    return info({
      host_ip: status?.hostIP,
      pod_ip: status?.podIP,
      node: spec!.nodeName,
      created_by_kind: creator?.kind,
      created_by_name: creator?.name,
      priority_class: spec!.priorityClassName,
      host_network: spec!.hostNetwork ?? false,
    });
  },
  owner: owners,
  start_time: ({ status }) => seconds(status?.startTime),
  deletion_timestamp: ({ metadata }) => seconds(metadata.deletionTimestamp),
  status_phase: ({ status }) =>
    states('phase', ['Pending', 'Succeeded', 'Failed', 'Unknown', 'Running'], status?.phase),
  status_ready: condition('Ready'),
  status_scheduled: condition('PodScheduled'),
  status_reason: ({ status }) => info(status?.reason ? { reason: status.reason } : undefined),
};

const DEPLOYMENT: Table<Deployment> = {
  ...WORKLOAD,
  ...counts<Deployment>({
    replicas: 'replicas',
    replicas_ready: 'readyReplicas',
    replicas_available: 'availableReplicas',
    replicas_unavailable: 'unavailableReplicas',
    replicas_updated: 'updatedReplicas',
  }),
  spec_replicas: ({ spec }) => spec!.replicas,
  spec_paused: ({ spec }) => spec!.paused ?? false,
  status_condition: ({ status }) =>
    (status?.conditions ?? []).flatMap(({ type, status, reason }) =>
      states('status', TRUTHS, status.toLowerCase(), { condition: type, reason }),
    ),
};

const STATEFUL_SET: Table<StatefulSet> = {
  ...WORKLOAD,
  ...counts<StatefulSet>({
    replicas: 'replicas',
    replicas_ready: 'readyReplicas',
    replicas_available: 'availableReplicas',
    replicas_current: 'currentReplicas',
    replicas_updated: 'updatedReplicas',
  }),
  replicas: ({ spec }) => spec!.replicas,
  status_current_revision: ({ status }) => info({ revision: status?.currentRevision }),
  status_update_revision: ({ status }) => info({ revision: status?.updateRevision }),
};

const DAEMON_SET: Table<DaemonSet> = {
  ...WORKLOAD,
  ...counts<DaemonSet>({
    current_number_scheduled: 'currentNumberScheduled',
    desired_number_scheduled: 'desiredNumberScheduled',
    updated_number_scheduled: 'updatedNumberScheduled',
    number_available: 'numberAvailable',
    number_misscheduled: 'numberMisscheduled',
    number_ready: 'numberReady',
    number_unavailable: 'numberUnavailable',
  }),
};

const REPLICA_SET: Table<ReplicaSet> = {
  ...WORKLOAD,
  ...counts<ReplicaSet>({ replicas: 'replicas', ready_replicas: 'readyReplicas' }),
  spec_replicas: ({ spec }) => spec!.replicas,
  owner: owners,
};

const JOB: Table<Job> = {
  ...CREATED,
  ...counts<Job>({ active: 'active', succeeded: 'succeeded' }),
  info: () => 1,
  owner: owners,
  spec_completions: ({ spec }) => spec!.completions,
  complete: condition('Complete'),
  failed: condition('Failed'),
  status_failed: ({ status }) => {
    const reason = status?.conditions?.find(({ type }) => type === 'Failed')?.reason;
    return status?.failed ? states('reason', ['BackoffLimitExceeded', 'DeadlineExceeded', 'Evicted'], reason) : 0;
  },
  status_start_time: ({ status }) => seconds(status?.startTime),
  status_completion_time: ({ status }) => seconds(status?.completionTime),
};

const BUDGET = counts<PodDisruptionBudget>({
  current_healthy: 'currentHealthy',
  desired_healthy: 'desiredHealthy',
  expected_pods: 'expectedPods',
  pod_disruptions_allowed: 'disruptionsAllowed',
});

const CLAIM: Table<PersistentVolumeClaim> = {
  info: ({ spec }) =>
    info({ storageclass: spec!.storageClassName, volumename: spec!.volumeName, volumemode: spec!.volumeMode }),
  status_phase: ({ status }) => states('phase', ['Lost', 'Bound', 'Pending'], status?.phase),
  resource_requests_storage_bytes: ({ spec }) => quantityOf(spec!.resources!.requests!.storage!),
};

/** No autoscaler acts in a run, so none has a status. */
const AUTOSCALER: Table<HorizontalPodAutoscaler> = {
  spec_min_replicas: ({ spec }) => spec!.minReplicas ?? 1,
  spec_max_replicas: ({ spec }) => spec!.maxReplicas,
};

const TABLES = {
  pod: POD,
  deployment: DEPLOYMENT,
  statefulset: STATEFUL_SET,
  daemonset: DAEMON_SET,
  replicaset: REPLICA_SET,
  job: JOB,
  poddisruptionbudget: BUDGET,
  persistentvolumeclaim: CLAIM,
  horizontalpodautoscaler: AUTOSCALER,
};

export type KubeKind = keyof typeof TABLES;

export function isKubeMetricOfRun(name: string): boolean {
  const [, kind = '', rest = ''] = /^kube_([a-z]+)_(.+)$/.exec(name) ?? [];
  return Object.hasOwn(TABLES, kind) && Object.hasOwn(TABLES[kind as KubeKind], rest);
}

/** Returns the page of metrics for the objects of one kind. */
export function kubePage(kind: KubeKind, objects: readonly KubernetesObject[], namespace: string): string {
  const lines = Object.entries(TABLES[kind] as Table<object>).flatMap(([ending, read]) => {
    const name = `kube_${kind}_${ending}`;
    const samples = objects.flatMap((object) => {
      const { name: own, uid } = object.metadata;
      const common = { namespace, [kind === 'job' ? 'job_name' : kind]: own, uid: kind === 'pod' ? uid : undefined };
      return listed(read(object)).map(([more, value]) => `${name}{${labelsText({ ...common, ...more })}} ${+value}`);
    });
    return [`# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}`, ...samples];
  });
  return `${lines.join('\n')}\n`;
}

function listed(samples: Samples): readonly Sample[] {
  return typeof samples === 'object' ? samples : samples === undefined ? [] : [[{}, samples]];
}

function labelsText(labels: SampleLabels): string {
  return Object.entries(labels)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${JSON.stringify(String(value))}`))
    .join(',');
}
