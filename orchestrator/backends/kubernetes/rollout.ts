/** Waits until the pods of a run are ready and its Jobs complete, and reports why they are not. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Job } from 'kubernetes-types/batch/v1.d.ts';
import type { Event, Node as Machine, Pod } from 'kubernetes-types/core/v1.d.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunEvent } from '../../context/events.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { isReady, type KubernetesObject, type Named, ofKind } from '../../model/kubernetes.ts';
import type { Kubectl } from './kubectl.ts';
import { jobObstacle, type Obstacle, obstaclesOf } from './obstacles.ts';

/** What has to be ready or complete. */
export interface Goal {
  /** The number of pods that have to be ready. It is 0 if only Jobs are waited for. */
  readonly pods: number;
  /** The Jobs and single pods that have to complete. */
  readonly jobs: readonly KubernetesObject[];
  isAwaited(pod: Named<Pod>): boolean;
  /** Replaces the count of ready pods in the progress line. */
  readonly progress?: string;
}

export interface RolloutOptions extends Goal {
  /** Pods may get ready only through the manifest's `setUpCluster`. It is then enough that their containers run. */
  readonly needsSetUp?: boolean;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly emit: (event: RunEvent) => void;
}

interface State {
  readonly progress: string;
  /** The names of the pods and Jobs that are waited for. Undefined when all are done. */
  readonly waiting: readonly string[] | undefined;
  readonly obstacles: readonly Obstacle[];
}

/** The polling interval, which grows as the start takes longer. */
const POLL_MS = { min: 400, max: 5000 };
/** Events are listed only after this time. */
const NORMAL_MS = 5000;
/** An obstacle is reported only after this time. Shorter ones are part of a normal start. */
const REPORT_AFTER_MS = 15_000;
/** A permanent progress line is printed this often, because a log does not show the lines that are overwritten. */
const LINE_MS = 30_000;

/** Throws KUBERNETES at a permanent obstacle, or at the timeout. */
export async function untilReady(kubectl: Kubectl, options: RolloutOptions): Promise<void> {
  const { timeoutMs, signal, emit } = options;
  const startedAt = performance.now();
  let since = new Map<string, number>();
  let lineAt = startedAt;
  const reported = new Set<string>();
  const pauseMs = () => Math.min(POLL_MS.max, POLL_MS.min + (performance.now() - startedAt) / 15);
  for (; ; await delay(pauseMs(), undefined, { signal })) {
    const { progress, waiting, obstacles } = await poll(kubectl, options, performance.now() - startedAt > NORMAL_MS);
    if (waiting === undefined) return;
    const now = performance.now();
    emit({ type: 'backend', label: 'kubernetes', text: progress, isPassing: now - lineAt < LINE_MS });
    if (now - lineAt >= LINE_MS) lineAt = now;
    since = new Map(obstacles.map(({ text }) => [text, since.get(text) ?? now]));
    const lasting = obstacles.filter(({ text }) => now - since.get(text)! >= REPORT_AFTER_MS);
    const final = lasting.find(({ isFinal }) => isFinal);
    if (final !== undefined) throw new GamedayError('KUBERNETES', obstacleText(final));
    if (now - startedAt > timeoutMs) {
      const why =
        obstacles.length > 0
          ? obstacles.map(obstacleText)
          : [
              `not ready: ${waiting.slice(0, 10).join(', ') || 'pods that were never created'}; see logs/pods.log of the run`,
            ];
      throw new GamedayError(
        'KUBERNETES',
        [`${progress} after ${formatDuration(timeoutMs)}; raise --start-timeout to wait longer`, ...why].join('\n'),
      );
    }
    for (const obstacle of lasting.filter(({ text }) => !reported.has(text))) {
      reported.add(obstacle.text);
      emit({ type: 'warning', message: obstacleText(obstacle) });
    }
  }
}

