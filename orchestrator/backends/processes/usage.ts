/** What the processes of a member use. Without `/proc`, only the processor time, the memory and the disk are known. */

import { freemem } from 'node:os';
import { memoryLimitBytes } from '../../../basics/memory_limit.ts';
import type { Usage } from '../../members/member.ts';
import type { Disk } from '../../programs/disk/disk.ts';
import { bytesIn, type DiskUse, fileSystemUse } from '../../programs/disk/disk_use.ts';
import { descriptorsOf, type Holdings, threadLimit, threadsOf, writtenBy } from '../../programs/process/holdings.ts';
import { usageOfLiving } from '../../programs/process/usage.ts';

/** The processor time for a member and for each of its processes with `/proc`, and for one run of `ps`. */
const COST_MS = { member: 0.8, process: 0.25, ps: 3 };

interface Measured {
  /** The id of its command's process. */
  readonly pid: number;
  readonly disk: Disk | undefined;
  readonly dataDirectory: string;
  readonly hasOwnNetwork: boolean;
}

export async function usageOfMember(pids: readonly number[], member: Measured): Promise<Usage | undefined> {
  const { pid, disk, dataDirectory, hasOwnNetwork } = member;
  const usage = await usageOfLiving(pids);
  if (usage === undefined) return undefined;
  const hasProc = process.platform === 'linux';
  return {
    ...usage,
    probes: {
      life: String(pid),
      costMs: hasProc ? COST_MS.member + COST_MS.process * pids.length : COST_MS.ps,
      holdings: async () => (hasProc ? holdingsOf(pids, usage.memoryBytes) : {}),
      connections: (tables) => (hasOwnNetwork ? tables.around(pids[0]!) : tables.heldBy(pids)),
      disk: (signal) => diskUse(disk, dataDirectory, signal),
    },
  };
}

async function holdingsOf(pids: readonly number[], memoryBytes: number): Promise<Holdings> {
  const threads = threadsOf(pids);
  return {
    ...(await descriptorsOf(pids)),
    threads,
    maxThreads: threads && threadLimit(pids[0]!, threads),
    writtenBytes: writtenBy(pids),
    memoryLimitBytes: memoryBytes + freemem(),
    // The members are in the control group of this process.
    sharedMemoryBytes: memoryLimitBytes(),
  };
}

/** A disk of the member's own is not walked, since that would keep a fault from unmounting it. */
async function diskUse(disk: Disk | undefined, folder: string, signal: AbortSignal): Promise<DiskUse> {
  if (disk?.fault !== undefined) return {};
  const whole = await fileSystemUse(folder);
  if (disk !== undefined || whole.diskBytes === undefined) return whole;
  return { ...whole, diskBytes: await bytesIn([folder], signal) };
}
