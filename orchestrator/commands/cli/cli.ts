import type { ExitCode } from '../../model/exit_code.ts';
import type { Context, Place } from './context.ts';
import type { Terminal } from './terminal.ts';

/** What a command needs to declare its flags and its help. Unlike the `Context`, it is cheap to load. */
export interface Cli extends Place {
  readonly terminal: Terminal;
  readonly version: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Creates the context, runs the command in it, and records its exit code. */
  run(command: (context: Context) => Promise<ExitCode>): Promise<void>;
  /** Records the exit code of a command that needs no context. A signal ends such a command at once. */
  done(code: ExitCode): void;
}
