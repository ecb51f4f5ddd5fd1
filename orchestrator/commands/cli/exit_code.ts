/** Derives a command's exit code from its result or its error. */

import { CommanderError } from 'commander';
import { GamedayError, interruptedBy } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Verdict } from '../../model/verdict.ts';

/** `warnInconclusive` turns inconclusive into success (`--inconclusive=warn`), unless the run was cut short. */
export function exitCodeOfRun(record: RunRecord, warnInconclusive: boolean): ExitCode {
  if (record.interrupted) return EXIT[record.interrupted.signal];
  if (record.error || record.verdict === undefined) return EXIT.couldNotRun;
  return exitCodeOfVerdict(record.verdict, warnInconclusive && record.cutShort === undefined);
}

/**
 * Returns the exit code of a verdict alone. `recheck` uses it, since an interruption of the stored run is no
 * interruption of the command.
 */
export function exitCodeOfVerdict({ result }: Verdict, warnInconclusive: boolean): ExitCode {
  return result === 'inconclusive' && warnInconclusive ? EXIT.pass : EXIT[result];
}

/** Returns the most severe of the exit codes of several runs, and of the signal if it has interrupted the command. */
export function worstExitCode(ofRuns: readonly ExitCode[], signal?: AbortSignal): ExitCode {
  // A signal may come too late to interrupt a run, and still keep the next one from starting.
  const interruption = signal && interruptedBy(signal);
  const codes = interruption === undefined ? ofRuns : [...ofRuns, EXIT[interruption]];
  const order: readonly ExitCode[] = [
    EXIT.SIGHUP,
    EXIT.SIGINT,
    EXIT.SIGTERM,
    EXIT.fail,
    EXIT.couldNotRun,
    EXIT.usage,
    EXIT.inconclusive,
  ];
  return order.find((code) => codes.includes(code)) ?? EXIT.pass;
}

export function exitCodeOfError(error: unknown): ExitCode {
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.pass : EXIT.usage;
  return error instanceof GamedayError ? error.exitCode : EXIT.couldNotRun;
}