/** A failed request is only an obstacle: an API server may be away for minutes while a cloud resizes it. */
async function poll(kubectl: Kubectl, options: RolloutOptions, isLate: boolean): Promise<State> {
  const { signal } = options;
  try {
    const objects = await kubectl.list([options.jobs.length > 0 ? 'pods,jobs' : 'pods'], { signal });
    const state = stateOf(objects, options);
    if (state.waiting === undefined || !isLate) return state;
    const pods = ofKind<Pod>(objects, 'Pod');
    // A user with rights in one namespace cannot list the machines.
    const machines = pods.some(({ spec }) => spec!.nodeName === undefined)
      ? await kubectl.list<Named<Machine>>(['nodes'], { signal }).catch(() => [])
      : [];
    const events = await eventsOf(kubectl, signal);
    return { ...state, obstacles: [...state.obstacles, ...obstaclesOf(pods, events, machines)] };
  } catch (error) {
    signal.throwIfAborted();
    const obstacle = { text: 'the cluster does not answer', detail: messageOf(error), isFinal: false };
    return { progress: 'waiting for the cluster', waiting: [], obstacles: [obstacle] };
  }
}

/** @param objects the pods and Jobs of the namespace */
export function stateOf(
  objects: readonly KubernetesObject[],
  { pods: total, jobs, isAwaited, progress, needsSetUp }: Goal & Pick<RolloutOptions, 'needsSetUp'>,
): State {
  const all = ofKind<Pod>(objects, 'Pod');
  const pods = all.filter((pod) => isAwaited(pod) && !pod.metadata.deletionTimestamp);
  const unready = pods.filter((pod) => !(needsSetUp ? isRunning(pod) : isReady(pod)));
  const present = jobs.map(
    (job) => objects.find(({ kind, metadata }) => kind === job.kind && metadata.name === job.metadata.name) ?? job,
  );
  const unfinished = present.filter((job) => !hasCompleted(job));
  const waiting = [...unfinished, ...unready].map(({ metadata }) => metadata.name);
  // A DaemonSet counts as one pod, however many machines there are.
  const counted = new Set(
    pods.map(
      ({ metadata }) => metadata.ownerReferences?.find(({ kind }) => kind === 'DaemonSet')?.uid ?? metadata.name,
    ),
  );
  const ofPods = `${pods.length - unready.length} of ${Math.max(total, pods.length)} pods are ready`;
  const ofJobs = unfinished.map(({ kind, metadata }) => `the ${kind} ${metadata.name} is running`);
  return {
    progress: progress ?? [...(total > 0 ? [ofPods] : []), ...ofJobs].join(', '),
    waiting: waiting.length === 0 && counted.size >= total ? undefined : waiting,
    obstacles: ofKind<Job>(unfinished, 'Job').flatMap((job) => jobObstacle(job, all) ?? []),
  };
}

function hasCompleted(object: KubernetesObject): boolean {
  const { status } = object as Job & Pod;
  return status?.phase === 'Succeeded' || status?.completionTime !== undefined;
}

function isRunning({ status }: Pod): boolean {
  return status?.containerStatuses?.every(({ state }) => state?.running !== undefined) === true;
}

export function obstacleText({ text, detail }: Obstacle): string {
  return `${text}\n  ${detail}`;
}

/** Events stay for an hour, so those of objects that have gone are left out, and the refusals of workloads that have their pods. */
async function eventsOf(kubectl: Kubectl, signal: AbortSignal): Promise<Named<Event>[]> {
  const [events, objects] = await Promise.all([
    kubectl.list<Named<Event>>(
      ['events', '--field-selector=reason!=Scheduled,reason!=Pulled,reason!=Created,reason!=Started'],
      { signal },
    ),
    kubectl.list<Named<{ spec?: { replicas?: number }; status?: { replicas?: number } }>>(
      ['statefulsets,replicasets,daemonsets,jobs,pods,persistentvolumeclaims'],
      { signal },
    ),
  ]);
  return events.filter(({ reason, involvedObject }) => {
    const object = objects.find(({ metadata }) => metadata.uid === involvedObject.uid);
    const hasItsPods = object?.spec?.replicas !== undefined && object.spec.replicas === object.status?.replicas;
    return object !== undefined && !(reason === 'FailedCreate' && hasItsPods);
  });
}
