/** Tells whether k6 or the bridge, and not the system, limited a closed load. */

import { hostname } from 'node:os';
import type { Cluster } from '../../members/types.ts';
import { processStat } from '../../programs/process/process_stat.ts';
import { watchBusyShare } from '../../programs/process/processors.ts';
import { TICKS_PER_SECOND } from '../../programs/process/usage.ts';
import type { LoadResult } from './load_result.ts';

/** The bridge has one thread, which is the limit if it works for this share of its side's turns. */
const BRIDGE_BUSY = 0.7;
/** k6 and the bridge are the limit if the machine is this busy, and they use this many cores and this multiple of the members' time. */
const CROWDING = { machineBusy: 0.7, cores: 0.5, ofMembers: 3 };

export type Generator = 'the bridge' | 'k6';

/** What making a load has cost. Sides with the same `host` share a process, so each counts the k6 of both. */
export interface Strain {
  readonly host: string;
  readonly bridgeSeconds: number;
  readonly k6Seconds: number;
  readonly machineBusy: number;
}

interface Outcome extends Strain {
  readonly result: LoadResult;
  readonly throughput: number | undefined;
  /** That of all members. */
  readonly cpuSeconds: number;
}

/** Call it before the load, and the returned function after it. */
export async function watchStrain({ bridge }: Cluster): Promise<() => Promise<Strain>> {
  const readWork = async () => (await bridge?.strain())?.work ?? { runningMs: 0, heldMs: 0 };
  // The only children of this process that end during a load are those of k6. Only Linux tells their time.
  const childSeconds = () => (processStat(process.pid)?.childTicks ?? 0) / TICKS_PER_SECOND;
  const before = { ...(await readWork()), childSeconds: childSeconds() };
  const machineBusy = watchBusyShare();
  return async () => {
    const { runningMs, heldMs } = await readWork();
    return {
      host: hostname(),
      // A driver may compute, or block.
      bridgeSeconds: Math.max(runningMs - before.runningMs, heldMs - before.heldMs) / 1000,
      k6Seconds: childSeconds() - before.childSeconds,
      machineBusy: machineBusy(),
    };
  };
}

/** @param outcomes one for each side */
export function limitingGenerator(outcomes: readonly Outcome[]): Generator | undefined {
  const turnSeconds = ({ result, throughput = 0 }: Outcome) => result.summary.iterations / throughput;
  const total = (of: (outcome: Outcome) => number) => outcomes.reduce((sum, each) => sum + of(each), 0);
  if (outcomes.every((each) => each.bridgeSeconds >= BRIDGE_BUSY * turnSeconds(each))) return 'the bridge';
  const sharing = (host: string) => outcomes.filter((each) => each.host === host).length;
  const k6Seconds = total((each) => each.k6Seconds / sharing(each.host) - (each.result.startCpuSeconds ?? 0));
  const bridgeSeconds = total((each) => each.bridgeSeconds);
  const needed = Math.max(
    CROWDING.cores * total(turnSeconds),
    CROWDING.ofMembers * total(({ cpuSeconds }) => cpuSeconds),
  );
  const isIdle = outcomes.every(({ machineBusy }) => machineBusy < CROWDING.machineBusy);
  if (isIdle || k6Seconds + bridgeSeconds < needed) return undefined;
  return bridgeSeconds > k6Seconds ? 'the bridge' : 'k6';
}
