/** Shows the error that ended a command: as text for stderr, and as the one document of `--json`. */

import { CommanderError } from 'commander';
import { messageOf } from '../../../basics/message_of.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { RunDirectories } from '../../context/directory.ts';
import { type ErrorRecord, errorRecord, errorText, GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import type { Problem } from '../../model/problems.ts';
import { withProgramNames } from './context.ts';
import { exitCodeOfError } from './exit_code.ts';
import type { Cli } from './flags.ts';

/** A chain of causes is cut here, because it can form a cycle. */
const CAUSES_MAX = 10;

export interface ErrorDocument {
  readonly exitCode: ExitCode;
  readonly error: ErrorRecord & {
    /** The mistakes in a scenario or rule file, each with its position. */
    readonly problems?: readonly Problem[];
  };
  /** The runs that the command had made by then, if any. */
  readonly directories?: readonly string[];
}

/** Shows the error that ended a command, and returns its exit code. */
export function showError(
  cli: Cli,
  error: unknown,
  flags: { readonly isVerbose: boolean; readonly isJson: boolean },
  runs?: RunDirectories,
): ExitCode {
  const { stdout, stderr } = cli.terminal;
  // Commander has written its own message.
  if (!(error instanceof CommanderError)) stderr.write(`${complaint(cli, error, flags.isVerbose)}\n`);
  const code = exitCodeOfError(error);
  // No command throws after it has printed its document.
  if (flags.isJson && code !== EXIT.pass) {
    const document = errorDocument(error, code, (message) => withProgramNames(cli, message));
    const directories = orUndefined(() => runs?.ofCommand());
    stdout.writeJson(directories?.length ? { ...document, directories } : document);
  }
  return code;
}

/** Formats the error for stderr. */
export function complaint(cli: Cli, error: unknown, isVerbose: boolean): string {
  return cli.terminal.errColors.red(withProgramNames(cli, describeError(error, isVerbose)));
}

/** @param typed rewrites the commands in a message as they can be typed here */
export function errorDocument(
  error: unknown,
  exitCode: ExitCode,
  typed: (message: string) => string = (message) => message,
): ErrorDocument {
  const { code, hint } = error instanceof CommanderError ? { code: 'USAGE', hint: undefined } : errorRecord(error);
  return {
    exitCode,
    error: {
      code,
      message: typed(messageOf(error).replace(/^error: /, '')),
      hint: hint && typed(hint),
      problems: error instanceof GamedayError ? error.details.problems : undefined,
    },
  };
}

/** A bug always shows its stack. With `--verbose` every error does, and so do its causes. */
function describeError(error: unknown, isVerbose: boolean): string {
  const record = errorRecord(error);
  if (!isVerbose) return errorText(record);
  const stacks: string[] = [];
  for (let each = error; each instanceof Error && stacks.length < CAUSES_MAX; each = each.cause)
    stacks.push(each.stack ?? each.message);
  return errorText({ ...record, message: `[${record.code}] ${stacks.join('\ncaused by ') || record.message}` });
}
