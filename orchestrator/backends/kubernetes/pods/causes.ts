/** Says in plain words what the status of a pod, its settings and Kubernetes' events show. Pure. */

import type { Event, Pod, Probe } from 'kubernetes-types/core/v1.d.ts';
import type { ExitDetails } from '../../../members/member.ts';
import type { Obstacle } from '../../../members/workloads.ts';
import type { Named } from '../../../model/kubernetes.ts';
import type { Supervised } from '../../../model/rollout.ts';

/** One end of a container. The times are those of its status. */
interface End {
  readonly reason?: string | undefined;
  readonly startedAt?: string | undefined;
}

const KILLED_BY_PROBE = /failed (liveness|startup) probe/;
const TIMED_OUT = /deadline exceeded|timed? ?out/i;
const LACKS_IMAGE = /ImagePull|ErrImage/;

/** Returns nothing if the container has ended by itself. */
export function whyEnded(pod: Named<Pod>, name: string, end: End, events: readonly Event[]): ExitDetails {
  const container = [...pod.spec!.containers, ...(pod.spec!.initContainers ?? [])].find((each) => each.name === name);
  const where = pod.spec!.containers.length > 1 ? ` of the container ${name}` : '';
  if (end.reason === 'OOMKilled') {
    const limit = container?.resources?.limits?.memory;
    if (limit === undefined) return { how: 'was killed because its node ran out of memory' };
    return {
      how: `was killed for exceeding its memory limit of ${limit}`,
      diagnosis: `Kubernetes reports OOMKilled, and \`resources.limits.memory\`${where} is ${limit}`,
    };
  }
  // Kubernetes counts a repeated event, and moves its time.
  const own = eventsOf(pod, events).filter(
    (event) => event.involvedObject.fieldPath?.endsWith(`{${name}}`) && timeOf(event) > Date.parse(end.startedAt ?? ''),
  );
  const kind = own.map(({ message = '' }) => KILLED_BY_PROBE.exec(message)?.[1]).findLast(Boolean);
  const probe = kind === 'liveness' ? container?.livenessProbe : container?.startupProbe;
  if (kind === undefined || probe === undefined) return {};
  const answer = own.findLast(({ message = '' }) => message.toLowerCase().startsWith(`${kind} probe failed:`))?.message;
  const failed = `${probeText(probe)}${where} failed ${probe.failureThreshold ?? 3} times in a row`;
  return {
    ...(TIMED_OUT.test(answer ?? '') && { isForSlowness: true }),
    how: `was restarted by its ${kind} probe`,
    diagnosis: `the ${kind} probe ${failed}${answer ? ` (${firstLine(answer.replace(/^.*?: /, ''))})` : ''}`,
  };
}

function probeText({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet !== undefined) return `GET ${httpGet.path ?? '/'}`;
  return exec === undefined ? `on port ${(tcpSocket ?? grpc)?.port}` : `\`${firstLine(exec.command?.join(' '))}\``;
}

export function whyUnready(pod: Named<Pod>, events: readonly Event[]): Obstacle {
  const { conditions, initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const unscheduled = conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False');
  const waiting = [...initContainerStatuses, ...containerStatuses].find(({ state }) => state?.waiting?.message);
  const warning = eventsOf(pod, events).findLast(({ type }) => type === 'Warning');
  const why = (unscheduled ?? waiting?.state?.waiting ?? warning)?.message;
  const isOfCluster = unscheduled !== undefined || LACKS_IMAGE.test(waiting?.state?.waiting?.reason ?? '');
  return {
    text: `the pod ${pod.metadata.name} is not ready${why ? `: ${firstLine(why)}` : ''}`,
    ...(isOfCluster && { isOfCluster }),
  };
}

interface Settings extends Pick<Supervised, 'way' | 'service'> {
  readonly pod: Pod;
  readonly strategy:
    | { readonly type?: string; readonly rollingUpdate?: { readonly maxUnavailable?: unknown } }
    | undefined;
  readonly isBudgeted: boolean;
}

export function flawsOf({ way, service, pod, strategy, isBudgeted }: Settings): Supervised['flaws'] {
  const { containers } = pod.spec!;
  const unavailable = strategy?.rollingUpdate?.maxUnavailable;
  const setting =
    strategy?.type === 'Recreate' ? '`type: Recreate`' : unavailable && `\`maxUnavailable: ${unavailable}\``;
  const hasHook = containers.some(({ lifecycle }) => lifecycle?.preStop);
  const hasProbe = containers.some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe);
  const ofDrain = isBudgeted ? undefined : 'no PodDisruptionBudget prevents that';
  const ofGap = way === 'evict' ? ofDrain : setting && `its strategy has ${setting}`;
  return {
    ...(!hasHook && {
      stop: `${service} has no preStop hook, so it gets SIGTERM while Kubernetes still sends requests to it`,
    }),
    ...(!hasProbe && { start: `${service} has no readiness probe, so it gets requests as soon as it runs` }),
    ...(Boolean(ofGap) && { gap: `${service} had no ready pod, and ${ofGap}` }),
  };
}

/** Returns the oldest first. */
function eventsOf({ metadata }: Pod, events: readonly Event[]): Event[] {
  return events
    .filter(({ involvedObject }) => involvedObject.uid === metadata?.uid)
    .sort((a, b) => timeOf(a) - timeOf(b));
}

function timeOf({ series, lastTimestamp, eventTime }: Event): number {
  return Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? '');
}

function firstLine(text = ''): string {
  return text.trim().split('\n')[0]!;
}
