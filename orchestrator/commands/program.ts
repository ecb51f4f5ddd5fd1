/** The program `gameday`. `command_list.ts` names its commands, and each declares its own flags and help. */

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { Command } from 'commander';
import { variablesHelp } from '../model/environment.ts';
import { MANIFEST, pathWord } from './cli/context.ts';
import type { Cli } from './cli/flags.ts';
import { EXIT_CODES, examples, HELP_COMMAND, pointToOwnHelp, section, withHelp } from './cli/help.ts';
import { COMMANDS } from './command_list.ts';

const VERSION_FLAGS = ['-V', '--version'];
const ENVIRONMENT = section('Environment variables', variablesHelp('gameday'));

/** @param words the command line, if it is known: the commands that it does not call then have only a name and a summary */
export async function createProgram(cli: Cli, words?: readonly string[]): Promise<Command> {
  const program = withHelp(new Command('gameday'), cli)
    .description(
      'Put a system under load, break it on purpose, and let Prometheus alert rules decide whether it passed.',
    )
    .version(cli.version, VERSION_FLAGS.join(', '), 'Show the version')
    .addHelpText(
      'after',
      [
        ENVIRONMENT,
        EXIT_CODES,
        examples('gameday start', 'gameday init', 'gameday run', 'gameday open', 'gameday gate --base main'),
        `\nManual: ${pathWord(cli, join(cli.root, 'README.md'))}`,
      ].join('\n'),
    );
  const commands = Object.entries(COMMANDS).flatMap(([heading, entries]) => {
    program.commandsGroup(heading);
    return Object.entries(entries).map(([name, entry]) => ({
      ...entry,
      command: program.command(name, { hidden: entry.isHidden }).description(entry.summary),
    }));
  });
  const name = commandName(words ?? []);
  const called = commands.filter(({ command }) => words === undefined || command.name() === name);
  const needed = called.some(({ describesOthers }) => describesOthers) ? commands : called;
  for (const { command, load } of needed) (await load())(command, cli);
  const isUnknown = name !== undefined && name !== 'help' && called.length === 0;
  if (isUnknown && !words!.some((word) => VERSION_FLAGS.includes(word)))
    await addManifestCommands(program, cli, name, words!);
  // Declaring `help` again puts it into the last group.
  program.helpCommand(...HELP_COMMAND);
  pointToOwnHelp(program, cli);
  return program;
}

/** Adds the commands of the manifest that `--system` names, or of the one in the working directory. Only the called one is loaded. */
async function addManifestCommands(program: Command, cli: Cli, called: string, words: readonly string[]) {
  const named = systemFlag(words);
  if (named === undefined && !existsSync(join(cli.workingDirectory, MANIFEST))) return;
  const file = named ?? (await import('./cli/system_choice.ts')).manifestHere(cli);
  if (file === undefined || !existsSync(resolve(cli.workingDirectory, file))) return;
  // A mistyped command must not run a file that has no commands, and may be no manifest at all.
  if (named === undefined && !/\bcommands\b/.test(readFileSync(resolve(cli.workingDirectory, file), 'utf8'))) return;
  const { loadManifestFile, manifestError } = await import('../inputs/manifest/file.ts');
  const { manifest } = await loadManifestFile(file, cli.workingDirectory);
  for (const [name, load] of Object.entries(manifest.commands ?? {})) {
    if (program.commands.some((own) => own.name() === name)) continue;
    const command = program.command(name).option('--system <path>', 'Path of the manifest that has this command');
    if (name !== called) continue;
    const module = await load();
    if (typeof module?.declare !== 'function')
      throw manifestError(file, [`\`commands.${name}\` has to resolve with an object that has a function \`declare\``]);
    module.declare(command, cli);
  }
}

/** Reads the value of `--system` before the command line is parsed. */
function systemFlag(words: readonly string[]): string | undefined {
  const options = { system: { type: 'string' } } as const;
  const { system } = parseArgs({ args: [...words], options, strict: false }).values;
  return typeof system === 'string' ? system : undefined;
}

/** Returns the command that is called, or whose help is asked for. No flag of the program itself takes a value. */
function commandName(words: readonly string[]): string | undefined {
  const [first, second] = words.filter((word) => !word.startsWith('-'));
  return first === 'help' ? second : first;
}
