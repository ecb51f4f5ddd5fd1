import { cpus } from 'node:os';

/** The busy share from which the processors count as saturated. */
const BUSY = 0.95;

/**
 * Starts measuring the machine's CPU use. The returned function gives a warning if the processors were saturated,
 * because latencies then depend on the machine's other work.
 */
export function watchProcessors(read: typeof cpus = cpus): () => string | undefined {
  const busy = watchBusyShare(read);
  return () => {
    const share = busy();
    if (!(share >= BUSY)) return undefined;
    const percent = Math.floor(share * 100);
    return `the CPUs were busy ${percent}% of the time: if something was slow, repeat the run on a quiet machine`;
  };
}

/** The returned function gives the share of the processors that was in use since this call. */
export function watchBusyShare(read: typeof cpus = cpus): () => number {
  const before = sum(read());
  return () => {
    const after = sum(read());
    return 1 - (after.idle - before.idle) / (after.total - before.total);
  };
}

function sum(processors: ReturnType<typeof cpus>): { readonly idle: number; readonly total: number } {
  const times = processors.map(({ times }) => times);
  const total = times.flatMap((each) => Object.values(each)).reduce((all, time) => all + time, 0);
  return { idle: times.reduce((all, { idle }) => all + idle, 0), total };
}
