/** `recheck`, `report` and `open`: what can be done with a run that is over. */

import { join, relative } from 'node:path';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import { findLeftovers } from '../../programs/process/leftovers.ts';
import { findGrafana } from '../../report/grafana.ts';
import { recheckHistory, withStoredHistory } from '../../run/checkers/stored_history.ts';
import { runRegistry } from '../../run/conductor.ts';
import { lockDirectory, type RunDirectory, readRecord, writeRecord } from '../../run/directory.ts';
import type { StageInput } from '../../run/options.ts';
import { judgeByCurrentRules } from '../../run/prometheus/current_rules.ts';
import { compareStage, judgeStage, openSeries, reportStage } from '../../run/stages.ts';
import { type Context, note, print, printJson, programName } from '../cli/context.ts';
import { exitCodeOfVerdict } from '../cli/exit_code.ts';
import { obtainTools } from '../cli/obtain_tools.ts';
import { widthOf } from '../cli/terminal.ts';
import { verdictTable } from '../run/verdict_table.ts';
import { comparisonTable } from './comparison_table.ts';

export interface RecheckFlags {
  /** `run`: those that the run had; `current`: those of the working tree. */
  readonly rules: 'run' | 'current';
  readonly json: boolean;
  readonly inconclusive: 'fail' | 'warn';
}

/**
 * Judges again from what is stored; verdict and report are replaced. By the rules of the working tree the result is shown only: what the
 * directory holds stays of one piece with the rules in it.
 */
export async function recheckCommand(
  context: Context,
  word: string | undefined,
  flags: RecheckFlags,
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    const isCurrent = flags.rules === 'current';
    const judged = isCurrent
      ? await byCurrentRules(context, input)
      : { ...input.record, verdict: await judgeStage(input) };
    const history = await recheckHistory(input.directory.path, input.record, input.signal);
    const verdict = withStoredHistory(judged.verdict, history, input.record);
    const record: RunRecord = { ...judged, verdict };
    if (!isCurrent) {
      writeRecord(input.directory.path, record);
      await reportStage({ ...input, record });
    }
    for (const { text, same } of history) note(context, same ? text : context.terminal.errColors.yellow(text));
    const exitCode = exitCodeOfVerdict(verdict, flags.inconclusive === 'warn');
    if (flags.json) printJson(context, { exitCode, directory: input.directory.path, record });
    else {
      print(context, verdictTable(record, widthOf(context.terminal.stdout), context.terminal.outColors));
      if (isCurrent) print(context, '\njudged by the current rules; the stored verdict and report have not changed');
      else printReportPath(context, input.directory);
    }
    return exitCode;
  });
}

/** The record with the verdict of the rules in the working tree. @throws RULES_INVALID */
async function byCurrentRules({ systems }: Context, input: StageInput) {
  const { files = (await systems.manifest(input.record.system)).files } = input.record;
  return { ...input.record, ...(await judgeByCurrentRules(input, files)) };
}

export interface ReportFlags {
  /** Another run, named as the first one may be. */
  readonly against?: string;
  readonly json: boolean;
}

/** Writes the reports again, e.g. after a dashboard has changed; or compares two runs. */
export async function reportCommand(
  context: Context,
  word: string | undefined,
  { against, json }: ReportFlags,
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    if (against !== undefined) return compare(context, input, against, json);
    if (json) throw new GamedayError('USAGE', '--json needs --against: the report of one run as JSON is its run.json');
    await reportStage(input);
    printReportPath(context, input.directory);
    return EXIT.pass;
  });
}

async function compare(context: Context, a: StageInput, against: string, json: boolean): Promise<ExitCode> {
  if (context.directories.find(against, context.workingDirectory).path === a.directory.path)
    throw new GamedayError(
      'USAGE',
      `both are the run ${a.directory.id}: name another one, see \`gameday list --runs\``,
    );
  return withRun(context, against, async (b) => {
    const { page, ...comparison } = await compareStage(a, b);
    const { setup, criteria, figures } = comparison;
    if (json) printJson(context, { a: a.directory.id, b: b.directory.id, setup, criteria, figures, page });
    else {
      print(context, comparisonTable(comparison, widthOf(context.terminal.stdout), context.terminal.outColors));
      print(context, `\nreport  ${relative(context.workingDirectory, page)}`);
    }
    return EXIT.pass;
  });
}

export async function openCommand(
  context: Context,
  word: string | undefined,
  flags: { readonly port?: number },
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    // No other command needs a web server, which takes a tenth of a second to load.
    const { openRun } = await import('../../report/open.ts');
    const opened = await openRun(input.directory.path, {
      signal: input.signal,
      grafana: findGrafana(process.env),
      openData: () => openSeries(input),
      port: flags.port,
    });
    for (const line of opened.lines) print(context, line);
    note(context, 'Press Ctrl-C to stop.');
    if (!input.signal.aborted)
      await new Promise((resolve) => input.signal.addEventListener('abort', resolve, { once: true }));
    await opened.close();
    return EXIT.pass;
  });
}

/** Finds the run, takes its directory for this process, and obtains what its stored series are read with. */
async function withRun(
  context: Context,
  word: string | undefined,
  work: (input: StageInput) => Promise<ExitCode>,
): Promise<ExitCode> {
  const directory = context.directories.find(word, context.workingDirectory);
  const record = readRecord(directory);
  refuseLeftovers(context, directory);
  const unlock = lockDirectory(directory.path);
  try {
    context.signals.watch(directory.path);
    const { signal } = context.signals;
    const tools = await obtainTools(context, ['prometheus']);
    const onProgress = (what: string) => note(context, what);
    const registry = runRegistry(directory);
    const program = programName(context);
    return await work({ root: context.root, record, directory, tools, registry, signal, onProgress, program });
  } finally {
    unlock();
  }
}

/** The registry of a killed run is about to be replaced: its processes must not be forgotten. */
function refuseLeftovers(context: Context, directory: RunDirectory): void {
  const left = findLeftovers(context.directories.base).leftovers.filter(({ runId }) => runId === directory.id);
  if (left.length === 0) return;
  throw new GamedayError(
    'RUN_IN_USE',
    `${left.length} processes of ${directory.id} are still running: stop them with \`${programName(context)} down --all\`, or continue the run with \`${programName(context)} resume ${directory.id}\``,
  );
}

function printReportPath(context: Context, directory: RunDirectory): void {
  print(context, `report  ${relative(context.workingDirectory, join(directory.path, RUN_FILES.reportHtml))}`);
}
