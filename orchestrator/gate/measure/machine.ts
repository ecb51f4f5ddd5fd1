/** Measures the machine: its speed, the load of other programs, and the CPU time of the nodes. */
import { execFileSync } from 'node:child_process';
import { pbkdf2Sync } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { cpus } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { processStat } from '../../programs/process/process_stat.ts';
import { watchBusyShare } from '../../programs/process/processors.ts';
import type { Trial } from '../record.ts';

const IDLE_MS = 250;
/** The unit of the times in /proc/PID/stat, on every Linux. */
const TICKS_PER_SECOND = 100;

export function machineText(platform = `${process.platform}-${process.arch}`, count = cpus().length): string {
  return `${platform}, ${count} CPUs`;
}

/** Measures other programs' load and the time of a fixed computation. Call it while no node runs, so that neither version affects it. */
export async function controlFigures(): Promise<Trial> {
  const busy = watchBusyShare();
  await delay(IDLE_MS);
  const others = busy();
  const times = Array.from({ length: 5 }, () => {
    const begunMs = performance.now();
    pbkdf2Sync('control', 'figure', 20_000, 64, 'sha512');
    return (performance.now() - begunMs) / 1000;
  });
  return { others, control: times.sort((a, b) => a - b)[2] };
}

/** Returns the CPU time of these process groups. Whole groups count, because a node may be the child of a script. */
export function cpuSeconds(groups: readonly number[]): number {
  const used =
    process.platform === 'linux'
      ? fromProc()
      : fromPs(execFileSync('ps', ['-A', '-o', 'pgid=', '-o', 'time='], { encoding: 'utf8' }));
  return used.reduce((sum, [group, seconds]) => sum + (groups.includes(group) ? seconds : 0), 0);
}

type Used = [group: number, seconds: number];

function fromProc(): Used[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => processStat(Number(pid)) ?? [])
    .map(({ group, ticks, childTicks }) => [group, (ticks + childTicks) / TICKS_PER_SECOND]);
}

/** Parses the output of `ps`, which on macOS has lines such as `412 1:02.35`. */
export function fromPs(text: string): Used[] {
  return [...text.matchAll(/(\d+) +([\d:.]+)/g)].map(([, group, time]) => [
    Number(group),
    time!.split(':').reduce((sum, part) => 60 * sum + Number(part), 0),
  ]);
}
