/** Searches many keys on several threads. */

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { MODULE_ENDING } from '../../basics/installation.ts';
import type { Columns } from '../history/history.ts';
import type { RowsByKey } from './order.ts';
import type { SearchResult } from './search.ts';
import type { SearchAnswers, SearchTask } from './search_worker.ts';

const WORKER = new URL(`./search_worker${MODULE_ENDING}`, import.meta.url);

/**
 * Returns the answer for each key. A key that is reached after the time has run out is `out of time`.
 * Throws the signal's reason when it is aborted; no thread is left then.
 */
export async function searchOnThreads(
  columns: Columns,
  byKey: RowsByKey,
  keys: readonly number[],
  options: {
    readonly workers: number;
    readonly timeLimitMs: number;
    readonly memoryLimitBytes?: number;
    readonly signal: AbortSignal | undefined;
    /** The module that a thread runs. */
    readonly worker?: URL;
  },
): Promise<Map<number, SearchResult>> {
  const size = (key: number) => byKey.offsets[key + 1]! - byKey.offsets[key]!;
  // A large key that is begun last would keep one thread busy while the others are done.
  const sorted = Int32Array.from(keys).sort((a, b) => size(b) - size(a));
  const task: SearchTask = {
    columns: withoutNames(columns),
    byKey,
    keys: sorted,
    taken: new Int32Array(new SharedArrayBuffer(4)),
    timeLimitMs: options.timeLimitMs,
    memoryLimitBytes: options.memoryLimitBytes,
  };
  const threads = Array.from({ length: Math.min(options.workers, keys.length) }, () => {
    return new Worker(options.worker ?? WORKER, { workerData: task });
  });
  try {
    const answers = await Promise.all(threads.map((thread) => awaitAnswers(thread, options.signal)));
    return new Map(answers.flat());
  } catch (error) {
    options.signal?.throwIfAborted();
    throw error;
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
}

/** Rejects if the thread fails, or exits without an answer, so that the caller does not wait forever. */
async function awaitAnswers(thread: Worker, signal: AbortSignal | undefined): Promise<SearchAnswers> {
  const said = once(thread, 'message', { signal }).then(([answers]) => answers as SearchAnswers);
  const ended = once(thread, 'exit', { signal }).then(([code]) => {
    throw new Error(`a search thread exited with code ${code} without a result`);
  });
  return Promise.race([said, ended]);
}

/** Leaves out the names of a history, which would be copied for every thread. */
function withoutNames(columns: Columns): Columns {
  const { length, kinds, outcomes, keys, values, expected, starts, ends, keyCount, valueCount } = columns;
  return { length, kinds, outcomes, keys, values, expected, starts, ends, keyCount, valueCount };
}
