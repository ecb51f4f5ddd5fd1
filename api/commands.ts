/** The commands that a manifest adds to `gameday`. */
import type { Command } from 'commander';

/** The program in which a system's command runs. */
export interface CommandHost {
  readonly workingDirectory: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Sets the exit code: 0 pass, 1 fail, 2 wrong usage, 3 inconclusive, 4 could not run. It is 0 unless this is called. */
  done(code: 0 | 1 | 2 | 3 | 4): void;
}

export interface CommandModule {
  /** Gives the command its description, arguments, flags and action, with the methods of the package `commander`. */
  declare(command: Command, host: CommandHost): void;
}
