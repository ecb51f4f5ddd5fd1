/** The flags and help of `explain`. */
import type { Command } from 'commander';
import { AS_JSON, type Cli, withSystem } from '../cli/flags.ts';
import { examples } from '../cli/help.ts';
import type { SystemFlags } from '../cli/system_choice.ts';

export function declareExplain(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('<alert>', 'Name of the alert')
    .option('--json', AS_JSON, false)
    .addHelpText('after', examples('gameday explain KvNoLeader'))
    .action((alert: string, flags: SystemFlags & { json: boolean }) =>
      cli.run(async (context) => (await import('./command.ts')).explainCommand(context, alert, flags)),
    );
}
