import { basename, join } from 'node:path';
import { recheckHistory, withCompletedCheckers } from '../../checking/stored_history.ts';
import { writeRecord } from '../../context/directory.ts';
import type { StageInput } from '../../context/options.ts';
import { isRendered } from '../../files/data_directory.ts';
import { ownCheckersOf } from '../../inputs/manifest/own_checkers.ts';
import { homeHere } from '../../inputs/system_files.ts';
import { recheckRecoveries } from '../../load/recoveries.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { chartValues, type WithValues } from '../../model/parameters.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import { reportRun, stepsOf, unwrittenResult, writtenResult } from '../../report/index.ts';
import { judgeByCurrentRules } from '../../run/index.ts';
import { judgeRun } from '../../verdict/index.ts';
import { type Context, note, print, printJson } from '../cli/context.ts';
import { exitCodeOfVerdict } from '../cli/exit_code.ts';
import { printResult, reportStep } from '../cli/result.ts';
import { contextOf, type SystemFlags } from '../cli/system_choice.ts';
import { nameOf, withRun } from './stored_run.ts';

export interface RecheckFlags extends SystemFlags {
  /** The alert rules to judge by: those stored with the run, or those of the working tree. */
  readonly rules: 'run' | 'current';
  readonly json: boolean;
  readonly inconclusive: 'fail' | 'warn';
}

/**
 * Replaces the stored verdict and reports. With `--rules current` it only shows the result, so that the stored verdict always
 * matches the stored rules.
 */
export async function recheckCommand(
  context: Context,
  word: string | undefined,
  flags: RecheckFlags,
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    const isCurrent = flags.rules === 'current';
    const history = await recheckHistory(
      input.directory.path,
      input.record,
      input.signal,
      await ownCheckersFor(context, flags, input.record),
    );
    const contradictions = history.flatMap(({ result, text }) => (result ? [{ result, text }] : []));
    const recovered = await recheckRecoveries({
      record: input.record,
      runDirectory: input.directory.path,
      signal: input.signal,
    });
    const completed = { ...input, record: withCompletedCheckers(recovered, history), history: contradictions };
    const judged = isCurrent
      ? await byCurrentRules(context, completed)
      : { ...completed.record, verdict: await judgeRun(completed) };
    let record: RunRecord = { ...judged, clues: undefined, dashboards: undefined };
    if (!isCurrent) {
      record = { ...record, ...(await reportRun({ ...input, record })) };
      writeRecord(input.directory.path, record);
    }
    for (const { text, same } of history) note(context, same ? text : context.terminal.errColors.yellow(text));
    const exitCode = exitCodeOfVerdict(judged.verdict, flags.inconclusive === 'warn');
    if (flags.json) printJson(context, { exitCode, directory: input.directory.path, record });
    else await show(context, { ...input, record }, isCurrent);
    return exitCode;
  });
}

async function show(context: Context, run: StageInput, isCurrent: boolean): Promise<void> {
  if (isCurrent) {
    printResult(context, { ...(await unwrittenResult(run)), steps: [] });
    return print(context, '\njudged by the current rules; the stored verdict and report have not changed');
  }
  const { record, directory, program } = run;
  const report = reportStep(context, join(directory.path, RUN_FILES.reportHtml));
  const steps = [report, ...stepsOf(record, program, nameOf(context, directory))];
  printResult(context, { ...(await writtenResult(run)), steps });
}

/**
 * Returns the checkers that the command's manifest brings, if it describes the run's system. A broken manifest is an
 * error only if `--system` names it.
 */
async function ownCheckersFor(context: Context, flags: SystemFlags, { system, scenario, checkers }: RunRecord) {
  if (checkers?.own == null) return undefined;
  const chosen = contextOf(context, flags);
  const { systems } = await (flags.system === undefined ? chosen.catch(() => context) : chosen);
  if (!systems.names().includes(system)) return undefined;
  return ownCheckersOf(await systems.manifest(system), scenario.parameters);
}

/**
 * Returns the record with the verdict of the rules in the working tree.
 * @throws RULES_INVALID
 */
async function byCurrentRules(context: Context, input: StageInput) {
  const { root, workingDirectory } = context;
  const { record } = input;
  const home = homeHere(root, record, workingDirectory);
  if (home === undefined)
    throw new GamedayError(
      'USAGE',
      `the current rules are those of ${record.manifestFile}, which is not here: run the command in your checkout of that project, or leave out --rules`,
    );
  // Loading the manifest renders its chart again.
  const isOfChart = record.manifestFile && record.files?.rules.some(isRendered);
  const { systems } = isOfChart
    ? await contextOf(context, { system: join(home, basename(record.manifestFile!)) })
    : context;
  const currentFiles = async () => {
    const manifest: WithValues = await systems.manifest(record.system);
    const values = chartValues(manifest, record.scenario.parameters);
    return (values && (await manifest.filesWith?.(values))) ?? manifest.files;
  };
  const files = (!isOfChart && record.files) || (await currentFiles());
  return { ...record, ...(await judgeByCurrentRules({ ...input, record: { ...record, home } }, files)) };
}
