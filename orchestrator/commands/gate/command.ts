/** `gate`: compares the performance of two versions, and prints the result. */

import { join } from 'node:path';
import { BackendChoice, type BackendFlagValues } from '../../backends/index.ts';
import { countedFindings, type GateOptions, type GateRecord, runGate } from '../../gate/index.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { resultOf } from '../../model/findings.ts';
import { RUN_FILES } from '../../model/record.ts';
import { keepGateEntry } from '../../report/index.ts';
import { hostOf } from '../cli/backend_choice.ts';
import { type Context, note, printJson } from '../cli/context.ts';
import { errorDocument } from '../cli/error_document.ts';
import { worstExitCode } from '../cli/exit_code.ts';
import { remoteWriteOf } from '../cli/remote_write.ts';
import { printResult, reportStep } from '../cli/result.ts';
import { contextOf } from '../cli/system_choice.ts';
import { createEngine } from '../run/engine.ts';

/** The flags that change the measurement are in `GateOptions`. These change only the output and the exit code, or need parsing. */
export interface GateFlags extends Omit<GateOptions, 'remoteWrite'>, BackendFlagValues {
  readonly remoteWrite?: string;
  readonly json: boolean;
  readonly inconclusive: 'fail' | 'warn';
}

export async function gateCommand(command: Context, flags: GateFlags): Promise<ExitCode> {
  const options = { ...flags, remoteWrite: remoteWriteOf(flags) };
  const context = await contextOf(command, flags);
  const { signal } = context.signals;
  const { record, directory, result } = await runGate(options, {
    ...createEngine(context, new BackendChoice(flags, hostOf(context)), { set: flags.set }),
    signal,
    say: (topic, text) => note(context, `${context.terminal.errColors.dim(topic.padEnd(10))} ${text}`),
  });
  keepGateEntry(directory.path, context.systems.manifestFile);
  const exitCode = worstExitCode(exitCodes(record, flags), signal);
  const ending = signal.aborted ? errorDocument(signal.reason, exitCode) : { exitCode };
  // Against a stored run, the head makes runs. One that did not pass stays, and the gate's reason names it.
  const directories = context.directories.ofCommand();
  const steps = [reportStep(context, join(directory.path, RUN_FILES.reportHtml)), { label: 'id', command: record.id }];
  printResult(context, { ...result, steps }, flags);
  if (flags.json) printJson(context, { ...ending, directory: directory.path, directories, record });
  return exitCode;
}

function exitCodes(record: GateRecord, flags: GateFlags): ExitCode[] {
  return record.systems.map((found) => {
    if (found.result === 'error') return EXIT.couldNotRun;
    const result = resultOf(countedFindings(found, record));
    return result === 'inconclusive' && flags.inconclusive === 'warn' ? EXIT.pass : EXIT[result];
  });
}
