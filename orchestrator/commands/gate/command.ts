/** `gate`: compares the performance of two versions, and prints the result. */

import { join } from 'node:path';
import { BackendChoice } from '../../backends/index.ts';
import {
  type GateOptions,
  type GateRecord,
  isExpected,
  remarks,
  resultTables,
  runGate,
  verdictText,
} from '../../gate/index.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { RUN_FILES } from '../../model/record.ts';
import { headedColumns, resultPaints } from '../../print/columns.ts';
import { keepGateEntry } from '../../report/index.ts';
import { hostOf } from '../cli/backend_choice.ts';
import { type Context, note, pathWord, print, printJson } from '../cli/context.ts';
import { errorDocument } from '../cli/error_document.ts';
import { worstExitCode } from '../cli/exit_code.ts';
import { remoteWriteOf } from '../cli/remote_write.ts';
import { contextOf } from '../cli/system_choice.ts';
import { createEngine } from '../run/engine.ts';

/** The flags that change the measurement are in `GateOptions`. These change only the output and the exit code, or need parsing. */
export interface GateFlags extends Omit<GateOptions, 'remoteWrite'> {
  readonly remoteWrite?: string;
  readonly json: boolean;
  readonly inconclusive: 'fail' | 'warn';
}

export async function gateCommand(command: Context, flags: GateFlags): Promise<ExitCode> {
  const options = { ...flags, remoteWrite: remoteWriteOf(flags) };
  const context = await contextOf(command, flags);
  const { signal } = context.signals;
  const { record, directory } = await runGate(options, {
    ...createEngine(context, new BackendChoice({}, hostOf(context)), { set: flags.set }),
    signal,
    say: (topic, text) => note(context, `${context.terminal.errColors.dim(topic.padEnd(10))} ${text}`),
  });
  keepGateEntry(directory.path, context.systems.manifestFile);
  const exitCode = worstExitCode(exitCodes(record, flags), signal);
  const ending = signal.aborted ? errorDocument(signal.reason, exitCode) : { exitCode };
  // Against a stored run, the head makes runs. One that did not pass stays, and the gate's reason names it.
  const directories = context.directories.ofCommand();
  if (flags.json) printJson(context, { ...ending, directory: directory.path, directories, record });
  else printResult(context, record, directory.path);
  return exitCode;
}

function exitCodes(record: GateRecord, flags: GateFlags): ExitCode[] {
  const codes = {
    pass: EXIT.pass,
    skipped: EXIT.pass,
    error: EXIT.couldNotRun,
    fail: EXIT.fail,
    inconclusive: flags.inconclusive === 'warn' ? EXIT.pass : EXIT.inconclusive,
  };
  return record.systems.map((each) => (isExpected(each, record) ? EXIT.pass : codes[each.result]));
}

function printResult(context: Context, record: GateRecord, path: string): void {
  const { outColors } = context.terminal;
  const paints = { ...resultPaints(outColors), skipped: outColors.dim, error: outColors.red };
  for (const result of record.systems) {
    for (const rows of resultTables(result)) print(context, `\n${headedColumns(rows, outColors)}`);
    const lines = remarks(result).map(([label, text]) => `${outColors.dim(label.padEnd(8))} ${text}`);
    if (lines.length > 0) print(context, `\n${lines.join('\n')}`);
  }
  print(context, `\n${record.systems.map((each) => paints[each.result](verdictText(each, record))).join('\n')}`);
  print(context, `\nreport  ${pathWord(context, join(path, RUN_FILES.reportMarkdown))}\nid      ${record.id}`);
}
