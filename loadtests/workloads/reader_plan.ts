/** Says whether a load has readers, what they read, and for how long. Pure. */
import type { LoadInput } from '../lib/environment.ts';
import { loadScenario } from '../profiles.ts';
import type { Choice } from './mix.ts';
import type { Workload } from './workload.ts';

/** The reads of each reader in a second, unless the scenario has `readers`. */
const READS_PER_SECOND = 5;
/** In a large cluster each reads less often, so that all together stay below this. Each still reads every second. */
const ALL_READS_PER_SECOND = 50;

/** The readers' numbers in the history are in this range, which no other client reaches. */
const READER_PROCESSES = { from: 900_000, to: 1_000_000 };

/** The number of a node's reader among the clients. */
export function readerNumber(node: number): number {
  return READER_PROCESSES.from + node;
}

export function isReaderProcess(process: number): boolean {
  return process >= READER_PROCESSES.from && process < READER_PROCESSES.to;
}

/** A k6 scenario with one iteration for each node, which lasts as long as the load. */
export interface ReaderScenario {
  readonly executor: 'per-vu-iterations';
  readonly exec: 'reader';
  readonly vus: number;
  readonly iterations: 1;
  readonly maxDuration: string;
  readonly gracefulStop: string;
}

/** The reads of each reader in a second; 0 if there are none. Only the history can judge what they see. */
export function readerRate(
  { readerKind }: Workload,
  { history, readersPerSecond }: Pick<LoadInput, 'history' | 'readersPerSecond'>,
  nodes: number,
): number {
  if (readerKind === undefined || !history) return 0;
  return readersPerSecond ?? Math.max(1, Math.min(READS_PER_SECOND, ALL_READS_PER_SECOND / nodes));
}

/** The part of the load's mix that readers use. A kind that the mix omits does not occur. */
export function readerChoices({ readerKind }: Workload, choices: readonly Choice[]): Choice[] {
  return choices.filter(({ kind }) => kind === readerKind);
}

/** The time after which readers stop. Those of a counted load stop earlier, with its last operation. */
export function readerSeconds(input: LoadInput): number {
  const scenario = loadScenario(input);
  return 'maxDuration' in scenario ? Number.parseFloat(scenario.maxDuration) : input.durationSeconds;
}

export function readerScenario(input: LoadInput): ReaderScenario {
  return {
    executor: 'per-vu-iterations',
    exec: 'reader',
    vus: input.targets.length,
    iterations: 1,
    maxDuration: `${Math.ceil(readerSeconds(input))}s`,
    gracefulStop: loadScenario(input).gracefulStop,
  };
}
