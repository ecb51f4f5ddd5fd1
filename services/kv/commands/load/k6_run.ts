/** Runs one k6 process and reads its summary. Its files are in `.gameday/bombarder/<id>/`. */

import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Context } from '../../../../orchestrator/commands/cli/context.ts';
import { makeFolder } from '../../../../orchestrator/files/data_directory.ts';
import { tidyAway } from '../../../../orchestrator/files/housekeeping.ts';
import { GamedayError } from '../../../../orchestrator/model/error.ts';
import { RUN_FILES } from '../../../../orchestrator/model/record.ts';
import { K6, reportsFailedTest } from '../../../../orchestrator/programs/k6/k6.ts';
import { Child } from '../../../../orchestrator/programs/process/child.ts';
import { reservePorts } from '../../../../orchestrator/programs/process/ports.ts';
import { ProcessRegistry } from '../../../../orchestrator/programs/process/registry.ts';
import { runId } from '../../../../orchestrator/run/directory.ts';
import { k6Input, type LoadRequest } from './load.ts';
import type { LoadProgressLine } from './progress.ts';
import { historySeconds, type LoadResult, loadResult } from './result.ts';

/** The number of load directories to keep. */
const KEPT = 10;
const POLL_MS = 200;
/** Shorter than the time after which an interrupted command exits by force. */
const STOP_GRACE_MS = 2000;

export interface K6RunOptions {
  readonly context: Context;
  readonly request: LoadRequest;
  readonly seed: number;
  readonly progress: LoadProgressLine;
  /** Called when the first operation begins. */
  readonly onRunning: () => void;
}

export interface K6RunResult {
  readonly result: LoadResult;
  /** k6's log, its summary and the history of operations. */
  readonly directory: string;
}

/** @throws LOAD_FAILED when k6 could not do its work, the signal's reason when interrupted; k6 has ended in every case */
export async function runK6(binary: string, options: K6RunOptions): Promise<K6RunResult> {
  const { context, request, seed, progress } = options;
  const { base } = context.directories;
  const id = runId(request.name, new Date(), randomBytes(2).toString('hex'));
  const directory = join(base, 'bombarder', id);
  makeFolder(directory);
  prune(join(base, 'bombarder'));
  const files = { summary: join(directory, RUN_FILES.k6Summary), history: join(directory, 'history.ndjson') };
  const registry = new ProcessRegistry({
    file: join(directory, RUN_FILES.processes),
    runId: id,
    runDirectory: directory,
  });
  context.signals.watch(directory);
  const api = await reservePorts(1);
  await api.release();
  const k6 = await K6.start({
    binary,
    apiPort: api.ports[0]!,
    workingDirectory: context.root,
    summaryFile: files.summary,
    spawn: (child) => Child.start(child, registry),
    script: join(context.root, 'loadtests', 'kv', `${request.name}.ts`),
    environment: { GAMEDAY_LOAD: JSON.stringify(k6Input(request, { id, seed })), K6_NO_USAGE_REPORT: 'true' },
    logFile: join(directory, 'k6.log'),
    historyFile: files.history,
  });
  try {
    const measured = await follow(k6, options);
    progress.end();
    const seconds = (existsSync(files.history) ? historySeconds(lines(files.history)) : undefined) ?? measured;
    const result = loadResult(readFileSync(files.summary, 'utf8'), request.count, seconds);
    if (result === undefined) throw new GamedayError('LOAD_FAILED', `${files.summary} is not a summary of k6`);
    return { result, directory };
  } finally {
    await k6.stop(STOP_GRACE_MS);
    progress.end();
  }
}

/** Shows the progress until k6 exits. @returns for how many seconds it ran operations */
async function follow(k6: K6, { context, progress, onRunning }: K6RunOptions): Promise<number> {
  const { signal } = context.signals;
  await k6.running(signal);
  onRunning();
  const startedAt = performance.now();
  let ended = false;
  const exited = k6.exited.then((status) => {
    ended = true;
    return status;
  });
  while (!ended) {
    signal.throwIfAborted();
    const now = await k6.progress();
    if (now !== undefined) progress.show(now.operations, performance.now() - startedAt);
    await Promise.race([exited, delay(POLL_MS, undefined, { ref: false })]);
  }
  reportsFailedTest(await exited, k6.logTail());
  return (performance.now() - startedAt) / 1000;
}

function lines(file: string): string[] {
  return readFileSync(file, 'utf8').split('\n');
}

function prune(base: string): void {
  const ids = readdirSync(base)
    .filter((name) => /^\d{8}T\d{6}Z-/.test(name))
    .sort()
    .reverse();
  tidyAway(...ids.slice(KEPT).map((id) => join(base, id)));
}
