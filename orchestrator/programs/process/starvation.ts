/** Tells a program that hangs from one that does not get its turn on a busy machine. */
import { readdirSync } from 'node:fs';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { watchProcessors } from './processors.ts';

/** A process is starved if its threads together have waited for a processor for this share of the time. */
const WAITING_SHARE = 0.25;

/**
 * The returned function says whether any of the processes was starved since this call. Where the kernel does not show
 * that, it says whether the processors were saturated.
 */
export function watchStarvation(pids: readonly number[]): () => boolean {
  const began = performance.now();
  const before = pids.map(waitedMs);
  const warning = watchProcessors();
  return () => {
    const waits = pids.map((pid, place) => waitedMs(pid) - before[place]!).filter(Number.isFinite);
    if (waits.length === 0) return warning() !== undefined;
    return Math.max(...waits) > WAITING_SHARE * (performance.now() - began);
  };
}

/** The second field of a thread's `schedstat` is its time on a run queue, in nanoseconds. NaN if it cannot be read. */
function waitedMs(pid: number): number {
  const threads = orUndefined(() => readdirSync(`/proc/${pid}/task`)) ?? [];
  const waits = threads.map((thread) => Number(textOrEmpty(`/proc/${pid}/task/${thread}/schedstat`).split(' ')[1]));
  const known = waits.filter(Number.isFinite);
  return known.length === 0 ? Number.NaN : known.reduce((sum, each) => sum + each, 0) / 1e6;
}
