import type { ExitCode } from '../../model/exit_code.ts';
import type { Context, Place } from './context.ts';
import type { Terminal } from './terminal.ts';

/** What the flags and the help of a command are declared with. It costs nothing to load, unlike the `Context`. */
export interface Cli extends Place {
  readonly terminal: Terminal;
  readonly version: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Makes the context, runs the command in it, and takes its exit code. */
  run(command: (context: Context) => Promise<ExitCode>): Promise<void>;
  /** Takes the exit code of a command that needs no context. A signal ends such a command at once. */
  done(code: ExitCode): void;
}
