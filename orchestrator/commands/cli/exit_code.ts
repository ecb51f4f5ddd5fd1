/** The exit code of a command, from what it did or threw. */

import { CommanderError } from 'commander';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { EXIT } from '../../model/exit_code.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Verdict } from '../../model/verdict.ts';

/** `warnInconclusive` turns inconclusive into success (`--inconclusive=warn`). */
export function exitCodeOfRun(record: RunRecord, warnInconclusive: boolean): ExitCode {
  if (record.interrupted) return EXIT[record.interrupted.signal];
  if (record.error || record.verdict === undefined) return EXIT.couldNotRun;
  return exitCodeOfVerdict(record.verdict, warnInconclusive);
}

/** Of a judgement alone, whatever became of the run: a run that was interrupted long ago is inconclusive, and nothing is interrupted now. */
export function exitCodeOfVerdict({ result }: Verdict, warnInconclusive: boolean): ExitCode {
  if (result === 'inconclusive') return warnInconclusive ? EXIT.pass : EXIT.inconclusive;
  return result === 'fail' ? EXIT.fail : EXIT.pass;
}

/** Of several runs: what needs attention first. */
export function worstExitCode(codes: readonly ExitCode[]): ExitCode {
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
