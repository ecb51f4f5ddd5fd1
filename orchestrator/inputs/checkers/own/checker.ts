/** Runs the checkers that the manifest brings in `ownCheckers`. */

import { Worker } from 'node:worker_threads';
import { counted, grouped } from '../../../../basics/counted.ts';
import { MODULE_ENDING } from '../../../../basics/installation.ts';
import { listText } from '../../../../basics/list_text.ts';
import { within } from '../../../../basics/within.ts';
import {
  eachOperation,
  FINAL_READER,
  type History,
  type HistoryChecker,
  type HistoryInput,
  identityOf,
  type Operation,
  occurrencesOf,
} from '../../../../checkers/index.ts';
import type { OwnCheck, OwnCheckersResult, OwnCheckersSource } from '../../../model/checkers.ts';
import type { OwnAnswer, OwnTask } from './worker.ts';

const WORKER = new URL(`./worker${MODULE_ENDING}`, import.meta.url);
const WITHIN_MS = 60_000;

export interface OwnInput extends HistoryInput {
  /** Absent if the manifest has no `ownCheckers`. */
  readonly own?: OwnCheckersSource | undefined;
}

export const own: HistoryChecker<OwnCheckersResult, OwnInput> = {
  name: 'own',
  title: "The manifest's checkers",
  input: 'final reads',
  check: (input) => runOwnCheckers(input.own!, input),
  whyVacuous: ({ history }) =>
    hasAnswer(history) ? undefined : { problem: 'no operation of the load was answered, so there is nothing to check' },
  tally: ({ checks, operations }) => ({
    noun: "findings of the manifest's checkers",
    found: total(checks),
    checked: operations,
    // A finding counts even if another checker has no result.
    undecided: total(checks) > 0 ? null : problems(checks).join('; ') || null,
  }),
  summary({ checks, operations, seconds }) {
    const clean = checks.filter(({ count, problem }) => count === 0 && problem === undefined);
    const parts = [
      ...checks.filter(({ count }) => count > 0).map(({ name, count }) => `${name} has ${counted(count, 'finding')}`),
      ...problems(checks),
      ...(clean.length === 0 ? [] : [`${listText(clean.map(({ name }) => name))} found nothing wrong`]),
    ];
    const line = `${grouped(operations)} recorded calls: ${parts.join('; ')}`;
    return { result: total(checks) > 0 ? 'fail' : 'pass', line, seconds };
  },
  finding({ checks, occurrences }) {
    const first = checks.find(({ count }) => count > 0);
    if (first === undefined) return null;
    const count = total(checks);
    const more = count === 1 ? '' : ` (and ${counted(count - 1, 'more finding')})`;
    const named = occurrences?.moments.reduce((sum, moment) => sum + moment.count, 0) ?? 0;
    const dated = occurrences && { occurrences, verb: 'sent', subject: `this involves ${counted(named, 'operation')}` };
    return { text: `${first.name}: ${first.findings[0]}${more}`, count, dated };
  },
  examples: ({ checks }) => ({
    title: "Findings of the manifest's checkers",
    items: checks.flatMap(({ name, findings }) => findings.map((finding) => `${name}: ${finding}`)),
    total: total(checks),
  }),
};

function total(checks: readonly OwnCheck[]): number {
  return checks.reduce((sum, { count }) => sum + count, 0);
}

function problems(checks: readonly OwnCheck[]): string[] {
  return checks.flatMap(({ name, problem }) => (problem === undefined ? [] : [`\`ownCheckers.${name}\` ${problem}`]));
}

function hasAnswer(history: History): boolean {
  for (const { process, outcome } of eachOperation(history))
    if (outcome !== 'unknown' && process !== FINAL_READER) return true;
  return false;
}

/** Runs the checkers one after the other. Rejects only when it is aborted, and leaves no thread behind. */
async function runOwnCheckers(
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
    thread.once('exit', () => resolve({ problem: 'exited without a result' }));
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
