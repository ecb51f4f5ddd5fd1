/** docs/reference/commands.md, from the same definitions that parse the command line. */
import { join } from 'node:path';
import type { Command } from 'commander';
import type { Cli } from '../../orchestrator/commands/cli/cli.ts';
import { createTerminal } from '../../orchestrator/commands/cli/terminal.ts';
import { createProgram } from '../../orchestrator/commands/program.ts';
import { EXIT } from '../../orchestrator/model/exit_code.ts';
import { code, page, plain, table } from './markdown.ts';

const EXIT_MEANINGS: Readonly<Record<keyof typeof EXIT, string>> = {
  pass: 'The run passed, or the command did its work.',
  fail: 'The run failed, or the command found what it checks for.',
  usage: 'Wrong usage, or a mistake in a scenario or manifest.',
  inconclusive: 'Inconclusive: the run shows neither. With `--inconclusive warn` the code is 0.',
  couldNotRun: 'Could not run: for example, a tool is missing or a node did not start.',
  SIGHUP: 'Interrupted by SIGHUP: the terminal was closed.',
  SIGINT: 'Interrupted by Ctrl-C.',
  SIGTERM: 'Interrupted by SIGTERM.',
};

export async function commandsPage(): Promise<string> {
  const program = await programForHelp();
  const overview = subcommands(program).map((command) => [
    `[${code(command.name())}](#${fullName(command).replaceAll(' ', '-')})`,
    plain(command.description()),
  ]);
  const exitCodes = Object.entries(EXIT).map(([name, number]) => [
    String(number),
    EXIT_MEANINGS[name as keyof typeof EXIT],
  ]);
  return page('Commands', 'orchestrator/commands/', [
    'In a clone or a project, write `npx gameday`. See also the [environment variables](environment.md).',
    table(['Command', 'What it does'], overview),
    '## Flags of every command',
    flagTable(program),
    '## Exit codes',
    table(['Code', 'Meaning'], exitCodes),
    ...subcommands(program).flatMap((command) => section(command, 2)),
  ]);
}

/** No action runs, so the program needs only what its help reads. */
function programForHelp(): Promise<Command> {
  const nowhere = { write: () => true };
  const terminal = createTerminal(nowhere, nowhere, {});
  const cli = { version: '', root: join(import.meta.dirname, '../..'), workingDirectory: '/', terminal };
  return createProgram(cli as Cli);
}

function subcommands(command: Command): Command[] {
  return command
    .createHelp()
    .visibleCommands(command)
    .filter((each) => each.name() !== 'help');
}

function fullName(command: Command): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`;
}

function section(command: Command, level: number): string[] {
  const help = command.createHelp();
  const argumentRows = help
    .visibleArguments(command)
    .map((argument) => [code(argument.name()), plain(help.argumentDescription(argument))]);
  return [
    `${'#'.repeat(level)} ${fullName(command)}`,
    `${plain(command.description())}.`,
    code(help.commandUsage(command)),
    table(['Argument', 'Meaning'], argumentRows),
    flagTable(command),
    examples(command),
    ...subcommands(command).flatMap((each) => section(each, level + 1)),
  ];
}

/** Flags that every command has are listed once, with the program. */
function flagTable(command: Command): string {
  const help = command.createHelp();
  const rows = help
    .visibleOptions(command)
    .filter(({ long }) => command.parent === null || (long !== '--help' && long !== '--verbose'))
    .map((option) => [
      code(option.flags),
      plain(help.optionDescription(option)) + (option.mandatory ? ' (required)' : ''),
    ]);
  return table(['Flag', 'Meaning'], rows);
}

/** Commander gives the text below the options only by writing the whole help. */
function examples(command: Command): string {
  let text = '';
  command.configureOutput({ writeOut: (part) => (text += part) }).outputHelp();
  const lines = /^Examples:\n((?: {2}.*\n)+)/m.exec(text)?.[1];
  return lines === undefined ? '' : `\`\`\`sh\n${lines.replace(/^ {2}/gm, '')}\`\`\``;
}
