/** `history export`: prints a run's history such that `history check` gives the answer of the run's checkers. */

import { setImmediate } from 'node:timers/promises';
import { counted } from '../../../basics/counted.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { recallRun } from '../../bundle/index.ts';
import { exportHistory } from '../../checking/export_history.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { readConfinedRecord } from '../../run/index.ts';
import { type Context, note, printExport } from '../cli/context.ts';

export interface ExportFlags {
  readonly format: 'edn' | 'json';
}

const LINES_AT_ONCE = 2000;

export async function exportCommand(context: Context, word: string | undefined, flags: ExportFlags): Promise<ExitCode> {
  const { signal } = context.signals;
  const directory = context.directories.find(word, context.workingDirectory);
  const record = await readConfinedRecord(directory);
  recallRun({ root: context.root, record, directory });
  const { operations, lines: all, doubt } = await exportHistory(directory, record, flags.format, signal);
  let lines: string[] = [];
  for (const line of all) {
    if (lines.length === LINES_AT_ONCE) {
      printExport(context, mask(lines.join('\n'), 'history'));
      lines = [];
      await setImmediate(undefined, { signal });
    }
    lines.push(line);
  }
  printExport(context, mask(lines.join('\n'), 'history'));
  note(context, `exported ${counted(operations, 'operation')} of ${directory.id}`);
  if (doubt !== undefined) note(context, `the run has no result, so the export's result is unknown: ${doubt}`);
  return EXIT.pass;
}
