/** The flags and help of `script`. */
import type { Command } from 'commander';
import { targetsOption } from '../backends/index.ts';
import { type Cli, lazyAction, withSystem } from './cli/flags.ts';
import { examples } from './cli/help.ts';

export function declareScript(command: Command, cli: Cli): void {
  withSystem(command)
    .addOption(targetsOption())
    .argument('<file>', 'TypeScript file')
    .argument('[arguments...]', 'Arguments of the script; write -- before one that starts with a dash')
    .addHelpText(
      'after',
      examples(
        'gameday up graph',
        'gameday script my-test.ts',
        'gameday script my-test.ts --targets http://10.0.0.1:3001',
      ),
    )
    .action(lazyAction(cli, async () => (await import('./script.ts')).scriptCommand));
}
