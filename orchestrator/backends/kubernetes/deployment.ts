/** Creates the objects of a copy stage by stage, and waits until its pods are ready. */

import { writeFileSync } from 'node:fs';
import type { Job } from 'kubernetes-types/batch/v1.d.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { GamedayError } from '../../model/error.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { titleOf } from './copy/kinds.ts';
import { type Kubectl, listOf } from './kubectl.ts';
import { podCount } from './objects.ts';
import { refusal } from './obstacles.ts';
import { obstacleText, type RolloutOptions, untilReady } from './rollout.ts';
import { RUN_LABEL } from './types.ts';

export interface DeploymentOptions extends Omit<RolloutOptions, 'pods' | 'jobs'> {
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  readonly operated?: readonly string[] | undefined;
  /** See `Copy`. */
  readonly hasWaves?: boolean;
  /** Gets the pods' output if they do not get ready. */
  readonly logFile: string;
}

const LOGS_MS = 60_000;

/**
 * As with Helm, a stage begins when the hooks before it have completed. It does not wait for the pods of workloads, which may need
 * a later hook to get ready.
 * @throws KUBERNETES
 */
export async function deploy(
  kubectl: Kubectl,
  stages: readonly (readonly KubernetesObject[])[],
  options: DeploymentOptions,
): Promise<void> {
  const { signal, mark, logFile, operated } = options;
  try {
    const made: KubernetesObject[] = [];
    for (const stage of stages.filter((objects) => objects.length > 0)) {
      await create(kubectl, stage, made, signal);
      made.push(...stage);
      const jobs = stage.filter(isJob);
      const pods = options.isRunner ? 1 : podCount(made, operated);
      if (options.isRunner) await untilReady(kubectl, { ...options, pods, jobs: [] });
      else if (options.hasWaves || made.length === stages.flat().length)
        await untilReady(kubectl, { ...options, pods, jobs: made.filter(isJob) });
      else if (jobs.length > 0 && podCount(stage, operated) === 0)
        await untilReady(kubectl, { ...options, pods: 0, jobs });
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
async function create(
  kubectl: Kubectl,
  objects: readonly KubernetesObject[],
  made: readonly KubernetesObject[],
  signal: AbortSignal,
) {
  const existing = new Set(['ServiceAccount default', ...made.map(titleOf)]);
  // Helm 3 accepts an unknown field and a repeated variable, too, which `apply --server-side` would refuse.
  for (const [verb, some] of Map.groupBy(objects, (object) => (existing.has(titleOf(object)) ? 'replace' : 'create')))
    await kubectl.run([verb, '--validate=warn', '--filename=-'], { input: listOf(some), signal }).catch((error) => {
      const obstacle = refusal(messageOf(error));
      throw obstacle === undefined ? error : new GamedayError('KUBERNETES', obstacleText(obstacle));
    });
}

function isJob(object: KubernetesObject): boolean {
  return object.kind === 'Job' ? !(object as Job).spec?.suspend : object.kind === 'Pod' && podCount([object]) === 0;
}
