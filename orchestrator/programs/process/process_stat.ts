import { readFileSync } from 'node:fs';

/** The CPU time from `/proc/<pid>/stat`. Times are in ticks of 10 ms. */
export interface ProcessStat {
  readonly ticks: number;
  /** The CPU time of its children that have ended. */
  readonly childTicks: number;
}

/** Reads the statistics of a process; undefined if it has ended. */
export function processStat(pid: number, proc = '/proc'): ProcessStat | undefined {
  try {
    const stat = readFileSync(`${proc}/${pid}/stat`, 'utf8');
    // The name, in parentheses, may hold blanks.
    const fields = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number);
    return { ticks: fields[11]! + fields[12]!, childTicks: fields[13]! + fields[14]! };
  } catch {
    return undefined;
  }
}
