/** A thread that searches keys: it takes the next one from a counter that all threads share. */
import { parentPort, workerData } from 'node:worker_threads';
import type { Columns } from '../history/history.ts';
import type { RowsByKey } from './order.ts';
import { Search, type SearchResult } from './search.ts';

export interface SearchTask {
  /** Columns on shared memory. */
  readonly columns: Columns;
  readonly byKey: RowsByKey;
  /** Keys to search, the largest first. */
  readonly keys: Int32Array;
  /** A counter in shared memory that says how many of `keys` were taken. */
  readonly taken: Int32Array;
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number | undefined;
}

/** The message that a thread posts when no key is left. */
export type SearchAnswers = readonly (readonly [key: number, result: SearchResult])[];

function work({ columns, byKey, keys, taken, timeLimitMs, memoryLimitBytes }: SearchTask): SearchAnswers {
  const deadline = performance.now() + timeLimitMs;
  return [...new Search(columns, memoryLimitBytes).runEach(untaken(keys, taken), byKey, deadline)];
}

function* untaken(keys: Int32Array, taken: Int32Array): Generator<number> {
  for (let at = Atomics.add(taken, 0, 1); at < keys.length; at = Atomics.add(taken, 0, 1)) yield keys[at]!;
}

parentPort?.postMessage(work(workerData as SearchTask));
