/** `completion`: a script for the shell that completes commands, flags and names. */

import type { Command } from 'commander';
import { GamedayError } from '../model/error.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { FAULT_KINDS } from '../model/fault_kinds.ts';
import { type Context, printExport } from './cli/context.ts';
import type { Cli } from './cli/flags.ts';

const SHELLS = ['bash', 'zsh', 'fish'] as const;

/** A command and the words that can follow it: subcommands, flags and names. */
interface Words {
  readonly name: string;
  readonly description: string;
  readonly commands: readonly Words[];
  readonly flags: readonly string[];
  /** The values that its arguments can take. */
  readonly names: readonly string[];
  readonly takesFiles: boolean;
}

export function declareCompletion(command: Command, cli: Cli): void {
  command
    .argument('<shell>', SHELLS.join(', '))
    .action((shell: string) => cli.run((context) => completionCommand(context, shell, command.parent!)));
}

async function completionCommand(context: Context, shell: string, program: Command): Promise<ExitCode> {
  const script = { bash, zsh, fish }[shell as (typeof SHELLS)[number]];
  if (script === undefined)
    throw new GamedayError('USAGE', `no completion for "${shell}": expected ${SHELLS.join(', ')}`);
  const [{ readAlerts }, { loadBenchmarks }] = await Promise.all([import('../inputs/alerts.ts'), import('./bench.ts')]);
  const alerts = [...(await readAlerts(context)).keys()];
  const benchmarks = Object.keys(await loadBenchmarks(context.root));
  printExport(context, script(collectWords(program, { ...context, alerts, benchmarks })));
  return EXIT.pass;
}

/** The sources of the names that arguments can take. */
interface Known extends Pick<Context, 'catalogue' | 'systems'> {
  readonly alerts: readonly string[];
  readonly benchmarks: readonly string[];
}

function collectWords(command: Command, known: Known): Words {
  return {
    name: command.name(),
    description: command.description(),
    commands: command.commands.map((each) => collectWords(each, known)),
    flags: command.options.flatMap((option) => option.long ?? []),
    names: command.registeredArguments.flatMap((argument) => argumentValues(argument.name(), known)),
    takesFiles: command.registeredArguments.some((argument) => argument.name() === 'file'),
  };
}

/**
 * Returns the values of an argument, by its declared name. Run ids are left out, because they would soon be stale in a
 * saved script.
 */
function argumentValues(argument: string, { catalogue, systems, alerts, benchmarks }: Known): readonly string[] {
  switch (argument) {
    case 'scenario': {
      const entries = catalogue.list();
      const names = entries.flatMap(({ name, id }) => [name.split('/')[0]!, name, id]);
      return [...new Set(['all', ...names])].sort();
    }
    case 'system':
      return systems.names();
    case 'alert':
      return alerts;
    case 'kind':
      return FAULT_KINDS;
    case 'target':
      return ['leader', 'follower', 'followers', 'any', 'all', 'minority', 'majority'];
    case 'name':
      return benchmarks;
    case 'shell':
      return SHELLS;
    default:
      return [];
  }
}

function bash({ name: program, commands }: Words): string {
  const flags = commands.flatMap(bashCases).map((line) => `    ${line} ;;`);
  return `${loadingHint(program, 'bash')}
_${program}() {
  local words="${commands.map((command) => command.name).join(' ')}"
  local second="\${COMP_WORDS[2]}"
  if [ "$COMP_CWORD" -le 2 ]; then second=; fi
  if [ "$COMP_CWORD" -gt 1 ]; then case "\${COMP_WORDS[1]} $second" in
${flags.join('\n')}
  esac; fi
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _${program} ${program}`;
}

/** Returns the `case` branches of a command. They match the first word and, for a subcommand, the second. */
function bashCases({ name, commands, flags, names }: Words): string[] {
  const inner = commands.map(
    (command) => `"${name} ${command.name}") words="${[...command.flags, ...command.names].join(' ')}"`,
  );
  return [
    ...inner,
    `"${name} "*) words="${[...commands.map((command) => command.name), ...flags, ...names].join(' ')}"`,
  ];
}

function zsh(words: Words): string {
  return `${loadingHint(words.name, 'zsh')}
autoload -U +X bashcompinit && bashcompinit
${bash(words).split('\n').slice(1).join('\n')}`;
}

/**
 * Returns a comment that says how to load the script. It needs an alias, since shells complete by the first word, which
 * would be `npx`.
 */
function loadingHint(program: string, shell: 'bash' | 'zsh'): string {
  return `# alias ${program}='npx ${program}'; eval "$(${program} completion ${shell})"`;
}

function fish({ name: program, commands }: Words): string {
  const root = '__fish_use_subcommand';
  return [
    `# alias ${program} 'npx ${program}'; ${program} completion fish | source`,
    `complete -c ${program} -f`,
    ...commands.flatMap((command) => fishLines(program, command, root)),
  ].join('\n');
}

/** @param before the condition under which the command may come next */
function fishLines(program: string, words: Words, before: string): string[] {
  const { name, description, commands, flags, names, takesFiles } = words;
  const quote = (text: string) => `'${text.replaceAll("'", "\\'")}'`;
  const inside = `__fish_seen_subcommand_from ${name}`;
  const own = commands.map((command) => command.name).join(' ');
  const open = own === '' ? inside : `${inside}; and not __fish_seen_subcommand_from ${own}`;
  return [
    `complete -c ${program} -n ${before.includes(' ') ? quote(before) : before} -a ${name} -d ${quote(description)}`,
    ...flags.map((flag) => `complete -c ${program} -n ${quote(inside)} -l ${flag.replace(/^--/, '')}`),
    ...(names.length > 0 ? [`complete -c ${program} -n ${quote(inside)} -a ${quote(names.join(' '))}`] : []),
    ...(takesFiles ? [`complete -c ${program} -n ${quote(inside)} -F`] : []),
    ...commands.flatMap((command) => fishLines(program, command, open)),
  ];
}
