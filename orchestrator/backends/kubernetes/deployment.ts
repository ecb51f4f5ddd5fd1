/** Creates the objects of a copy stage by stage, and waits until its pods are ready. */

import { writeFileSync } from 'node:fs';
import type { Job } from 'kubernetes-types/batch/v1.d.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { GamedayError } from '../../model/error.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { titleOf } from './copy/kinds.ts';
import type { Copy } from './copy/objects.ts';
import { type Kubectl, listOf } from './kubectl.ts';
import { podCount } from './objects.ts';
import { refusal } from './obstacles.ts';
import { type Goal, obstacleText, type RolloutOptions, untilReady } from './rollout.ts';
import { isRunner, RUN_LABEL } from './types.ts';

export interface DeploymentOptions extends Omit<RolloutOptions, keyof Goal> {
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  /** Gets the pods' output if they do not get ready. */
  readonly logFile: string;
}

interface Stage {
  readonly objects: readonly KubernetesObject[];
  /** Without a goal, the next stage begins at once. */
  readonly goal: Goal | undefined;
}

const LOGS_MS = 60_000;

/**
 * As with Helm, a stage begins when the hooks before it have completed. It does not wait for the pods of workloads, which may need
 * a later hook to get ready.
 */
export function withGoals(stages: Copy['stages'], hasWaves = false, operated?: readonly string[]): Stage[] {
  const filled = stages.filter((objects) => objects.length > 0);
  return filled.map((objects, place) => {
    const isWhole = hasWaves || place === filled.length - 1;
    const awaited = isWhole ? filled.slice(0, place + 1).flat() : objects;
    const [pods, jobs] = [podCount(awaited, operated), awaited.filter(isJob)];
    const isAwaited: Goal['isAwaited'] = (pod) => pods > 0 && pod.spec!.restartPolicy === 'Always' && !isRunner(pod);
    return { objects, goal: isWhole || (jobs.length > 0 && pods === 0) ? { pods, jobs, isAwaited } : undefined };
  });
}

/** @throws KUBERNETES */
export async function deploy(kubectl: Kubectl, stages: readonly Stage[], options: DeploymentOptions): Promise<void> {
  const { signal, mark, logFile } = options;
  try {
    const made: KubernetesObject[] = [];
    for (const { objects, goal } of stages) {
      await create(kubectl, objects, made, signal);
      made.push(...objects);
      if (goal !== undefined) await untilReady(kubectl, { ...options, ...goal });
    }
  } catch (error) {
    // Save the logs now, since the pods are about to be removed.
    const words = ['logs', `--selector=${RUN_LABEL}=${mark}`, '--all-containers', '--prefix', '--tail=100'];
    const logs = await kubectl.run([...words, '--ignore-errors'], { signal, timeoutMs: LOGS_MS }).catch(messageOf);
    writeFileSync(logFile, mask(logs, 'values'));
    throw error;
  }
}

/** A hook may have the name of an object of a later stage, which then replaces it. So does a chart's own default account. */
export function replaces(object: KubernetesObject, earlier: readonly KubernetesObject[]): boolean {
  return ['ServiceAccount default', ...earlier.map(titleOf)].includes(titleOf(object));
}

async function create(
  kubectl: Kubectl,
  objects: readonly KubernetesObject[],
  made: readonly KubernetesObject[],
  signal: AbortSignal,
) {
  // Helm 3 accepts an unknown field and a repeated variable, too, which `apply --server-side` would refuse.
  for (const [verb, some] of Map.groupBy(objects, (object) => (replaces(object, made) ? 'replace' : 'create')))
    await kubectl.run([verb, '--validate=warn', '--filename=-'], { input: listOf(some), signal }).catch((error) => {
      const obstacle = refusal(messageOf(error));
      throw obstacle === undefined ? error : new GamedayError('KUBERNETES', obstacleText(obstacle));
    });
}

function isJob(object: KubernetesObject): boolean {
  return object.kind === 'Job' ? !(object as Job).spec?.suspend : object.kind === 'Pod' && podCount([object]) === 0;
}
