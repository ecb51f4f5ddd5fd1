/** `report --bundle`: writes a finding for the system's maintainers, and says what is in it. */
import { resolve } from 'node:path';
import { counted } from '../../../basics/counted.ts';
import { writeBundle } from '../../bundle/index.ts';
import type { StageInput } from '../../context/options.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { reportMaskedCopy } from '../../report/index.ts';
import { type Context, pathWord, print } from '../cli/context.ts';
import { labelledLines, widthOf } from '../cli/terminal.ts';

const LABEL_WIDTH = 12;
const FILES_SHOWN = 20;

export async function bundleRun(context: Context, input: StageInput, word: string): Promise<ExitCode> {
  if (word.trim() === '' || word.startsWith('-'))
    throw new GamedayError('USAGE', '--bundle needs a path, such as finding.zip');
  const path = resolve(context.workingDirectory, word);
  const { title, projectFiles, omissions } = await writeBundle({
    ...input,
    path,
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
  print(context, 'Look through it before you send it: secrets are found only by their names and forms.');
  return EXIT.pass;
}
