/** `init`: creates a home for a user's own system. */

import { existsSync, lstatSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { commaSeparated } from '../backends/flag_values.ts';
import { writeHomeLibrary } from '../files/home_library.ts';
import { existingFiles, homeFiles, nearestName, writeHome } from '../home/init/home.ts';
import { BASE_URL_FORM, duplicateTargets, isBaseUrl } from '../home/manifest/targets.ts';
import { GamedayError } from '../model/error.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { withoutPassword } from '../model/node_address.ts';
import { type Context, commandOn, MANIFEST, pathWord, print } from './cli/context.ts';
import type { Done } from './cli/flags.ts';
import { examples } from './cli/help.ts';

interface InitFlags {
  readonly name?: string;
  readonly command?: string;
  readonly targets?: readonly string[];
}

export function addInitCommand(program: Command, context: Context, done: Done): void {
  program
    .command('init')
    .description('Create the files to test your own system; overwrites nothing')
    .argument('[directory]', 'Where to create them (default: here)')
    .option('--name <name>', 'Name of the system (default: that of the directory)')
    .option('--command <command>', "Command that starts a node, e.g. 'node server.mjs'")
    .addOption(
      new Option('--targets <urls>', 'Base URLs of nodes that are already running (comma-separated)')
        .argParser(commaSeparated)
        .conflicts('command'),
    )
    .addHelpText(
      'after',
      examples(
        "gameday init my-system --command 'node server.mjs'",
        'gameday init my-system --targets http://10.0.0.1:8080,http://10.0.0.2:8080',
      ),
    )
    .action((directory: string | undefined, flags: InitFlags) => done(initCommand(context, directory ?? '.', flags)));
}

function initCommand(context: Context, word: string, flags: InitFlags): ExitCode {
  const directory = resolve(context.workingDirectory, word);
  checkDirectory(word, directory);
  const name = checkedName(flags.name ?? basename(directory), flags.name === undefined, context.systems.names());
  const targets = flags.targets === undefined ? {} : { targets: checkedTargets(flags.targets) };
  const command =
    flags.command === undefined ? {} : { command: commandWords(flags.command, context.workingDirectory, directory) };
  const files = homeFiles({ name, ...targets, ...command });
  const blocking = existingFiles(directory, files);
  if (blocking.length > 0)
    throw new GamedayError(
      'USAGE',
      `nothing was written, because these files already exist in ${word}:\n${blocking.map((path) => `  ${path}`).join('\n')}\n` +
        'Move them, or choose another directory',
    );
  writeHome(directory, files);
  writeHomeLibrary(directory);
  const { bold, green } = context.terminal.outColors;
  print(context, `${green('✔')} ${name}: created in ${pathWord(context, directory)}`);
  for (const { path } of files) print(context, `  ${path}`);
  if (flags.command === undefined && flags.targets === undefined)
    print(context, `\nsystem.ts starts each node with \`node server.mjs\`: change that to your own command.`);
  print(context, `\n${bold('Next')}`);
  for (const next of ['check', 'run', 'drill --all'])
    print(context, `  ${commandOn(context, next, join(directory, MANIFEST))}`);
  return EXIT.pass;
}

/** The directory, or its nearest ancestor that exists, must be a directory. */
function checkDirectory(word: string, directory: string): void {
  let place = directory;
  while (!entryExists(place)) place = dirname(place);
  if (!existsSync(place) || !statSync(place).isDirectory())
    throw new GamedayError('USAGE', `${word}: ${place} is a file: choose another directory`);
}

/** Also true for a dangling symbolic link. */
function entryExists(place: string): boolean {
  try {
    return lstatSync(place, { throwIfNoEntry: false }) !== undefined;
  } catch {
    // ENOTDIR: something above it is a file.
    return false;
  }
}

function checkedName(name: string, isFromDirectory: boolean, taken: readonly string[]): string {
  const nearest = nearestName(name);
  const source = isFromDirectory ? 'the directory is called' : '--name';
  if (nearest !== name)
    throw new GamedayError(
      'USAGE',
      `${source} "${name}": a system's name has lower-case letters, digits and dashes, begins with a letter and has 40 of them ` +
        `at most: --name ${nearest}`,
    );
  if (taken.includes(name))
    throw new GamedayError('USAGE', `${source} "${name}", which is one of Gameday's own systems: --name my-${name}`);
  return name;
}

function checkedTargets(targets: readonly string[]): readonly string[] {
  const wrong = targets.filter((target) => !isBaseUrl(target));
  if (wrong.length > 0)
    throw new GamedayError(
      'USAGE',
      `--targets ${wrong.map(withoutPassword).join(',')}: expected base URLs ${BASE_URL_FORM}, separated by commas, such as http://10.0.0.1:8080,http://10.0.0.2:8080`,
    );
  const [twice] = duplicateTargets(targets);
  if (twice !== undefined) throw new GamedayError('USAGE', `--targets: ${twice}`);
  return targets;
}

/** Splits a command into words as a shell would. A word that names an existing file becomes a path from the home. */
function commandWords(command: string, workingDirectory: string, home: string): readonly string[] {
  const words = [...command.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, double, single, plain]) => ({
    text: double ?? single ?? plain ?? '',
    isPlain: plain !== undefined,
  }));
  const shellSyntax = words.find(({ text, isPlain }) => isPlain && /[|&;<>$`"']/.test(text));
  if (shellSyntax !== undefined)
    throw new GamedayError(
      'USAGE',
      `--command "${command}": nodes are started without a shell, so "${shellSyntax.text}" does not work: put the command into a script`,
    );
  if (words.length === 0)
    throw new GamedayError('USAGE', "--command is empty: expected a command such as 'node server.mjs'");
  return words.map(({ text }) => {
    const here = resolve(workingDirectory, text);
    return text.includes('.') && existsSync(here) && statSync(here).isFile() ? relative(home, here) : text;
  });
}
