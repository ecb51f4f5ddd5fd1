/** The command `drill`, with its flags and help. */

import { type Command, Option } from 'commander';
import { integerFrom } from '../../model/flag_values.ts';
import { withBackends } from '../cli/backend_flags.ts';
import { type Cli, JSON_ONLY, lazyAction, SEED, setOption, withSystem } from '../cli/flags.ts';
import { EXIT_CODES, examples } from '../cli/help.ts';

export function declareDrill(command: Command, cli: Cli): void {
  const drill = withSystem(command)
    .argument('[alert...]', 'Alert names')
    .option('--all', 'Drill every alert', false)
    .option('--list', 'Only list the alerts and the faults that make them fire', false)
    .option('--no-healthy', 'Skip the run without a fault')
    .option('--no-runbook', 'Skip the commands and queries of the runbooks')
    .option('--fail-fast', 'Stop at the first alert that fails its drill, or fires without a fault')
    .option('--page', 'Send the alerts through Alertmanager to this terminal; nobody else is notified', false)
    .addOption(
      new Option('--routes <file>', 'Like --page, with your own Alertmanager configuration').implies({ page: true }),
    )
    .addOption(setOption())
    .option('--seed <number>', SEED, integerFrom(0))
    .option('--json', JSON_ONLY, false)
    .option('--keep', 'Never delete these runs', false);
  withBackends(drill, 'realNodes')
    .addHelpText(
      'after',
      `${EXIT_CODES}\n${examples('gameday drill KvNoLeader', 'gameday drill KvNoLeader --page', 'gameday drill --all', 'gameday drill --list')}`,
    )
    .action(lazyAction(cli, async () => (await import('./command.ts')).drillCommand));
}
