/** The flags and help of `watch`. */
import type { Command } from 'commander';
import type { Cli } from '../cli/cli.ts';
import { withSystem } from '../cli/flags.ts';
import type { SystemFlags } from '../cli/system_choice.ts';
import { intervalOption } from './interval_option.ts';

export function declareWatch(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('[system]', 'Name of the system, or id of a run (default: what is running)')
    .addOption(intervalOption())
    .action((system: string | undefined, flags: SystemFlags & { interval: number }) =>
      cli.run(async (context) => {
        const [{ watchCommand }, { kvScreen }] = await Promise.all([
          import('./command.ts'),
          import('../../../services/kv/commands/watch/watch.ts'),
        ]);
        return watchCommand(context, system ?? flags.system, flags.interval, new Map([['kv', kvScreen]]));
      }),
    );
}
