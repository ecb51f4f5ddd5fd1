/** Runs the experiments of a command in turn, and decides when no further one starts. */

import { GamedayError } from '../model/error.ts';
import type { StoredRun } from './backend.ts';
import type { RunPlan } from './conductor.ts';
import type { Engine } from './engine.ts';
import { scenarioOfChild } from './namespaces/child.ts';
import { obtainForChild, type ParentOptions, runInNamespaces } from './namespaces/parent.ts';

/** Whether the remaining steps are skipped after the last of these results, as with `--fail-fast`. */
type IsLast<Result> = (result: Result, results: readonly Result[]) => boolean | undefined;

/** Returns the results of the steps that were performed. None starts after Ctrl-C or another signal. */
export async function inTurn<Step, Result>(
  steps: readonly Step[],
  signal: AbortSignal,
  perform: (step: Step, earlier: readonly Result[]) => Promise<Result>,
  isLast?: IsLast<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const step of steps) {
    if (signal.aborted) break;
    try {
      results.push(await perform(step, results));
    } catch (error) {
      // An interruption between two experiments must not cost the results so far.
      if (error === signal.reason && results.length > 0) break;
      throw error;
    }
    if (isLast?.(results.at(-1)!, results)) break;
  }
  return results;
}

/** Conducts runs in turn. Only a run that needs namespaces gets them, so a scenario runs in a suite as it does alone. */
export async function conductEach<Result>(
  engine: Engine,
  plans: readonly RunPlan[],
  options: ParentOptions,
  conduct: (plan: RunPlan) => Promise<Result>,
  isLast?: IsLast<Result>,
): Promise<Result[]> {
  const perform = (plan: RunPlan) => runInNamespaces(engine, plan, () => conduct(plan), options);
  const file = scenarioOfChild();
  if (file !== undefined) {
    const plan = plans.findLast(({ loaded }) => loaded.file === file);
    if (plan === undefined) throw new GamedayError('SCENARIO_UNKNOWN', `${file} was removed before it could run`);
    return [await perform(plan)];
  }
  // A program that cannot be had should not show only after the first runs.
  for (const plan of plans.slice(1)) await obtainForChild(engine, plan, options);
  return inTurn(plans, engine.signals.signal, perform, isLast);
}

/** Whether `--fail-fast` skips the runs after this one. */
export function hasFailed({ record }: StoredRun): boolean {
  return record.verdict?.result === 'fail' || record.error !== undefined || record.cutShort !== undefined;
}
