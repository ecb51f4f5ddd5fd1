/** Flags and help texts that several commands share. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import type { ParameterValues } from '../../../api/system.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import type { Context, Place } from './context.ts';
import type { Terminal } from './terminal.ts';

export const HOST_NODES = 'Number of nodes in each process, for systems that can host several';
export const SEED = 'Repeat the random choices of an earlier run';
export const JSON_ONLY = 'Print one JSON document on stdout, and progress on stderr';
export const RUN = 'Run id or id prefix, or the folder of a run or CI artifact (default: the last run)';
export const AS_JSON = 'Print JSON';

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

/** Returns an action that loads a command's code, and calls it with the context, the arguments and the flags. */
export function lazyAction<Given extends unknown[]>(
  cli: Cli,
  load: () => Promise<(context: Context, ...given: Given) => Promise<ExitCode>>,
) {
  return (...given: Given) => cli.run(async (context) => (await load())(context, ...given));
}

export function withSystem(command: Command): Command {
  return command.option('--system <name or path>', 'System to use: its name, or the path of its manifest');
}

export interface SetFlags {
  /** The values of `--set`, by the names of the parameters. */
  readonly set?: ParameterValues;
}

export function setOption(): Option {
  return new Option('--set <name=value>', "Set a parameter of the system's manifest; can be repeated").argParser(
    withAssignment,
  );
}

function withAssignment(text: string, earlier: ParameterValues | undefined): ParameterValues {
  const [, name, value] = /^([^=\s]+)=(\P{Cc}*)$/u.exec(text) ?? [];
  if (name === undefined || value === undefined)
    throw new InvalidArgumentError('Expected a name and a value on one line, such as sync=on.');
  return { ...earlier, [name]: value };
}

export function inconclusiveOption(): Option {
  return new Option('--inconclusive <how>', 'With "warn", an inconclusive run exits with 0')
    .choices(['fail', 'warn'])
    .default('fail');
}
