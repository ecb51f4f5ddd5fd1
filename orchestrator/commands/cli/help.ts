/** Lays out the help of a program, and the pointer to it after a usage error. */
import { type Command, Help, type Option } from 'commander';
import { type Place, withProgramNames } from './context.ts';
import type { Cli } from './flags.ts';

/** Longer lines are hard to read, however wide the terminal. */
const WIDTH_MAX = 100;
const WIDTH_DEFAULT = 80;

export const HELP_COMMAND = ['help [command]', 'Show the help of a command'] as const;

export const COMPLETION_SUMMARY = 'Print a completion script for your shell';

/** Configures the help. Call it before adding commands, since they inherit the settings. */
export function withHelp(program: Command, cli: Cli): Command {
  const { stdout, stderr } = cli.terminal;
  const width = () => Math.min(stdout.columns || WIDTH_DEFAULT, WIDTH_MAX);
  return program
    .configureOutput({
      writeOut: (text) => stdout.writeUnmasked(text.replace(EXAMPLES, (lines) => withProgramNames(cli, lines))),
      writeErr: (text) => stderr.write(text),
      getOutHelpWidth: width,
      getErrHelpWidth: width,
    })
    .configureHelp({ subcommandTerm: (command) => command.name(), optionDescription, minWidthToWrap: 20 })
    .option('--verbose', 'Show the programs that are started, and the stack of every error')
    .helpOption('-h, --help', 'Show this help')
    .helpCommand(...HELP_COMMAND)
    .showSuggestionAfterError()
    .exitOverride();
}

/** Makes a usage error point to the help of the command that was called. Call it after adding all commands. */
export function pointToOwnHelp(command: Command, place: Place, parents = ''): void {
  const name = `${parents}${command.name()}`;
  command.showHelpAfterError(withProgramNames(place, `Run "${name} --help" for usage.`));
  for (const each of command.commands) pointToOwnHelp(each, place, `${name} `);
}

/** Leaves out "(default: false)" and "(default: [])", which say nothing. */
function optionDescription(option: Option): string {
  const { defaultValue } = option;
  const isEmpty = defaultValue === false || (Array.isArray(defaultValue) && defaultValue.length === 0);
  return new Help().optionDescription(isEmpty ? Object.create(option, { defaultValue: { value: undefined } }) : option);
}

/** Formats a block below the options. A row is a plain line, or a term with its description. */
export function section(heading: string, rows: readonly (string | readonly [string, string])[]): string {
  const width = Math.max(0, ...rows.map((row) => (typeof row === 'string' ? 0 : row[0].length)));
  const lines = rows.map((row) => (typeof row === 'string' ? row : `${row[0].padEnd(width)}  ${row[1]}`));
  return ['', `${heading}:`, ...lines.map((line) => `  ${line}`)].join('\n');
}

/** Matches the section of examples. Users copy them, so they are rewritten as they must be typed here. */
const EXAMPLES = /^Examples:\n(?: {2}.*\n?)+/m;

export function examples(...lines: readonly string[]): string {
  return section('Examples', lines);
}

export const EXIT_CODES = section('Exit codes', [
  '0 pass, 1 fail, 2 wrong usage, 3 inconclusive, 4 could not run,',
  '129, 130 or 143 interrupted',
]);
