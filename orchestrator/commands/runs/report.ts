/** `report`: writes a run's reports again, for example after a dashboard has changed, compares two runs, or bundles one. */

import type { StageInput } from '../../context/options.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { pathFrom } from '../../model/shell_word.ts';
import { compareStoredRuns, reportRun } from '../../report/index.ts';
import { type Context, print, printJson } from '../cli/context.ts';
import { widthOf } from '../cli/terminal.ts';
import { bundleRun } from './bundle.ts';
import { comparisonTable } from './comparison_table.ts';
import { printReportPath, withRun } from './stored_run.ts';

export interface ReportFlags {
  /** The run to compare with: an id, the start of one, or a directory. */
  readonly against?: string;
  /** The folder or archive to write. */
  readonly bundle?: string;
  readonly json: boolean;
}

export async function reportCommand(
  context: Context,
  word: string | undefined,
  { against, bundle, json }: ReportFlags,
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    if (bundle !== undefined) return bundleRun(context, input, bundle);
    if (against !== undefined) return compare(context, input, against, json);
    if (json) throw new GamedayError('USAGE', '--json needs --against: the report of one run as JSON is its run.json');
    await reportRun(input);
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
    const { page, ...comparison } = await compareStoredRuns(a, b);
    const { setup, criteria, figures } = comparison;
    if (json) printJson(context, { a: a.directory.id, b: b.directory.id, setup, criteria, figures, page });
    else {
      print(context, comparisonTable(comparison, widthOf(context.terminal.stdout), context.terminal.outColors));
      print(context, `\nreport  ${pathFrom(context.workingDirectory, page)}`);
    }
    return EXIT.pass;
  });
}
