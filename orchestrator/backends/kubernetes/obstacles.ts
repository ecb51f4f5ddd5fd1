/** Explains why pods do not run, from their status and the cluster's events. */
import { causeIn } from '../../programs/process/log_cause.ts';
import { type ClusterEvent, type ContainerStatus, type Ending, isReady, type Machine, type Pod } from './types.ts';

export interface Obstacle {
  /** The problem and its remedy. The text is the same for all affected pods. */
  readonly text: string;
  /** The cluster's own message for one affected pod. */
  readonly detail: string;
  /** Whether the problem stays however long the run waits. */
  readonly isFinal: boolean;
}

/** The restarts after which a container counts as broken. A node may exit once because it started before a service that it needs. */
const RESTARTS_MAX = 2;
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
    'no machine has the labels that the overlay asks for: wait for the autoscaler, or add a pool with gameday/pool=nodes',
  ],
  [
    /untolerated taint/,
    'the machines have taints that the pods do not tolerate, for example from resource pressure: see `kubectl describe nodes`',
  ],
  [/./, 'a pod cannot be scheduled on any machine'],
];

/** The distinct obstacles. `events` are those about the run's objects. */
export function obstaclesOf(
  pods: readonly Pod[],
  events: readonly ClusterEvent[],
  machines: readonly Machine[] = [],
): Obstacle[] {
  const waiting = pods.filter((pod) => !isReady(pod));
  const pulled = new Set(
    pods.flatMap(({ spec, status }) => (status.phase === 'Running' ? spec.containers.map(({ image }) => image) : [])),
  );
  const all = [
    ...machines.flatMap(machineObstacles),
    ...waiting.flatMap((pod) => podObstacle(pod, pulled) ?? []),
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
      "the namespace's quota requires a limit that the pods do not have: add it in an overlay, or by a LimitRange",
    );
  if (/violates PodSecurity/.test(message))
    return final("a pod asks for more than the namespace's security level allows: change its securityContext");
  return undefined;
}

function machineObstacles({ metadata, status }: Machine): Obstacle[] {
  return status.conditions
    .filter(({ type, status }) => status === 'True' && type in PRESSURES)
    .map(({ type, message }) => ({
      text: `a machine is short of ${PRESSURES[type]}, and may refuse or evict pods: free some, or add a machine`,
      detail: `${metadata.name}: ${message}`,
      isFinal: false,
    }));
}

/** The obstacle of one pod, if any. `pulled` has the images that some pod already runs. */
function podObstacle({ metadata: { name }, status }: Pod, pulled: ReadonlySet<string>): Obstacle | undefined {
  if (status.reason === 'Evicted')
    return {
      text: 'a machine is under pressure, and has evicted a pod: add memory or disk space',
      detail: `${name}: ${status.message}`,
      isFinal: false,
    };
  const { message } = status.conditions?.find(({ reason }) => reason === 'Unschedulable') ?? {};
  if (message !== undefined) {
    const [, text] = UNSCHEDULABLE.find(([pattern]) => pattern.test(message))!;
    return {
      text,
      detail: `${name}: ${message.replace(/ (no new claims to deallocate, )?preemption: .*/s, '')}`,
      isFinal: false,
    };
  }
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return containers.map((container) => containerObstacle(name, container, status.phase, pulled)).find(Boolean);
}

function containerObstacle(
  pod: string,
  { image, state, lastState, restartCount }: ContainerStatus,
  phase: string,
  pulled: ReadonlySet<string>,
): Obstacle | undefined {
  const { reason = '', message = '' } = state.waiting ?? {};
  const detail = `${pod}: ${message}`;
  if (/^(ErrImagePull|ImagePullBackOff|ErrImageNeverPull|InvalidImageName)$/.test(reason))
    return pulled.has(image) || REGISTRY_BUSY.test(message)
      ? { text: `a machine has not pulled the image ${image} yet, and is retrying`, detail, isFinal: false }
      : {
          text: `the image ${image} cannot be pulled: check its name, push it, and let the cluster read its registry`,
          detail,
          isFinal: true,
        };
  if (/^CreateContainer(Config)?Error$/.test(reason))
    return { text: `a container of ${image} cannot be created: check the overlay`, detail, isFinal: true };
  const ending = state.terminated ?? lastState?.terminated;
  if (ending === undefined || (restartCount < RESTARTS_MAX && phase !== 'Failed')) return undefined;
  return {
    text: `a container of ${image} exits during startup`,
    detail: `${pod} ${endingText(ending)}`,
    isFinal: true,
  };
}

/** Describes how a container ended, such as `exited with code 1: …`. */
export function endingText({ exitCode, reason, message = '' }: Ending): string {
  if (reason === 'OOMKilled') return 'ran out of memory: raise its limit in an overlay';
  const cause = causeIn(message);
  return `exited with code ${exitCode}${cause === undefined ? '' : `: ${cause}`}`;
}

function eventObstacle(
  { reason, message, involvedObject }: ClusterEvent,
  waiting: readonly Pod[],
): Obstacle | undefined {
  const detail = `${involvedObject.name}: ${message}`;
  if (reason === 'FailedBinding' && /no storage class is set/.test(message))
    return {
      text: 'the cluster has no default StorageClass: set one, or name a class in an overlay',
      detail,
      isFinal: true,
    };
  if (reason === 'FailedBinding') return refusal(message);
  if (reason === 'FailedCreate')
    return refusal(message) ?? { text: 'the cluster refuses a pod', detail, isFinal: false };
  if (involvedObject.kind === 'Pod' && !waiting.some(({ metadata }) => metadata.uid === involvedObject.uid))
    return undefined;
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
