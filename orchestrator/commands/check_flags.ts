/** The flags and help of `check`. */
import type { Command } from 'commander';
import { withBackends } from './cli/backend_flags.ts';
import { AS_JSON, type Cli, lazyAction, setOption, withSystem } from './cli/flags.ts';
import { examples } from './cli/help.ts';

export function declareCheck(command: Command, cli: Cli): void {
  withBackends(withSystem(command).addOption(setOption()).option('--json', AS_JSON, false))
    .argument('[scenario...]', 'As for "gameday run" (default: all)')
    .addHelpText(
      'after',
      examples(
        'gameday check',
        'gameday check scenarios/kv/leader-kill.yaml',
        'gameday check kv --backend kubernetes',
        'gameday check --system ./my-system/system.ts',
      ),
    )
    .action(lazyAction(cli, async () => (await import('./check.ts')).checkCommand));
}
