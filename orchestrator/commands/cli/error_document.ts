/** Shows the error that ended a command: as text for stderr, and as the one document of `--json`. */

import { CommanderError } from 'commander';
import { messageOf } from '../../../kit/errors.ts';
import type { ErrorRecord } from '../../model/error.ts';
import { errorRecord, errorText, GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import type { Problem } from '../../model/problems.ts';

/** Causes can form a circle. */
const CAUSES_MAX = 10;

export interface ErrorDocument {
  readonly exitCode: ExitCode;
  readonly error: ErrorRecord & {
    /** The mistakes in a scenario or rule file, each with its position. */
    readonly problems?: readonly Problem[];
  };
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
export function describeError(error: unknown, isVerbose: boolean): string {
  const record = errorRecord(error);
  if (!isVerbose) return errorText(record);
  const stacks: string[] = [];
  for (let each = error; each instanceof Error && stacks.length < CAUSES_MAX; each = each.cause)
    stacks.push(each.stack ?? each.message);
  return errorText({ ...record, message: `[${record.code}] ${stacks.join('\ncaused by ') || record.message}` });
}
