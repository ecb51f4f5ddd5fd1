/** What a gate reads of the pods: their images and machines, and their CPU time and memory. */

import { listText } from '../../../../basics/list_text.ts';
import type { Usage } from '../../../members/member.ts';
import type { Cluster } from '../../../members/types.ts';
import { runScript } from './pod_commands.ts';
import type { PodCopy } from './pod_copy.ts';
import { mainName, mainOf, type PodMember } from './pod_member.ts';

/** The container's own control group, of version 2 or 1. The kubelet's figures are too old for a load of seconds. */
const COUNTERS = 'cd /sys/fs/cgroup && cat cpu.stat memory.stat cpuacct/cpuacct.usage memory/memory.stat /proc/net/dev';
const READ_MS_MAX = 30_000;

/** Each reading starts a shell in a container, which is too costly for a run, since that asks every second. */
export async function withGauges(cluster: Cluster, { api, members, run }: PodCopy): Promise<Cluster> {
  const read = ({ pod }: PodMember) =>
    runScript(api, pod!.metadata.name, mainName(pod!), COUNTERS, AbortSignal.timeout(READ_MS_MAX)).then(
      ({ output }) => usageIn(output),
      () => undefined,
    );
  const unread = new Set<string>();
  for (const member of members) {
    if ((await read(member)) === undefined) unread.add(member.workload);
    else member.usage = () => read(member);
  }
  const message = `CPU time and memory leave out ${listText([...unread])}: reading them needs a shell in the image`;
  if (unread.size > 0) run.options.emit({ type: 'warning', message });
  const ingredients = async () =>
    [...Map.groupBy(members, ({ workload }) => workload)].map(([service, replicas]) => {
      const pod = replicas[0]!.pod!;
      const { image } = pod.spec!.containers.find(({ name }) => name === mainName(pod))!;
      const machines = [...new Set(replicas.map((each) => each.pod!.spec!.nodeName!))].sort();
      // One image may be known under several repositories.
      const imageContent = mainOf(pod)!.imageID.replace(/.*@/, '');
      return { service, image, imageContent, machines, builtFrom: [], mounted: [], settings: {} };
    });
  return { ...cluster, ingredients };
}

export function usageIn(counters: string): Usage | undefined {
  const number = (label: string) => Number(new RegExp(`^${label}(\\d+)`, 'm').exec(counters)?.[1]);
  const cpuSeconds = number('usage_usec ') / 1e6 || number('') / 1e9;
  const memoryBytes = number('(?:anon|total_rss) ') + number('shmem ') || undefined;
  return cpuSeconds > 0 ? { cpuSeconds, memoryBytes, receivedBytes: number(' *eth0: *') || undefined } : undefined;
}
