/** Reads the resource usage of processes from Linux's `/proc`. On other systems these figures are left out. */
import { readFileSync } from 'node:fs';
import { processStat } from '../../orchestrator/programs/process/process_stat.ts';
import { TICKS_PER_SECOND } from '../../orchestrator/programs/process/usage.ts';

export const usageIsKnown = process.platform === 'linux';

/** @param status content of `/proc/PID/status`; bytes of memory that are in RAM */
export function parseResident(status: string): number {
  const kibibytes = /^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1];
  if (kibibytes === undefined) throw new Error('a process that has ended uses no memory');
  return Number(kibibytes) * 1024;
}

/** Seconds of CPU time of these processes together. */
export function cpuSecondsOf(pids: readonly number[]): number {
  if (!usageIsKnown) return Number.NaN;
  return pids.reduce((sum, pid) => sum + processStat(pid)!.ticks / TICKS_PER_SECOND, 0);
}

/** Seconds of CPU time of all children of this process that have ended. */
function endedChildrenCpuSeconds(): number {
  return usageIsKnown ? processStat(process.pid)!.childTicks / TICKS_PER_SECOND : Number.NaN;
}

export function residentBytes(pid: number): number {
  return usageIsKnown ? parseResident(readFileSync(`/proc/${pid}/status`, 'utf8')) : Number.NaN;
}

/** @param stat content of `/proc/stat`; seconds of CPU time that all cores together have not been idle, see proc_stat(5) */
export function parseBusy(stat: string): number {
  const [user = 0, nice = 0, system = 0, , , irq = 0, softirq = 0, steal = 0] = stat
    .split('\n', 1)[0]!
    .trim()
    .split(/\s+/)
    .slice(1)
    .map(Number);
  return (user + nice + system + irq + softirq + steal) / TICKS_PER_SECOND;
}

/** The CPU time used during an interval, in seconds. A figure that cannot be known is NaN. */
export interface Usage {
  readonly nodes: number;
  /** The CPU time of the child processes that ran beside the nodes and have exited. */
  readonly client: number;
  /** The CPU time of all processes outside the benchmark. Results are unreliable while they load the machine. */
  readonly others: number;
}

/** Starts measuring. The returned function gives the usage since this call. */
export function watchUsage(pids: readonly number[]): () => Usage {
  const look = () => ({
    nodes: cpuSecondsOf(pids),
    client: endedChildrenCpuSeconds(),
    own: cpuSecondsOf([process.pid]),
  });
  const busy = () => (usageIsKnown ? parseBusy(readFileSync('/proc/stat', 'utf8')) : Number.NaN);
  const before = { ...look(), busy: busy() };
  return () => {
    const now = look();
    const nodes = now.nodes - before.nodes;
    const client = now.client - before.client;
    return { nodes, client, others: Math.max(0, busy() - before.busy - nodes - client - (now.own - before.own)) };
  };
}
