/** Judges a large history on a thread, which is ended when it has used up its time or its memory. */
import { Worker } from 'node:worker_threads';
import { MODULE_ENDING } from '../../basics/installation.ts';
import { type Input, type Judgement, unjudged } from './judge.ts';
import { MEGABYTE } from './reading/source.ts';
import type { Limits, Settings } from './settings.ts';

export interface Task {
  readonly bytes: Uint8Array;
  readonly isCutOff: boolean;
  readonly settings: Settings;
  readonly limits: Limits;
}

const WORKER = new URL(`./worker${MODULE_ENDING}`, import.meta.url);
const WATCH_INTERVAL_MS = 20;
/** The share of the time after which a search gives up by itself, so that what it found in other keys is reported. */
const SEARCH_SHARE = 0.85;
/** Parsing makes many short-lived objects, which a larger young generation collects less often. */
const NURSERY_MEGABYTES_MAX = 96;

/** The input's buffer is transferred to the thread, so the caller cannot use it afterwards. */
export async function judgeOnThread(
  { bytes, isCutOff }: Input,
  settings: Settings,
  limits: Limits,
): Promise<Judgement> {
  const { timeLimitMs, memoryLimitBytes } = limits;
  const megabytes = memoryLimitBytes / MEGABYTE;
  const residentMax = process.memoryUsage.rss() - bytes.length + memoryLimitBytes;
  const deadline = performance.now() + timeLimitMs;
  const outOfMemory = unjudged('unknown', `not decided within ${megabytes} MB: raise --memory-limit`);
  const outOfTime = unjudged('unknown', `not decided within ${timeLimitMs / 1000} s: raise --time-limit`);
  const task: Task = { bytes, isCutOff, settings, limits: { ...limits, timeLimitMs: timeLimitMs * SEARCH_SHARE } };
  const thread = new Worker(WORKER, {
    workerData: task,
    transferList: [bytes.buffer as ArrayBuffer],
    // The timer below ends the thread before this limit, because a thread that exhausts its heap may crash the process.
    resourceLimits: {
      maxOldGenerationSizeMb: 2 * megabytes + 256,
      maxYoungGenerationSizeMb: Math.min(NURSERY_MEGABYTES_MAX, megabytes / 8),
    },
  });
  let watch: NodeJS.Timeout | undefined;
  try {
    return await new Promise<Judgement>((resolve, reject) => {
      thread.on('message', resolve);
      thread.on('error', (error: NodeJS.ErrnoException) =>
        error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? resolve(outOfMemory) : reject(error),
      );
      thread.on('exit', (code) => reject(new Error(`the checker's thread exited with code ${code} without a result`)));
      watch = setInterval(() => {
        if (process.memoryUsage.rss() > residentMax) resolve(outOfMemory);
        else if (performance.now() > deadline) resolve(outOfTime);
      }, WATCH_INTERVAL_MS);
    });
  } finally {
    clearInterval(watch);
    await thread.terminate();
  }
}
