/** The last two steps of `--remote-write`. A failure in them is a warning, and does not affect the verdict. */
import { messageOf } from '../../../basics/message_of.ts';
import type { Journal } from '../../context/journal.ts';
import type { RunOptions } from '../../context/options.ts';
import type { Prometheus } from '../../programs/prometheus/server.ts';
import { type StoredOptions, withStoredSeries } from '../../programs/prometheus/stored.ts';
import { missingSamples, type RemoteCopy } from './remote_copy.ts';

type Run = Pick<RunOptions, 'signal' | 'emit'>;

/** How long the end of a run waits for the receiver to take the queue, and then the stale markers. */
const WAIT_MS = { queue: 30_000, markers: 10_000 };
/** How long each step may continue after an interruption. An interrupted run has seven seconds in total. */
const INTERRUPTED_MS = { queue: 1000, markers: 2000 };

/** Gives `work` a signal that is aborted `graceMs` after the interruption, which may come before or during the work. */
async function withGrace<T>({ signal }: Run, graceMs: number, work: (late: AbortSignal) => Promise<T>): Promise<T> {
  const late = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const begin = () => {
    timer = setTimeout(() => late.abort(), graceMs);
  };
  if (signal.aborted) begin();
  else signal.addEventListener('abort', begin);
  try {
    return await work(late.signal);
  } finally {
    signal.removeEventListener('abort', begin);
    clearTimeout(timer);
  }
}

/** Waits for the remote-write queue, and records what was sent. */
export async function drainCopy(
  copy: RemoteCopy | undefined,
  prometheus: Pick<Prometheus, 'url' | 'hasEnded'> | undefined,
  journal: Journal,
  run: Run,
): Promise<void> {
  if (copy === undefined || prometheus === undefined || prometheus.hasEnded()) return;
  const warn = (message: string) => run.emit({ type: 'warning', message });
  try {
    const remoteWrite = await withGrace(run, INTERRUPTED_MS.queue, (late) =>
      copy.drain(prometheus.url, WAIT_MS.queue, late),
    );
    journal.update({ remoteWrite });
    const missing = missingSamples(remoteWrite);
    if (missing !== null) warn(missing);
  } catch (error) {
    warn(`cannot tell whether the remote-write copy is complete: ${messageOf(error)}`);
  }
}

/**
 * Marks the series of the copy as stale. Call this after Prometheus has exited. An interrupted run does it too, if its
 * stored series open in time.
 */
export async function endCopy(
  copy: RemoteCopy,
  stored: Omit<StoredOptions, 'name' | 'signal'>,
  run: Run,
): Promise<void> {
  if (copy.isEmpty) return;
  try {
    await withGrace(run, INTERRUPTED_MS.markers, (signal) =>
      withStoredSeries({ ...stored, signal, name: 'remote-write' }, (api) => copy.end(api, WAIT_MS.markers, signal)),
    );
  } catch (error) {
    const problem = `the end of the run did not reach the remote-write copy (${messageOf(error)})`;
    run.emit({ type: 'warning', message: `${problem}: it shows the last values for five more minutes` });
  }
}
