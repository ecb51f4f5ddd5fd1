/** `report`: writes a run's reports again, for example after a dashboard has changed, compares two runs, or bundles one. */

import { join, resolve } from 'node:path';
import { counted } from '../../../basics/counted.ts';
import { writeBundle } from '../../bundle/index.ts';
import type { StageInput } from '../../context/options.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { RUN_FILES } from '../../model/record.ts';
import { pathFrom } from '../../model/shell_word.ts';
import { labelledLines } from '../../print/columns.ts';
import { printBlock } from '../../print/terminal.ts';
import { dashboardLines, reportMaskedCopy, reportRun } from '../../report/index.ts';
import { type Context, pathWord, print } from '../cli/context.ts';
import { screenOf } from '../cli/result.ts';
import { widthOf } from '../cli/terminal.ts';
import { compareCommand } from './compare.ts';
import { withRun } from './stored_run.ts';

const LABEL_WIDTH = 12;
const FILES_SHOWN = 20;

export interface ReportFlags {
  /** The run to compare with: an id, the start of one, or a directory. */
  readonly against?: string;
  /** The folder or archive to write. */
  readonly bundle?: string;
  readonly withData?: boolean;
  readonly json: boolean;
}

export async function reportCommand(
  context: Context,
  word: string | undefined,
  { against, bundle, withData = false, json }: ReportFlags,
): Promise<ExitCode> {
  if (withData && bundle === undefined) throw new GamedayError('USAGE', '--with-data needs --bundle');
  if (against !== undefined) return compareCommand(context, word, against, json);
  return withRun(context, word, async (input) => {
    if (bundle !== undefined) return bundleRun(context, input, bundle, withData);
    if (json) throw new GamedayError('USAGE', '--json needs --against: the report of one run as JSON is its run.json');
    const items = dashboardLines((await reportRun(input)).dashboards);
    const title = 'Your dashboards (these remarks change no verdict)';
    const remarks = printBlock(
      { kind: 'group', look: 'plain', title, blocks: [{ kind: 'list', items }] },
      screenOf(context),
    );
    if (remarks !== '') print(context, `${remarks}\n`);
    print(context, `report  ${pathFrom(context.workingDirectory, join(input.directory.path, RUN_FILES.reportHtml))}`);
    return EXIT.pass;
  });
}

/** `report --bundle`: writes a finding for the system's maintainers, and says what is in it. */
async function bundleRun(context: Context, input: StageInput, word: string, withData: boolean): Promise<ExitCode> {
  if (word.trim() === '' || word.startsWith('-'))
    throw new GamedayError('USAGE', '--bundle needs a path, such as finding.zip');
  const path = resolve(context.workingDirectory, word);
  const { title, projectFiles, omissions } = await writeBundle({
    ...input,
    path,
    withData,
    report: (copy) => reportMaskedCopy(input, copy),
  });
  const more = projectFiles.length - FILES_SHOWN;
  const files = [...projectFiles.slice(0, FILES_SHOWN), ...(more > 0 ? [`and ${counted(more, 'more file')}`] : [])];
  const rows = [
    ['finding', title] as const,
    ['your files', files.join(', ') || 'none'] as const,
    ...omissions.map((text, index) => [index === 0 ? 'left out' : '', text] as const),
  ];
  const { stdout, outColors: colors } = context.terminal;
  print(context, labelledLines(rows, LABEL_WIDTH, { width: widthOf(stdout), colors }).join('\n'));
  print(context, `\nWrote ${pathWord(context, path)}. Its issue.md is the text for the issue.`);
  print(context, 'Look through it before you send it: secrets are detected only by name and pattern.');
  return EXIT.pass;
}
