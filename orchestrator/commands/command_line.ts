/** Runs one command line: makes the terminal, and decides the exit code. It imports only what `--help` needs. */

import { join, resolve } from 'node:path';
import { type Command, CommanderError } from 'commander';
import { printable } from '../../basics/printable.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { VERSION } from '../../basics/version.ts';
import { EXIT, type ExitCode, QuietExit } from '../model/exit_code.ts';
import type { Context } from './cli/context.ts';
import type { Cli } from './cli/flags.ts';
import { createTerminal } from './cli/terminal.ts';

const ROOT = resolve(import.meta.dirname, '../..');

/** Creates a program with its commands, or at least with those that the command line calls. */
export type CreateProgram = (cli: Cli, words: readonly string[]) => Command | Promise<Command>;

export async function runCommandLine(createProgram: CreateProgram): Promise<ExitCode> {
  // If the reader goes away, as with `| head` or a closed terminal, the command goes on without output.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
  keepWarningsPrintable();
  if (process.env.SUDO_UID && process.getuid?.() === 0)
    (await import('./cli/sudo_exit.ts')).giveFilesAtExit(ROOT, process.env);
  const flags = { isVerbose: hasFlag('--verbose'), isJson: hasFlag('--json') };
  let exitCode: ExitCode = EXIT.pass;
  let context: Context | undefined;
  const cli: Cli = {
    root: ROOT,
    workingDirectory: process.cwd(),
    isCalledByNpm: isCalledByNpm(process.env),
    terminal: createTerminal(process.stdout, process.stderr, process.env),
    version: VERSION,
    environment: process.env,
    async run(command) {
      const { openContext } = await import('./cli/open_context.ts');
      context = await openContext(cli, flags.isVerbose);
      exitCode = await command(context);
    },
    done(code) {
      exitCode = code;
    },
  };
  const words = process.argv.slice(2);
  try {
    const program = await createProgram(cli, words);
    if (words.length === 0) program.outputHelp();
    else await program.parseAsync(process.argv);
    return exitCode;
  } catch (error) {
    // This is how commander ends after it has shown the help or the version.
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.pass;
    if (error instanceof QuietExit) return error.exitCode;
    if (lacksDependency(error)) throw error;
    return (await import('./cli/error_document.ts')).showError(cli, error, flags, context?.directories);
  }
}

/** Whether Gameday's own code imports a package that is not installed. `bin/entry.mjs` says what to do then. */
function lacksDependency(error: unknown): boolean {
  const { code, message = '' } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
  return code === 'ERR_MODULE_NOT_FOUND' && message.startsWith('Cannot find package') && message.includes(ROOT);
}

/**
 * Node prints warnings itself, without Gameday's filter of control characters, and those of the YAML parser quote the
 * file.
 */
function keepWarningsPrintable(): void {
  process.prependListener('warning', (warning) => {
    warning.message = printable(mask(warning.message, 'message'));
    warning.stack &&= printable(mask(warning.stack, 'message'));
  });
}

/** Looks for a flag without parsing, which may fail. Words after `--` belong to a script. */
function hasFlag(flag: string): boolean {
  const end = process.argv.indexOf('--');
  return process.argv.slice(0, end < 0 ? undefined : end).includes(flag);
}

/** Ignores the scripts of Gameday's own package.json: a clone is recognised by the working directory. */
function isCalledByNpm({ npm_command: command, npm_package_json: file }: NodeJS.ProcessEnv): boolean {
  return command === 'exec' || (file !== undefined && file !== join(ROOT, 'package.json'));
}
