/** Follows the bytes that pods receive. The kubelet's figures are too old for a load of seconds. */

import { createInterface } from 'node:readline';
import { messageOf } from '../../../../basics/message_of.ts';
import { type Step, stepRecorder } from '../../../members/front.ts';
import { GAMEDAY } from '../types.ts';
import type { PodCopy } from './pod_copy.ts';
import { mainName, type PodMember } from './pod_member.ts';

/** Prints the machine's clock and the pod's network counters on one line each second, until nobody reads them. */
const READINGS = 'while echo $(cat /proc/uptime /proc/net/dev) && sleep 1; do :; done';
const RETRY_MS = 3000;
const FIRST_ATTEMPTS = 5;

/** Returns a list that grows by a step each second. It stays empty if the pod has no shell, and the verdict then says so. */
export function followPod(
  { api, signal }: Pick<PodCopy, 'api' | 'signal'>,
  member: Pick<PodMember, 'pod'>,
  warn: (message: string) => void,
): Step[] {
  const steps: Step[] = [];
  const read = async () => {
    const pod = member.pod!;
    const container = pod.spec!.initContainers?.some(({ name }) => name === GAMEDAY) ? GAMEDAY : mainName(pod);
    // A signal of its own keeps the listeners of many pods off the cluster's signal.
    const { stdout } = await api.exec(pod.metadata.name, container, ['sh', '-c', READINGS], AbortSignal.any([signal]));
    const record = stepRecorder(steps);
    for await (const line of createInterface(stdout))
      record(Number(/ eth0: *(\d+)/.exec(line)?.[1]), 1000 * Number.parseFloat(line));
  };
  // A fault may end the container or replace the pod, so a reading that has worked once begins anew.
  const follow = async (attempt: number) => {
    if (signal.aborted) return;
    const error = await read().catch(messageOf);
    if (steps.length > 0 || attempt < FIRST_ATTEMPTS) setTimeout(() => follow(attempt + 1), RETRY_MS).unref();
    else if (error) warn(`cannot read the bytes that ${member.pod?.metadata.name} receives: ${error}`);
  };
  void follow(1);
  return steps;
}
