/** What `--json` puts on stdout when a command could not do its work: still one document. */
import { CommanderError } from 'commander';
import type { ExitCode } from '../../model/exit_code.ts';
import { type Problem, ScenarioError } from '../../model/problems.ts';

export interface ErrorDocument {
  readonly exitCode: ExitCode;
  readonly error: {
    readonly code: string;
    readonly message: string;
    /** Of a scenario file, each with its place. */
    readonly problems?: readonly Problem[];
  };
}

/** @param typed names commands as they can be typed */
export function errorDocument(
  error: unknown,
  exitCode: ExitCode,
  typed: (message: string) => string = (message) => message,
): ErrorDocument {
  const { code, message } = (error instanceof Error ? error : new Error(String(error))) as Error & { code?: unknown };
  return {
    exitCode,
    error: {
      code: error instanceof CommanderError ? 'USAGE' : typeof code === 'string' ? code : 'INTERNAL',
      message: typed(message.replace(/^error: /, '')),
      problems: error instanceof ScenarioError ? error.problems : undefined,
    },
  };
}
