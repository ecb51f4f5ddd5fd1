/** The flags and help of `explain`. */
import type { Command } from 'commander';
import { AS_JSON, type Cli, lazyAction, withSystem } from '../cli/flags.ts';
import { examples } from '../cli/help.ts';

export function declareExplain(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('<alert>', 'Name of the alert')
    .option('--json', AS_JSON, false)
    .addHelpText('after', examples('gameday explain KvNoLeader'))
    .action(lazyAction(cli, async () => (await import('./command.ts')).explainCommand));
}
