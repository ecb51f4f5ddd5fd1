/**
 * Our linearizability checker beside Porcupine, on the same histories: equal answers on many small ones, and the time that a
 * million operations take. `node benchmarks/linearizability.ts`
 */
import { Prng } from '../basics/prng.ts';
import { checkLinearizability, checkLinearizabilityAtOnce } from '../checkers/algorithms/linearizability.ts';
import { mutate, simulate, type Workload } from '../checkers/algorithms/testing/simulated_register.ts';
import { type History, historyOf } from '../checkers/history/history.ts';
import type { Operation } from '../checkers/types/findings.ts';
import type { BenchContext, Metric } from '../orchestrator/model/benchmark.ts';
import { beside, median } from './bench.ts';
import { buildGoModule } from './build.ts';
import { PORCUPINE, Porcupine, writeHistories } from './porcupine.ts';

export interface Equality {
  readonly histories: number;
  /** How many are not linearizable, as Porcupine says. */
  readonly wrong: number;
  /** Seeds of the histories on which the two differ. */
  readonly different: readonly number[];
}

/** The part of a benchmark's context that reports progress and cancels the work. */
export type Watcher = Pick<BenchContext, 'onProgress' | 'signal'>;

/** A million operations on a thousand keys by fifty clients. */
const LARGE: Workload = {
  processes: 50,
  operations: 1_000_000,
  keys: 1_000,
  reads: 0.5,
  deletes: 0,
  creates: 0,
  unknown: 0,
  repeated: 0,
  durationMax: 20,
  pauseMax: 2,
};

/**
 * Registers, whose values tell the writes apart; entries that are deleted and created again with values used before;
 * and registers with compare-and-set, of which most are refused.
 */
const LARGE_WORKLOADS = {
  registers: LARGE,
  entries: { ...LARGE, deletes: 0.05, creates: 0.1, repeated: 0.05 },
  swaps: { ...LARGE, swaps: 0.25 },
} as const satisfies Record<string, Workload>;

const ROUNDS = 7;

/** All figures; null where there is no Go to build the peer with. */
export async function compareWithPorcupine(watcher: Watcher, rounds = ROUNDS): Promise<Metric[] | null> {
  const binary = await buildGoModule('porcupine');
  if (binary === null) return null;
  const registers = await timeBoth(binary, LARGE_WORKLOADS.registers, rounds, watcher);
  const entries = await timeBoth(binary, LARGE_WORKLOADS.entries, rounds, watcher);
  const swaps = await timeBoth(binary, LARGE_WORKLOADS.swaps, rounds, watcher);
  return [
    beside('linearizability_seconds', registers.ours, 'seconds', PORCUPINE, registers.peer),
    beside('linearizability_with_deletes_seconds', entries.ours, 'seconds', PORCUPINE, entries.peer),
    beside('linearizability_with_compare_and_set_seconds', swaps.ours, 'seconds', PORCUPINE, swaps.peer),
  ];
}

interface Times {
  readonly ours: number;
  readonly peer: number;
}

/** Medians, in seconds, of checking one history in turn: ours, theirs, ours, theirs … Ours includes the start of threads. */
async function timeBoth(
  binary: string,
  workload: Workload,
  rounds: number,
  { onProgress, signal }: Watcher,
): Promise<Times> {
  onProgress(`a history of ${workload.operations.toLocaleString('en')} operations …`);
  const operations = simulate(new Prng(1), workload);
  await using file = await writeHistories([operations]);
  const history = historyOf(operations);
  // So that neither side is timed while this process cleans up a million objects.
  operations.length = 0;
  await using porcupine = await Porcupine.start(binary, file.path);
  const ours: number[] = [];
  const peer: number[] = [];
  for (let round = 0; round < rounds; round++) {
    signal.throwIfAborted();
    ours.push(await timeOurs(history));
    const answer = await porcupine.check();
    if (!answer.results.every((result) => result === true))
      throw new Error(`${PORCUPINE} refuses a history that is linearizable by construction`);
    peer.push(answer.seconds);
    onProgress(
      `round ${round + 1}/${rounds}: Gameday ${ours.at(-1)!.toFixed(3)} s, ${PORCUPINE} ${answer.seconds.toFixed(3)} s`,
    );
  }
  return { ours: median(ours), peer: median(peer) };
}

async function timeOurs(history: History): Promise<number> {
  const begin = performance.now();
  const { linearizable, reason } = await checkLinearizability(history);
  const seconds = (performance.now() - begin) / 1000;
  if (linearizable !== true)
    throw new Error(`a history that is linearizable by construction is ${linearizable}: ${reason}`);
  return seconds;
}

/** Answers on `count` small histories: about half of them are not linearizable. */
export async function compareAnswers(binary: string, count: number): Promise<Equality> {
  const histories = Array.from({ length: count }, (_, seed) => smallHistory(seed));
  await using file = await writeHistories(histories);
  await using porcupine = await Porcupine.start(binary, file.path);
  const { results } = await porcupine.check();
  if (results.length !== count) throw new Error(`${count} histories, and ${results.length} answers of ${PORCUPINE}`);
  const different = histories.flatMap((operations, seed) =>
    checkLinearizabilityAtOnce(historyOf(operations)).linearizable === results[seed] ? [] : [seed],
  );
  return { histories: count, wrong: results.filter((result) => !result).length, different };
}

/** Two keys, a few clients, every kind of operation and outcome; in most something was changed that need not fit. */
function smallHistory(seed: number): Operation[] {
  const prng = new Prng(seed);
  const isRepeated = prng.float() < 0.5;
  let operations = simulate(prng, {
    processes: prng.integer(2, 6),
    operations: prng.integer(4, 25),
    keys: prng.integer(1, 3),
    reads: 0.45,
    deletes: prng.pick([0, 0.1, 0.2]),
    creates: isRepeated ? 0.15 : 0,
    swaps: prng.pick([0, 0.2]),
    unknown: prng.pick([0, 0.1, 0.25]),
    repeated: isRepeated ? 0.3 : 0,
    durationMax: prng.pick([3, 10, 30]),
    pauseMax: prng.pick([0, 3, 8]),
  });
  for (let changes = prng.integer(0, 5); changes > 0; changes--) operations = mutate(prng, operations);
  return operations;
}

const EQUALITY_HISTORIES = 10_000;

async function main(): Promise<void> {
  const say = (line: string) => console.error(line);
  const binary = await buildGoModule('porcupine');
  if (binary === null)
    return say(`skipped: ${PORCUPINE} is built with Go, but no recent Go version was found (https://go.dev/dl)`);
  const { histories, wrong, different } = await compareAnswers(binary, EQUALITY_HISTORIES);
  say(
    `${histories} histories, ${wrong} not linearizable, ${different.length} answers differ${different.length > 0 ? `: seeds ${different.slice(0, 20).join(', ')}` : ''}`,
  );
  const metrics = await compareWithPorcupine({ onProgress: say, signal: new AbortController().signal });
  console.log(JSON.stringify({ bench: 'linearizability', metrics }, null, 2));
  if (different.length > 0) process.exitCode = 1;
}

if (import.meta.main) await main();
