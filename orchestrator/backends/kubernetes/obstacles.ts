/** Explains why pods do not run, from their status and the cluster's events. */
import type { Job } from 'kubernetes-types/batch/v1.d.ts';
import type {
  ContainerStateTerminated,
  ContainerStatus,
  Event,
  Node as Machine,
  Pod,
} from 'kubernetes-types/core/v1.d.ts';
import { isReady, type Named } from '../../model/kubernetes.ts';
import { causeIn } from '../../programs/process/log_cause.ts';
import { STOCK_IMAGES } from './stock_images.ts';

export interface Obstacle {
  /** The problem and its remedy. The text is the same for all affected pods. */
  readonly text: string;
  /** The cluster's own message for one affected pod. */
  readonly detail: string;
  /** Whether the problem stays however long the run waits. */
  readonly isFinal: boolean;
}

/**
 * The restarts after which a container counts as broken. It may exit because it started before a service that it needs, so it
 * gets more of them while other pods are still starting. The kubelet takes about five minutes for the larger number.
 */
const RESTARTS_MAX = { alone: 3, besideOthers: 6 };
const REGISTRY_BUSY =
  /QPS exceeded|toomanyrequests|Too Many Requests|Service Unavailable|Bad Gateway|connection reset|unexpected EOF/i;

/** The resource that a machine lacks, by its condition. */
const PRESSURES: Readonly<Record<string, string>> = {
  DiskPressure: 'disk space',
  MemoryPressure: 'memory',
  PIDPressure: 'process ids',
};

/** Advice for the scheduler's messages. The first match counts. */
const UNSCHEDULABLE: readonly (readonly [RegExp, string])[] = [
  [
    /Insufficient (cpu|memory)|Too many pods/,
    'the machines are full: wait for the autoscaler, add machines, or run fewer nodes',
  ],
  [
    /unbound immediate PersistentVolumeClaims|available persistent volumes|max volume count/,
    'a pod is waiting for its volume',
  ],
  [
    /node affinity\/selector/,
    'no machine has the labels that a pod asks for: wait for the autoscaler, or change its nodeSelector',
  ],
  [
    /untolerated taint/,
    'the machines have taints that the pods do not tolerate, for example from resource pressure: see `kubectl describe nodes`',
  ],
  [/./, 'a pod cannot be scheduled on any machine'],
];

/** The distinct obstacles. `events` are those about the run's objects. */
export function obstaclesOf(
  pods: readonly Named<Pod>[],
  events: readonly Event[],
  machines: readonly Named<Machine>[] = [],
): Obstacle[] {
  const waiting = pods.filter((pod) => !isReady(pod) && pod.status?.phase !== 'Succeeded');
  const pulled = new Set(
    pods.flatMap(({ spec, status }) => (status?.phase === 'Running' ? spec!.containers.map(({ image }) => image) : [])),
  );
  const others = { pulled, settledAt: settledAt(pods, waiting) };
  const all = [
    ...machines.flatMap(machineObstacles),
    ...waiting.flatMap((pod) => podObstacle(pod, others) ?? []),
    ...events.flatMap((event) => eventObstacle(event, waiting) ?? []),
  ];
  return all.filter((obstacle, place) => all.findIndex(({ text }) => text === obstacle.text) === place);
}

/** Explains why the API server refused a pod. Undefined for an unknown message. */
export function refusal(message: string): Obstacle | undefined {
  const final = (text: string) => ({ text, detail: message, isFinal: true });
  if (/exceeded quota/.test(message)) return final("the namespace's quota is too small: raise it, or run fewer nodes");
  if (/failed quota/.test(message))
    return final(
      "the namespace's quota requires a limit that the pods do not have: add it to them, or by a LimitRange",
    );
  if (/violates PodSecurity/.test(message))
    return final("a pod asks for more than the namespace's security level allows: change its securityContext");
  return undefined;
}

/** Explains a Job that has given up. */
export function jobObstacle({ metadata, status }: Named<Job>, pods: readonly Named<Pod>[]): Obstacle | undefined {
  const failure = status?.conditions?.find((each) => each.type === 'Failed' && each.status === 'True');
  const own = pods.filter((pod) => pod.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid));
  const ending = own
    .flatMap(containersOf)
    .map(endingOf)
    .findLast((each) => each?.exitCode);
  const detail = ending ? `it ${endingText(ending)}` : String(failure?.message);
  return (
    failure && { text: `the Job ${metadata.name} has failed: see logs/pods.log of the run`, detail, isFinal: true }
  );
}

/** What the pods have in common. */
interface Others {
  /** The images that some pod already runs. */
  readonly pulled: ReadonlySet<string | undefined>;
  /** When the last pod got ready or completed, in epoch milliseconds. Infinite while one that has not crashed is starting. */
  readonly settledAt: number;
}

function settledAt(pods: readonly Pod[], waiting: readonly Pod[]): number {
  if (waiting.some((pod) => !containersOf(pod).some((each) => endingOf(each)?.exitCode)))
    return Number.POSITIVE_INFINITY;
  const conditions = pods.filter((pod) => !waiting.includes(pod)).flatMap(({ status }) => status?.conditions ?? []);
  return Math.max(0, ...conditions.map(({ lastTransitionTime = '' }) => Date.parse(lastTransitionTime) || 0));
}

function containersOf({ status }: Pod): ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}

