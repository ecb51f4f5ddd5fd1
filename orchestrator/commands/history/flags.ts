/** The command `history`, with its subcommands and their help. */
import { type Command, Option } from 'commander';
import { type Cli, lazyAction, RUN } from '../cli/flags.ts';
import { examples, section } from '../cli/help.ts';
import { type CheckFlags, withCheckFlags } from './check_flags.ts';

export function declareHistory(history: Command, cli: Cli): void {
  withCheckFlags(history.command('check').description('Check whether Jepsen histories are valid, and explain failures'))
    .addHelpText(
      'after',
      [
        section('Exit codes', ['0 valid, 1 not valid, 2 wrong usage or wrong model for the history, 3 unknown']),
        examples(
          'gameday history check store/latest/history.edn --model cas-register',
          'gameday history check history.json --isolation snapshot-isolation',
          'gameday history check store/etcd/*/jepsen.log --json',
        ),
      ].join('\n'),
    )
    .action(async (files: string[], flags: CheckFlags) => {
      const { checkCommand } = await import('./check.ts');
      cli.done(await checkCommand(cli, files, flags));
    });
  history
    .command('export')
    .description("Print a run's history in Jepsen's format")
    .argument('[run]', RUN)
    .addOption(new Option('--format <name>', 'Format of the history').choices(['edn', 'json']).default('edn'))
    .addHelpText('after', examples('gameday history export > history.edn'))
    .action(lazyAction(cli, async () => (await import('./export.ts')).exportCommand));
}
