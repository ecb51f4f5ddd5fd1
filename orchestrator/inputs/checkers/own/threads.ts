/** Runs each checker of a manifest in a thread of its own, which can be ended even in an endless loop. */
import { Worker } from 'node:worker_threads';
import { MODULE_ENDING } from '../../../../basics/installation.ts';
import { within } from '../../../../basics/within.ts';
import { type HistoryInput, identityOf, type Operation, occurrencesOf } from '../../../../checkers/index.ts';
import type { OwnCheck, OwnCheckersResult, OwnCheckersSource } from '../../../model/checkers.ts';
import type { OwnAnswer, OwnTask } from './worker.ts';

const WORKER = new URL(`./worker${MODULE_ENDING}`, import.meta.url);
const WITHIN_MS = 60_000;

/** Runs the checkers one after the other. Rejects only when it is aborted, and leaves no thread behind. */
export async function runOwnCheckers(
  { file, names, parameters, withinMs = WITHIN_MS }: OwnCheckersSource,
  {
    history,
    finalStates,
    mark,
    signal = new AbortController().signal,
  }: Pick<HistoryInput, 'history' | 'finalStates' | 'mark' | 'signal'>,
): Promise<OwnCheckersResult> {
  const began = performance.now();
  const checks: OwnCheck[] = [];
  const named = new Map<string, Operation>();
  for (const name of names) {
    signal.throwIfAborted();
    const { marked = [], ...answer } = await onThread(
      { file, name, parameters, history, finalStates },
      withinMs,
      signal,
    );
    checks.push({ name, count: 0, findings: [], ...answer });
    for (const { what, operation, reason } of marked) {
      named.set(identityOf(operation), operation);
      mark?.(what, operation, () => reason);
    }
  }
  const occurrences = occurrencesOf([...named.values()]);
  return { operations: history.length, seconds: (performance.now() - began) / 1000, checks, occurrences };
}

async function onThread(task: OwnTask, withinMs: number, signal: AbortSignal): Promise<OwnAnswer> {
  // What a checker prints must not get into the output of `--json`.
  const thread = new Worker(WORKER, { workerData: task, stdout: true });
  thread.stdout.resume();
  const answer = new Promise<OwnAnswer>((resolve) => {
    thread.once('message', resolve);
    thread.on('error', (error?: Error) => resolve({ problem: `failed: ${error?.message ?? error}` }));
    thread.once('exit', () => resolve({ problem: 'ended without an answer' }));
  });
  try {
    return await within(withinMs, 'the checker', () => answer, signal);
  } catch {
    signal.throwIfAborted();
    return { problem: `has not finished after ${withinMs / 1000} s` };
  } finally {
    await thread.terminate();
  }
}
