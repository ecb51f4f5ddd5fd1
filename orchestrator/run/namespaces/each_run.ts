/** Conducts the runs of a command in turn. Only a run that needs namespaces gets them, so a scenario runs in a suite as it does alone. */

import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import type { PlannedRun } from '../conductor.ts';
import { scenarioOfChild, sendResult } from './child.ts';
import { type Launcher, needsNamespaces, obtainForChild, type ParentOptions, runInNamespaces } from './parent.ts';

/**
 * @param conduct its result may be sent to another process, so it must be plain data
 * @param isLast whether the remaining runs are skipped after this result
 * @returns the results, of which some are missing after an interruption; or the exit code with which the command must
 * end without further output
 */
export async function conductEach<Result>(
  launcher: Launcher,
  plans: readonly PlannedRun[],
  options: ParentOptions,
  conduct: (plan: PlannedRun) => Promise<Result>,
  isLast: (result: Result) => boolean = () => false,
): Promise<Result[] | ExitCode> {
  const file = scenarioOfChild();
  if (file !== undefined) {
    const plan = plans.findLast(({ loaded }) => loaded.file === file);
    if (plan === undefined) throw new GamedayError('SCENARIO_UNKNOWN', `${file} was removed before its turn`);
    await sendResult(await conduct(plan));
    return EXIT.pass;
  }
  for (const plan of plans.filter(needsNamespaces)) await obtainForChild(launcher, plan, options);
  const results: Result[] = [];
  for (const plan of plans) {
    if (launcher.signals.signal.aborted) break;
    const ended = needsNamespaces(plan)
      ? await runInNamespaces<Result>(launcher, plan, options)
      : { result: await conduct(plan) };
    if ('exitCode' in ended) return ended.exitCode;
    results.push(ended.result);
    if (isLast(ended.result)) break;
  }
  return results;
}
