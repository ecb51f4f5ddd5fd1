import { resolve } from 'node:path';
import type { Cli } from '../../../orchestrator/flags.ts';
import type { Context, ExitCode } from '../../../orchestrator/index.ts';

/** The context of a command of `bombarder`. */
export interface BombarderContext extends Context {
  /** Absolute: `$STRESS_TEST_DATA`, or `data` in the working directory. */
  readonly dataDirectory: string;
}

/** `cli.run` for a command of `bombarder`. */
export function runBombarder(cli: Cli, command: (context: BombarderContext) => Promise<ExitCode>): Promise<void> {
  const dataDirectory = resolve(cli.workingDirectory, cli.environment.STRESS_TEST_DATA || 'data');
  return cli.run((context) => command({ ...context, dataDirectory }));
}
