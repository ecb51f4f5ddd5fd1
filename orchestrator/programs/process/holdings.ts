/** Reads from `/proc` what processes hold, and their limits. */

import { statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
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

/** Returns undefined if there is no limit, or no such process. */
export function softLimit(pid: number, of: 'open files' | 'processes'): number | undefined {
  const limit = new RegExp(`^Max ${of} +(\\d+)`, 'm').exec(textOrEmpty(`/proc/${pid}/limits`))?.[1];
  return limit === undefined ? undefined : Number(limit);
}
