/** Runs one load from its start to its summary. */
import { readFile } from 'node:fs/promises';
import { GamedayError } from '../../model/error.ts';
import { K6, type K6Options, type LoadProgress, type TestFailure } from './k6.ts';
import { type LoadSummary, parseLoadSummary } from './summary.ts';

/** This is shorter than the time after which an interrupted command exits by force. */
const STOP_GRACE_MS = 2000;
const PROGRESS_MS = 200;

export interface K6RunOptions extends K6Options {
  readonly signal: AbortSignal;
  /** The longest that the iterations can last. A k6 that is a minute late is stopped. By default there is no limit. */
  readonly durationMsMax?: number;
  /** Treats a k6 that ends before it is seen running as a script without a load. Leave it out for a load of a few requests. */
  readonly mustLast?: boolean;
  /** Called when the iterations have begun, unless k6 has already ended. */
  readonly onRunning?: () => void;
  /** Called five times a second. */
  readonly onProgress?: (progress: LoadProgress) => void;
}

export interface K6Result {
  readonly summary: LoadSummary;
  readonly failure: TestFailure | undefined;
}

/** Throws LOAD_FAILED if k6 itself fails, and the signal's reason after an interruption. k6 has ended in every case. */
export async function runK6(options: K6RunOptions): Promise<K6Result> {
  const { signal, durationMsMax, onRunning, onProgress, summaryFile } = options;
  signal.throwIfAborted();
  const k6 = await K6.start(options);
  const reportProgress = async () => {
    const progress = await k6.progress();
    if (progress !== undefined) onProgress?.(progress);
  };
  try {
    const begunAt = await (options.mustLast ? k6.running(signal) : k6.runningOrEnded(signal));
    if (begunAt !== undefined) onRunning?.();
    await k6.follow({ signal, durationMsMax, ...(onProgress && { everyMs: PROGRESS_MS, onPoll: reportProgress }) });
  } finally {
    await k6.stop(STOP_GRACE_MS);
  }
  const failure = await k6.testFailure();
  const summary = parseLoadSummary(await readFile(summaryFile, 'utf8').catch(() => ''));
  if (summary === null)
    throw new GamedayError(
      'LOAD_FAILED',
      `k6 wrote no summary to ${summaryFile}; the end of its log:\n${k6.logTail()}`,
    );
  return { summary, failure };
}
