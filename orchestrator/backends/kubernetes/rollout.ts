/** Waits until the pods of a run are ready, and says what is in their way. */

import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../kit/errors.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import type { RunEvent } from '../../run/events.ts';
import type { Kubectl } from './kubectl.ts';
import { type Obstacle, obstaclesOf } from './obstacles.ts';
import { type ClusterEvent, isReady, type Machine, type Pod, RUN_LABEL } from './types.ts';

export interface RolloutOptions {
  readonly mark: string;
  readonly pods: number;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly emit: (event: RunEvent) => void;
}

/** A long start is looked at less often. */
const POLL_MS = { min: 1000, max: 5000 };
/** What is over sooner is part of every start, or has mended itself. */
const PATIENCE_MS = 15_000;
/** A line for a log, in which a passing one is not shown. */
const LINE_MS = 30_000;

/** @throws KUBERNETES */
export async function untilReady(
  kubectl: Kubectl,
  { mark, pods: total, timeoutMs, signal, emit }: RolloutOptions,
): Promise<void> {
  const startedAt = performance.now();
  let since = new Map<string, number>();
  let lineAt = startedAt;
  const said = new Set<string>();
  const pauseMs = () => Math.min(POLL_MS.max, POLL_MS.min + (performance.now() - startedAt) / 15);
  for (; ; await delay(pauseMs(), undefined, { signal })) {
    const { pods, obstacles } = await look(kubectl, mark, total, signal);
    const progress = `${pods.filter(isReady).length} of ${total} pods are ready`;
    if (pods.filter(isReady).length >= total) return;
    const now = performance.now();
    emit({ type: 'backend', label: 'kubernetes', text: progress, isPassing: now - lineAt < LINE_MS });
    if (now - lineAt >= LINE_MS) lineAt = now;
    since = new Map(obstacles.map(({ text }) => [text, since.get(text) ?? now]));
    const lasting = obstacles.filter(({ text }) => now - since.get(text)! >= PATIENCE_MS);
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
        [`${progress} after ${formatDuration(timeoutMs)}; --start-timeout waits longer`, ...why].join('\n'),
      );
    }
    for (const obstacle of lasting.filter(({ text }) => !said.has(text))) {
      said.add(obstacle.text);
      emit({ type: 'warning', message: obstacleText(obstacle) });
    }
  }
}

/** An API server may be away for minutes while a cloud enlarges it. */
async function look(
  kubectl: Kubectl,
  mark: string,
  total: number,
  signal: AbortSignal,
): Promise<{ pods: Pod[]; obstacles: Obstacle[] }> {
  try {
    const pods = await kubectl.list<Pod>(['pods', `--selector=${RUN_LABEL}=${mark}`], { signal });
    if (pods.filter(isReady).length >= total) return { pods, obstacles: [] };
    // Somebody with rights in one namespace cannot see the machines.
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

/** Events stay for an hour: those of an earlier run in the namespace, and refusals of pods that exist by now, say nothing. */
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
