/** Measures what the services of a cluster use during a load. */

import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { Usage } from '../../members/member.ts';
import type { Cluster } from '../../members/types.ts';
import { serviceOf } from '../../model/members.ts';
import { pagesOf, readCounters } from './counters.ts';

export type ByService<T> = ReadonlyMap<string, T>;

/** The returned function gives the usage since this call, or undefined if that of a running member could not be read. */
export async function watchUsage({ all }: Cluster): Promise<() => Promise<ByService<Usage> | undefined>> {
  const members = all.filter(({ state, member }) => state === 'running' && member.usage !== undefined);
  const read = () => Promise.all(members.map(({ member }) => member.usage?.()));
  const first = await read();
  return async () => {
    const services = new Map<string, Usage>();
    for (const [index, after] of (await read()).entries()) {
      const [member, before] = [members[index]!, first[index]];
      if (member.state !== 'running') continue;
      if (before === undefined || after === undefined) return undefined;
      const { cpuSeconds = 0, memoryBytes = 0, receivedBytes = 0 } = services.get(serviceOf(member.label)) ?? {};
      services.set(serviceOf(member.label), {
        cpuSeconds: cpuSeconds + Math.max(0, after.cpuSeconds - before.cpuSeconds),
        memoryBytes: after.memoryBytes && memoryBytes + after.memoryBytes,
        receivedBytes: after.receivedBytes && receivedBytes + after.receivedBytes - (before.receivedBytes ?? 0),
      });
    }
    return members.length === 0 ? undefined : services;
  };
}

/** The returned function gives the increase of each series since this call. A service is left out unless all its pages are sound. */
export async function watchCounters(
  cluster: Cluster,
  manifest: SystemManifest,
  signal: AbortSignal,
  note: (text: string) => void,
): Promise<() => Promise<ByService<ReadonlyMap<string, number>>>> {
  const pages = pagesOf(cluster, manifest);
  const problems = new Map<string, string>();
  const read = () =>
    Promise.all(
      pages.map((page) =>
        readCounters(page, signal).catch((error) => void problems.set(page.service, error.code ?? messageOf(error))),
      ),
    );
  const first = await read();
  return async () => {
    const services = new Map(pages.map(({ service }) => [service, new Map<string, number>()]));
    for (const [index, counters = []] of (await read()).entries()) {
      const { service } = pages[index]!;
      const sums = services.get(service)!;
      for (const [series, value] of counters) {
        const increase = value - (first[index]?.get(series) ?? 0);
        if (increase < 0) problems.set(service, 'they decreased, which happens if each worker has its own counters');
        sums.set(series, increase + (sums.get(series) ?? 0));
      }
    }
    signal.throwIfAborted();
    for (const [service, problem] of problems) {
      services.delete(service);
      note(`the counters of ${service} could not be read (${problem})`);
    }
    return services;
  };
}
