/** Reads the CPU time and the memory of processes: from `/proc` on Linux, from `ps` elsewhere. */
import { spawnSync } from 'node:child_process';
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
  const words = ['-o', 'rss=', '-o', 'time=', '-p', pids.join()];
  const all = process.platform === 'linux' ? pids.map(fromProc) : fromPs(String(spawnSync('ps', words).stdout));
  return {
    cpuSeconds: all.reduce((sum, each) => sum + each.cpuSeconds, 0),
    memoryBytes: all.reduce((sum, each) => sum + each.memoryBytes, 0),
  };
}

function fromProc(pid: number): ProcessUsage {
  const { ticks = 0, childTicks = 0 } = processStat(pid) ?? {};
  const kibibytes = /^RssAnon:\s*(\d+)/m.exec(textOrEmpty(`/proc/${pid}/status`))?.[1] ?? 0;
  return { cpuSeconds: (ticks + childTicks) / TICKS_PER_SECOND, memoryBytes: 1024 * Number(kibibytes) };
}

/** Parses the output of `ps`, which on macOS has lines such as `412 1:02.35`. */
export function fromPs(text: string): ProcessUsage[] {
  return [...text.matchAll(/(\d+) +([\d:.]+)/g)].map(([, kibibytes, time]) => ({
    cpuSeconds: time!.split(':').reduce((sum, part) => 60 * sum + Number(part), 0),
    memoryBytes: 1024 * Number(kibibytes),
  }));
}
