/** docs/reference/commands.md, from the same definitions that parse the command line. */
import { join } from 'node:path';
import type { Command } from 'commander';
import type { Cli } from '../../orchestrator/commands/cli/flags.ts';
import { createTerminal } from '../../orchestrator/commands/cli/terminal.ts';
import { createProgram } from '../../orchestrator/commands/program.ts';
import { EXIT } from '../../orchestrator/model/exit_code.ts';
import { code, list, page, plain, table } from './markdown.ts';

const EXIT_MEANINGS: Readonly<Record<keyof typeof EXIT, string>> = {
  pass: 'The run passed, or the command succeeded.',
  fail: 'The run failed, or the command found what it checks for.',
  usage: 'Wrong usage, or a mistake in a scenario or manifest.',
  inconclusive: 'Inconclusive: neither pass nor fail. With `--inconclusive warn` the code is 0.',
  couldNotRun: 'Could not run: for example, a tool is missing or a node did not start.',
  SIGHUP: 'Interrupted by SIGHUP: the terminal was closed.',
  SIGINT: 'Interrupted by Ctrl-C.',
  SIGTERM: 'Interrupted by SIGTERM.',
};

/** An argument or a flag of a command. */
interface Input {
  /** `run` or `--nodes`. */
  readonly name: string;
  /** Its syntax and meaning, as Markdown. */
  readonly text: string;
}

export async function commandsPage(): Promise<string> {
  const program = await programForHelp();
  const commands = runnableCommands(program);
  const shared = sharedInputs(commands.flatMap(inputs));
  const links = commands.map((command) => `[${code(shortName(command))}](#${fullName(command).replaceAll(' ', '-')})`);
  const exitCodes = Object.entries(EXIT).map(([name, number]) => [
    String(number),
    EXIT_MEANINGS[name as keyof typeof EXIT],
  ]);
  return page('Commands', 'orchestrator/commands/', [
    'In a clone or a project, write `npx gameday`. `gameday COMMAND --help` also shows examples. See also the [environment variables](environment.md).',
    links.join(', '),
    '## Exit codes',
    table(['Code', 'Meaning'], exitCodes),
    '## Flags of every command',
    list(inputs(program).map(({ text }) => text)),
    '## Shared arguments and flags',
    'Each command below lists the ones it accepts.',
    list([...shared.values()]),
    ...commands.flatMap((command) => section(command, shared)),
  ]);
}

/** No action runs, so the program needs only what its help reads. */
function programForHelp(): Promise<Command> {
  const nowhere = { write: () => true };
  const terminal = createTerminal(nowhere, nowhere, {});
  const cli = { version: '', root: join(import.meta.dirname, '../..'), workingDirectory: '/', terminal };
  return createProgram(cli as Cli);
}

/** Returns the commands that do something. A group such as `fault` is replaced by its subcommands. */
function runnableCommands(command: Command): Command[] {
  const subcommands = command
    .createHelp()
    .visibleCommands(command)
    .filter((each) => each.name() !== 'help');
  return subcommands.length === 0 ? [command] : subcommands.flatMap(runnableCommands);
}

function fullName(command: Command): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`;
}

function shortName(command: Command): string {
  return fullName(command).replace(/^gameday /, '');
}

/** Returns the arguments and flags of a command. Only the program lists the flags that every command has. */
function inputs(command: Command): Input[] {
  const help = command.createHelp();
  const positional = help.visibleArguments(command).map((argument) => {
    const name = `${argument.name()}${argument.variadic ? '...' : ''}`;
    const syntax = argument.required ? `<${name}>` : `[${name}]`;
    return { name: syntax, text: `${code(syntax)}: ${plain(help.argumentDescription(argument))}` };
  });
  const flags = help
    .visibleOptions(command)
    .filter(({ long }) => command.parent === null || (long !== '--help' && long !== '--verbose'))
    .map((option) => ({
      name: option.long!,
      text: `${code(option.flags)}: ${plain(help.optionDescription(option))}${option.mandatory ? ' (required)' : ''}`,
    }));
  return [...positional, ...flags];
}

/** Returns, for each name, the text that most commands have for it, if at least two do. */
function sharedInputs(all: readonly Input[]): Map<string, string> {
  const uses = (text: string | undefined) => all.filter((input) => input.text === text).length;
  const shared = new Map<string, string>();
  for (const { name, text } of all) if (uses(text) > Math.max(1, uses(shared.get(name)))) shared.set(name, text);
  return shared;
}

function section(command: Command, shared: ReadonlyMap<string, string>): string[] {
  const isShared = ({ name, text }: Input) => shared.get(name) === text;
  const own = inputs(command).filter((input) => !isShared(input));
  const names = inputs(command)
    .filter(isShared)
    .map(({ name }) => code(name));
  return [
    `## ${fullName(command)}`,
    `${plain(command.description())}.`,
    list(own.map(({ text }) => text)),
    names.length === 0 ? '' : `[Shared](#shared-arguments-and-flags): ${names.join(', ')}`,
  ];
}
