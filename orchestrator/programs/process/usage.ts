/** Reads the CPU time and the memory of processes: from `/proc` on Linux, from `ps` elsewhere. */
import { execFile, spawnSync } from 'node:child_process';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { processStat } from './process_stat.ts';

/** The unit of the times in /proc/PID/stat, on every Linux. */
export const TICKS_PER_SECOND = 100;

export interface ProcessUsage {
  /** On Linux this includes the children that have ended. */
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

export function usageOfProcesses(pids: readonly number[]): ProcessUsage {
  if (process.platform === 'linux') return total(pids.flatMap(fromProc));
  return total(fromPs(String(spawnSync('ps', psWords(pids)).stdout)));
}

/** Does not block while `ps` runs. Resolves with undefined if none of the processes is alive. */
export async function usageOfLiving(pids: readonly number[]): Promise<ProcessUsage | undefined> {
  const all = process.platform === 'linux' ? pids.flatMap(fromProc) : fromPs(await askPs(pids));
  return all.length === 0 ? undefined : total(all);
}

function total(all: readonly ProcessUsage[]): ProcessUsage {
  return {
    cpuSeconds: all.reduce((sum, each) => sum + each.cpuSeconds, 0),
    memoryBytes: all.reduce((sum, each) => sum + each.memoryBytes, 0),
  };
}

function fromProc(pid: number): ProcessUsage[] {
  const stat = processStat(pid);
  if (stat === undefined) return [];
  // What has leaked is never used again, and so is the first to be swapped out.
  const parts = textOrEmpty(`/proc/${pid}/status`).matchAll(/^(?:RssAnon|VmSwap):\s*(\d+)/gm);
  const kibibytes = [...parts].reduce((sum, [, part]) => sum + Number(part), 0);
  return [{ cpuSeconds: (stat.ticks + stat.childTicks) / TICKS_PER_SECOND, memoryBytes: 1024 * kibibytes }];
}

/** `ps` may fail if one of the processes has ended, and still lists the others. */
function askPs(pids: readonly number[]): Promise<string> {
  return new Promise((resolve) => execFile('ps', psWords(pids), (_, stdout) => resolve(stdout)));
}

function psWords(pids: readonly number[]): string[] {
  return ['-o', 'rss=', '-o', 'time=', '-p', pids.join()];
}

/** Parses the output of `ps`, which on macOS has lines such as `412 1:02.35`. */
export function fromPs(text: string): ProcessUsage[] {
  return [...text.matchAll(/(\d+) +([\d:.]+)/g)].map(([, kibibytes, time]) => ({
    cpuSeconds: time!.split(':').reduce((sum, part) => 60 * sum + Number(part), 0),
    memoryBytes: 1024 * Number(kibibytes),
  }));
}
