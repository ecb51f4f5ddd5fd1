/** Waits until the pods of a run are ready, and reports why they are not. */

import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunEvent } from '../../context/events.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import type { Kubectl } from './kubectl.ts';
import { type Obstacle, obstaclesOf } from './obstacles.ts';
import { type ClusterEvent, isReady, isRunning, type Machine, type Pod, RUN_LABEL } from './types.ts';

export interface RolloutOptions {
  readonly mark: string;
  readonly pods: number;
  /** Pods may get ready only through the manifest's `setUpCluster`. It is then enough that their containers run. */
  readonly needsSetUp?: boolean;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly emit: (event: RunEvent) => void;
}

/** The polling interval, which grows as the start takes longer. */
const POLL_MS = { min: 1000, max: 5000 };
/** An obstacle is reported only after this time. Shorter ones are part of a normal start. */
const REPORT_AFTER_MS = 15_000;
/** A permanent progress line is printed this often, because a log does not show the lines that are overwritten. */
const LINE_MS = 30_000;

/** Resolves when all pods are ready. Throws KUBERNETES at a permanent obstacle, or at the timeout. */
export async function untilReady(
  kubectl: Kubectl,
  { mark, pods: total, needsSetUp, timeoutMs, signal, emit }: RolloutOptions,
): Promise<void> {
  const startedAt = performance.now();
  let since = new Map<string, number>();
  let lineAt = startedAt;
  const reported = new Set<string>();
  const pauseMs = () => Math.min(POLL_MS.max, POLL_MS.min + (performance.now() - startedAt) / 15);
  for (; ; await delay(pauseMs(), undefined, { signal })) {
    const { pods, obstacles } = await poll(kubectl, mark, total, signal);
    const progress = `${pods.filter(isReady).length} of ${total} pods are ready`;
    if (pods.filter(needsSetUp ? isRunning : isReady).length >= total) return;
    const now = performance.now();
    emit({ type: 'backend', label: 'kubernetes', text: progress, isPassing: now - lineAt < LINE_MS });
    if (now - lineAt >= LINE_MS) lineAt = now;
    since = new Map(obstacles.map(({ text }) => [text, since.get(text) ?? now]));
    const lasting = obstacles.filter(({ text }) => now - since.get(text)! >= REPORT_AFTER_MS);
    const final = lasting.find(({ isFinal }) => isFinal);
    if (final !== undefined) throw new GamedayError('KUBERNETES', obstacleText(final));
    if (now - startedAt > timeoutMs) {
      const waiting = pods.filter((pod) => !isReady(pod)).map(({ metadata }) => metadata.name);
      const why =
        obstacles.length > 0
          ? obstacles.map(obstacleText)
          : [`not ready: ${waiting.slice(0, 10).join(', ')}; see logs/pods.log of the run`];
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

/** Lists pods and obstacles. A failed request is only an obstacle: an API server may be away for minutes while a cloud resizes it. */
async function poll(
  kubectl: Kubectl,
  mark: string,
  total: number,
  signal: AbortSignal,
): Promise<{ pods: Pod[]; obstacles: Obstacle[] }> {
  try {
    const pods = await kubectl.list<Pod>(['pods', `--selector=${RUN_LABEL}=${mark}`], { signal });
    if (pods.filter(isReady).length >= total) return { pods, obstacles: [] };
    // A user with rights in one namespace cannot list the machines.
    const machines = pods.some(({ spec }) => spec.nodeName === undefined)
      ? await kubectl.list<Machine>(['nodes'], { signal }).catch(() => [])
      : [];
    return {
      pods,
      obstacles: obstaclesOf(pods, await eventsOf(kubectl, mark, pods.length < total, signal), machines),
    };
  } catch (error) {
    signal.throwIfAborted();
    return { pods: [], obstacles: [{ text: 'the cluster does not answer', detail: messageOf(error), isFinal: false }] };
  }
}

export function obstacleText({ text, detail }: Obstacle): string {
  return `${text}\n  ${detail}`;
}

/** The events about the run's objects. Events stay for an hour, so those of earlier runs and refusals of pods that now exist are left out. */
async function eventsOf(
  kubectl: Kubectl,
  mark: string,
  lacksPods: boolean,
  signal: AbortSignal,
): Promise<ClusterEvent[]> {
  const [events, own] = await Promise.all([
    kubectl.list<ClusterEvent>(
      ['events', '--field-selector=reason!=Scheduled,reason!=Pulled,reason!=Created,reason!=Started'],
      { signal },
    ),
    kubectl.run(
      [
        'get',
        'statefulsets,pods,persistentvolumeclaims',
        `--selector=${RUN_LABEL}=${mark}`,
        '--output=jsonpath={.items[*].metadata.uid}',
      ],
      { signal },
    ),
  ]);
  const uids = new Set(own.split(' '));
  return events.filter(
    ({ reason, involvedObject }) => uids.has(involvedObject.uid ?? '') && (lacksPods || reason !== 'FailedCreate'),
  );
}