function endingOf({ state, lastState }: ContainerStatus): ContainerStateTerminated | undefined {
  return state?.terminated ?? lastState?.terminated;
}

function machineObstacles({ metadata, status }: Named<Machine>): Obstacle[] {
  return (status?.conditions ?? [])
    .filter(({ type, status }) => status === 'True' && type in PRESSURES)
    .map(({ type, message }) => ({
      text: `a machine is short of ${PRESSURES[type]}, and may refuse or evict pods: free some, or add a machine`,
      detail: `${metadata.name}: ${message}`,
      isFinal: false,
    }));
}

function podObstacle(pod: Named<Pod>, others: Others): Obstacle | undefined {
  const { metadata, status } = pod;
  if (status?.reason === 'Evicted')
    return {
      text: 'a machine is under pressure, and has evicted a pod: add memory or disk space',
      detail: `${metadata.name}: ${status.message}`,
      isFinal: false,
    };
  const { message } = status?.conditions?.find(({ reason }) => reason === 'Unschedulable') ?? {};
  if (message !== undefined) {
    const [, text] = UNSCHEDULABLE.find(([pattern]) => pattern.test(message))!;
    return {
      text,
      detail: `${metadata.name}: ${message.replace(/ (no new claims to deallocate, )?preemption: .*/s, '')}`,
      isFinal: false,
    };
  }
  return containersOf(pod)
    .map((container) => imageObstacle(pod, container, others) ?? exitObstacle(pod, container, others))
    .find(Boolean);
}

function imageObstacle({ metadata }: Named<Pod>, { image, state }: ContainerStatus, { pulled }: Others) {
  const { reason = '', message = '' } = state?.waiting ?? {};
  const detail = `${metadata.name}: ${message}`;
  if (/^CreateContainer(Config)?Error$/.test(reason))
    return { text: `a container of ${image} cannot be created`, detail, isFinal: true };
  if (!/^(ErrImagePull|ImagePullBackOff|ErrImageNeverPull|InvalidImageName)$/.test(reason)) return undefined;
  if (pulled.has(image) || REGISTRY_BUSY.test(message))
    return { text: `a machine has not pulled the image ${image} yet, and is retrying`, detail, isFinal: false };
  const remedy = Object.values<string>(STOCK_IMAGES).includes(image)
    ? 'let the cluster reach Docker Hub, or name an image of deploy/Dockerfile with --image'
    : 'check its name, push it, and let the cluster read its registry';
  return { text: `the image ${image} cannot be pulled: ${remedy}`, detail, isFinal: true };
}

function exitObstacle({ metadata, spec, status }: Named<Pod>, container: ContainerStatus, { settledAt }: Others) {
  const { image, restartCount } = container;
  const ending = endingOf(container);
  // A Job decides by itself when to give up, and an init container ends by design.
  if (ending === undefined || container.ready || (spec!.restartPolicy !== 'Always' && metadata.ownerReferences)) return;
  if (restartCount < RESTARTS_MAX.alone && status!.phase !== 'Failed') return undefined;
  const wasLast = Date.parse(ending.startedAt ?? '') >= settledAt || ending.reason === 'OOMKilled';
  // The start that is under way may succeed.
  const hadItsChance = wasLast && container.state?.running === undefined;
  return {
    text: `a container of ${image} exits during startup: see logs/pods.log of the run`,
    detail: `${metadata.name} ${endingText(ending)}`,
    isFinal: hadItsChance || restartCount >= RESTARTS_MAX.besideOthers || status!.phase === 'Failed',
  };
}

/** Describes how a container ended, such as `exited with code 1: …`. */
export function endingText({ exitCode, reason, message = '' }: ContainerStateTerminated): string {
  if (reason === 'OOMKilled') return 'ran out of memory: raise its limit';
  const cause = causeIn(message);
  return `exited with code ${exitCode}${cause === undefined ? '' : `: ${cause}`}`;
}

function eventObstacle(
  { reason = '', message = '', involvedObject }: Event,
  waiting: readonly Named<Pod>[],
): Obstacle | undefined {
  const detail = `${involvedObject.name}: ${message}`;
  if (reason === 'FailedBinding' && /no storage class is set/.test(message))
    return {
      text: 'the cluster has no default StorageClass: set one, or name a class in the claim',
      detail,
      isFinal: true,
    };
  if (reason === 'FailedBinding') return refusal(message);
  if (reason === 'FailedCreate')
    return refusal(message) ?? { text: 'the cluster refuses a pod', detail, isFinal: false };
  if (involvedObject.kind === 'Pod' && !waiting.some(({ metadata }) => metadata.uid === involvedObject.uid))
    return undefined;
  if (reason === 'Unhealthy') return { text: 'a probe fails', detail, isFinal: false };
  if (reason === 'FailedMount') return { text: 'a volume cannot be mounted', detail, isFinal: false };
  if (reason === 'FailedScaleUp')
    return {
      text: 'the autoscaler cannot add a machine: check your vCPU quota, and whether spot machines are available',
      detail,
      isFinal: false,
    };
  if (reason === 'FailedCreatePodSandBox')
    return { text: 'a machine cannot set up a pod: check that the cluster has addresses left', detail, isFinal: false };
  if (/^(ProvisioningFailed|FailedAttachVolume)$/.test(reason))
    return {
      text: 'a volume cannot be created or attached: check your disk quota and the storage driver',
      detail,
      isFinal: false,
    };
  return undefined;
}
