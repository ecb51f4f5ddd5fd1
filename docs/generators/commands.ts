/** docs/reference/commands.md, from the same definitions that parse the command line. */
import { join } from 'node:path';
import { type Command, type Help, Option } from 'commander';
import { BACKENDS } from '../../orchestrator/backends/list.ts';
import { AS_JSON, type Cli, JSON_ONLY } from '../../orchestrator/commands/cli/flags.ts';
import { createTerminal } from '../../orchestrator/commands/cli/terminal.ts';
import { COMMANDS } from '../../orchestrator/commands/command_list.ts';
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

const CHOICES_IN_SYNTAX_MAX = 6;

/** An argument or a flag of a command. */
interface Input {
  /** `[run]` or `--nodes`. */
  readonly name: string;
  /** Its syntax and meaning, as Markdown. */
  readonly text: string;
}

/** Flags that several commands take together. A command that has them all links to the set. */
interface FlagSet {
  readonly heading: string;
  readonly inputs: readonly Input[];
}

export async function commandsPage(): Promise<string> {
  const program = await programForHelp();
  const isBundled = (command: Command) => shortName(command).split(' ')[0]! in COMMANDS['The bundled systems:']!;
  const commands = runnableCommands(program).filter((command) => !isBundled(command));
  const shared = sharedInputs(commands.flatMap(inputs));
  const sets = flagSets(shared);
  const loose = shared.filter((input) => !sets.some((set) => set.inputs.includes(input)));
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
    '## Shared arguments and flags',
    'Every command takes the first three. Each command below names the others that it takes.',
    listOf([...inputs(program), ...loose]),
    ...sets.flatMap((set) => [`### ${set.heading}`, listOf(set.inputs)]),
    ...commands.flatMap((command) => section(command, shared, sets)),
    '## The bundled systems',
    'These commands serve the four systems that come with Gameday. `--help` explains their flags.',
    list(runnableCommands(program).filter(isBundled).map(synopsis)),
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
    .map((option) => ({ name: option.long!, text: optionText(option, help) }));
  return [...positional, ...flags];
}

/** Puts a short list of choices into the syntax, as in `--mode exact|scaled`. */
function optionText(option: Option, help: Help): string {
  const { flags, argChoices = [], mandatory } = option;
  const meaning = help.optionDescription(Object.assign(new Option(flags), option, { argChoices: undefined }));
  const text = `${plain(meaning === AS_JSON ? JSON_ONLY : meaning)}${mandatory ? ' (required)' : ''}`;
  if (argChoices.length > CHOICES_IN_SYNTAX_MAX)
    return `${code(flags)}: ${text}. One of ${argChoices.map(code).join(', ')}`;
  return `${code(argChoices.length === 0 ? flags : flags.replace(/<.*>/, argChoices.join('|')))}: ${text}`;
}

/** Returns, for each name, the meaning that most commands give it, if at least two do. */
function sharedInputs(all: readonly Input[]): Input[] {
  const uses = (text: string | undefined) => all.filter((input) => input.text === text).length;
  const shared = new Map<string, Input>();
  for (const input of all)
    if (uses(input.text) > Math.max(1, uses(shared.get(input.name)?.text))) shared.set(input.name, input);
  return [...shared.values()];
}

function takes(command: Command, input: Input): boolean {
  return inputs(command).some(({ text }) => text === input.text);
}

/** Returns the flags of each backend that has several. */
function flagSets(shared: readonly Input[]): FlagSet[] {
  return BACKENDS.map(({ name, flags }) => ({
    heading: `${name[0]!.toUpperCase()}${name.slice(1)} flags`,
    inputs: shared.filter((input) => flags?.options().some(({ long }) => long === input.name)),
  })).filter((set) => set.inputs.length > 1);
}

function section(command: Command, shared: readonly Input[], allSets: readonly FlagSet[]): string[] {
  const sets = allSets.filter((set) => set.inputs.every((input) => takes(command, input)));
  const names = shared
    .filter((input) => takes(command, input) && !sets.some((set) => set.inputs.includes(input)))
    .map(({ name }) => code(name));
  const links = sets.map(({ heading }) => `[${heading}](#${heading.toLowerCase().replaceAll(' ', '-')})`);
  const others = [...names, ...links].join(', ');
  return [
    `## ${fullName(command)}`,
    `${plain(command.description())}.${others && ` Takes ${others}.`}`,
    listOf(inputs(command).filter((input) => !shared.some(({ text }) => text === input.text))),
  ];
}

function synopsis(command: Command): string {
  const names = inputs(command).map(({ name }) => code(name));
  return `${code(fullName(command))}: ${plain(command.description())}. Takes ${names.join(', ')}.`;
}

function listOf(all: readonly Input[]): string {
  return list(all.map(({ text }) => text));
}
