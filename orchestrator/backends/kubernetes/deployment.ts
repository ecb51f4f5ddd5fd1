/** Creates the objects of a copy stage by stage, and waits until its pods are ready. */

import { writeFileSync } from 'node:fs';
import { messageOf } from '../../../basics/message_of.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { GamedayError } from '../../model/error.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { type Kubectl, listOf } from './kubectl.ts';
import { podCount } from './objects.ts';
import { refusal } from './obstacles.ts';
import { obstacleText, type RolloutOptions, untilReady } from './rollout.ts';
import { RUN_LABEL } from './types.ts';

export interface DeploymentOptions extends Omit<RolloutOptions, 'pods' | 'jobs'> {
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  readonly operated?: readonly string[] | undefined;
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
    for (const stage of stages.filter((objects) => objects.length > 0)) {
      await apply(kubectl, stage, signal);
      const jobs = stage.filter(isJob);
      const isHook = jobs.length > 0 && podCount(stage, operated) === 0 && stage !== stages.at(-1);
      if (isHook) await untilReady(kubectl, { ...options, pods: 0, jobs });
    }
    const all = stages.flat();
    const wanted = options.isRunner
      ? { pods: 1, jobs: [] }
      : { pods: podCount(all, operated), jobs: all.filter(isJob) };
    await untilReady(kubectl, { ...options, ...wanted });
  } catch (error) {
    // Save the logs now, since the pods are about to be removed.
    const words = ['logs', `--selector=${RUN_LABEL}=${mark}`, '--all-containers', '--prefix', '--tail=100'];
    const logs = await kubectl.run([...words, '--ignore-errors'], { signal, timeoutMs: LOGS_MS }).catch(messageOf);
    writeFileSync(logFile, mask(logs, 'values'));
    throw error;
  }
}

/** A hook may have the name of an object of a later stage, which then replaces it. */
async function apply(kubectl: Kubectl, objects: readonly KubernetesObject[], signal: AbortSignal): Promise<void> {
  // Helm does not refuse an unknown field either.
  const words = ['apply', '--server-side', '--force-conflicts', '--validate=warn', '--filename=-'];
  await kubectl.run(words, { input: listOf(objects), signal }).catch((error: unknown) => {
    const obstacle = refusal(messageOf(error));
    throw obstacle === undefined ? error : new GamedayError('KUBERNETES', obstacleText(obstacle));
  });
}

function isJob(object: KubernetesObject): boolean {
  return object.kind === 'Job' || (object.kind === 'Pod' && podCount([object]) === 0);
}
