/** Reads from `/proc` what processes hold, and their limits. */

import { statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { textOrEmpty } from '../../../basics/or_undefined.ts';

export interface Holdings {
  readonly openFds?: number | undefined;
  /** `maxFds - openFds` is what the process that is closest to its limit can still open. */
  readonly maxFds?: number | undefined;
  readonly threads?: number | undefined;
  readonly maxThreads?: number | undefined;
  readonly cpuLimitCores?: number | undefined;
  readonly memoryLimitBytes?: number | undefined;
  /** A limit for the memory of all members together. */
  readonly sharedMemoryBytes?: number | undefined;
  /** What the processes have written to any disk since they started. */
  readonly writtenBytes?: number | undefined;
}

/** The descriptors are unknown if those of one process are, as with another user's before Linux 6.2. */
export async function descriptorsOf(pids: readonly number[]): Promise<Pick<Holdings, 'openFds' | 'maxFds'>> {
  let openFds = 0;
  let headroom = Number.POSITIVE_INFINITY;
  for (const pid of pids) {
    const count = await countDescriptors(pid);
    if (count === undefined) return {};
    openFds += count;
    headroom = Math.min(headroom, (softLimit(pid, 'open files') ?? Number.POSITIVE_INFINITY) - count);
  }
  if (openFds === 0) return {};
  return { openFds, maxFds: Number.isFinite(headroom) ? openFds + headroom : undefined };
}

async function countDescriptors(pid: number): Promise<number | undefined> {
  const folder = `/proc/${pid}/fd`;
  try {
    // Since Linux 6.2, the size of the folder is the number of its entries.
    return statSync(folder).size || (await readdir(folder)).length;
  } catch (error) {
    return hasEnded(error) ? 0 : undefined;
  }
}

/** Whether an error of `/proc` means that the process is gone. */
export function hasEnded(error: unknown): boolean {
  return ['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '');
}

export function threadsOf(pids: readonly number[]): number | undefined {
  const counts = pids.map((pid) => Number(/^Threads:\s*(\d+)/m.exec(textOrEmpty(`/proc/${pid}/status`))?.[1] ?? 0));
  return counts.reduce((sum, count) => sum + count, 0) || undefined;
}

/**
 * Returns how many threads the processes can have in all. The user's limit, each control group above them, and the kernel's
 * tables all enforce one. Of the last two, they have what others leave.
 */
export function threadLimit(pid: number, threads: number): number | undefined {
  const number = (file: string) => Number.parseInt(textOrEmpty(file), 10);
  const ofMachine = Number(/\/(\d+)/.exec(textOrEmpty('/proc/loadavg'))?.[1]);
  const left = ['threads-max', 'pid_max'].map((name) => number(`/proc/sys/kernel/${name}`) - ofMachine);
  const groups = textOrEmpty(`/proc/${pid}/cgroup`);
  const [, hierarchy = '', path = ''] = /^\d+:(pids):(.*)/m.exec(groups) ?? /^0:():(.*)/m.exec(groups) ?? [];
  for (const parts = path.split('/'); parts.length > 0; parts.pop()) {
    const folder = join('/sys/fs/cgroup', hierarchy, ...parts);
    left.push(number(`${folder}/pids.max`) - number(`${folder}/pids.current`));
  }
  const limits = [...left.map((count) => threads + count), softLimit(pid, 'processes')!].filter(Number.isFinite);
  return limits.length === 0 ? undefined : Math.min(...limits);
}

/** A file that is deleted before it reaches the disk does not count. The children that have ended do. */
export function writtenBy(pids: readonly number[]): number | undefined {
  const counts = pids.flatMap((pid) => {
    const found = /^write_bytes: (\d+)\ncancelled_write_bytes: (\d+)/m.exec(textOrEmpty(`/proc/${pid}/io`));
    return found === null ? [] : Number(found[1]) - Number(found[2]);
  });
  return counts.length === 0 ? undefined : counts.reduce((sum, count) => sum + count, 0);
}

/** Returns undefined if there is no limit, or no such process. */
function softLimit(pid: number, of: 'open files' | 'processes'): number | undefined {
  const limit = new RegExp(`^Max ${of} +(\\d+)`, 'm').exec(textOrEmpty(`/proc/${pid}/limits`))?.[1];
  return limit === undefined ? undefined : Number(limit);
}
