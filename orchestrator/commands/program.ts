/** The program `gameday`. `command_list.ts` names its commands, and each declares its own flags and help. */

import { join } from 'node:path';
import { Command } from 'commander';
import { variablesHelp } from '../model/environment.ts';
import type { Cli } from './cli/cli.ts';
import { pathWord } from './cli/context.ts';
import { EXIT_CODES, examples, HELP_COMMAND, pointToOwnHelp, section, withHelp } from './cli/help.ts';
import { COMMANDS } from './command_list.ts';

const ENVIRONMENT = section('Environment variables', variablesHelp('gameday'));

/** @param words the command line, if it is known: the commands that it does not call then have only a name and a summary */
export async function createProgram(cli: Cli, words?: readonly string[]): Promise<Command> {
  const program = withHelp(new Command('gameday'), cli)
    .description(
      'Put a system under load, break it on purpose, and let Prometheus alert rules decide whether it passed.',
    )
    .version(cli.version, '-V, --version', 'Show the version')
    .addHelpText(
      'after',
      [
        ENVIRONMENT,
        EXIT_CODES,
        examples('gameday start', 'gameday run kv/leader-kill', 'gameday run kv --ci', 'gameday open'),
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
  const called = commands.filter(({ command }) => words === undefined || command.name() === commandName(words));
  const needed = called.some(({ describesOthers }) => describesOthers) ? commands : called;
  for (const { command, load } of needed) (await load())(command, cli);
  // Declaring `help` again puts it into the last group.
  program.helpCommand(...HELP_COMMAND);
  pointToOwnHelp(program, cli);
  return program;
}

/** The command that is called, or whose help is asked for. No flag of the program itself takes a value. */
function commandName(words: readonly string[]): string | undefined {
  const [first, second] = words.filter((word) => !word.startsWith('-'));
  return first === 'help' ? second : first;
}
