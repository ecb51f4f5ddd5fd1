/** Tells whether k6 or the bridge, and not the system, limited a closed load. */

import { processStat } from '../../programs/process/process_stat.ts';
import { watchBusyShare } from '../../programs/process/processors.ts';
import { TICKS_PER_SECOND } from '../../programs/process/usage.ts';
import type { Running } from './contender.ts';
import type { LoadResult } from './load_result.ts';

/** The bridge has one thread, which is the limit if it works for this share of its side's turns. */
const BRIDGE_BUSY = 0.7;
/** k6 and the bridge are the limit if the machine is this busy, and they use this many cores and this multiple of the members' time. */
const CROWDING = { machineBusy: 0.7, cores: 0.5, ofMembers: 3 };

export type Generator = 'the bridge' | 'k6';

interface Outcome {
  readonly result: LoadResult;
  readonly throughput: number | undefined;
  /** That of all members. */
  readonly cpuSeconds: number;
}

/** Call it before the load. The returned function takes the outcome of each side. */
export async function watchGenerators(all: readonly Running[]) {
  const readWork = () =>
    Promise.all(all.map(async ({ cluster }) => (await cluster.bridge?.strain())?.work ?? { runningMs: 0, heldMs: 0 }));
  // The only children of this process that end during a load are those of k6. Only Linux tells their time.
  const childSeconds = () => (processStat(process.pid)?.childTicks ?? 0) / TICKS_PER_SECOND;
  const before = { work: await readWork(), childSeconds: childSeconds() };
  const machineBusy = watchBusyShare();
  return async (outcomes: readonly Outcome[]): Promise<Generator | undefined> => {
    const turnSeconds = ({ result, throughput = 0 }: Outcome) => result.summary.iterations / throughput;
    const total = (of: (outcome: Outcome) => number) => outcomes.reduce((sum, each) => sum + of(each), 0);
    // A driver may compute, or block.
    const bridges = (await readWork()).map(({ runningMs, heldMs }, index) => {
      const earlier = before.work[index]!;
      return Math.max(runningMs - earlier.runningMs, heldMs - earlier.heldMs) / 1000;
    });
    const k6Seconds = childSeconds() - before.childSeconds - total(({ result }) => result.startCpuSeconds ?? 0);
    if (outcomes.every((each, index) => bridges[index]! >= BRIDGE_BUSY * turnSeconds(each))) return 'the bridge';
    const needed = Math.max(
      CROWDING.cores * total(turnSeconds),
      CROWDING.ofMembers * total(({ cpuSeconds }) => cpuSeconds),
    );
    const bridgeSeconds = bridges.reduce((sum, seconds) => sum + seconds, 0);
    if (machineBusy() < CROWDING.machineBusy || k6Seconds + bridgeSeconds < needed) return undefined;
    return bridgeSeconds > k6Seconds ? 'the bridge' : 'k6';
  };
}
