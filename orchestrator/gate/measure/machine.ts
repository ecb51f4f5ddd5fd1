import { pbkdf2Sync } from 'node:crypto';
import { cpus } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { watchBusyShare } from '../../programs/process/processors.ts';
import type { Trial } from '../record.ts';

const IDLE_MS = 250;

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
