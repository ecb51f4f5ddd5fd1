/** The command `scale`, with its flags and help. */
import type { Command } from 'commander';
import { type Cli, EXIT_CODES, examples, integerFrom } from '../../../../orchestrator/flags.ts';
import type { ScaleFlags } from './command.ts';

export function declare(command: Command, cli: Cli): void {
  command
    .option('--ci', 'Run a few short scenarios instead of the whole catalogue', false)
    .option('--only <names>', 'Run only these, e.g. LT-003,CT-002 (comma-separated)')
    .option(
      '--workers <count>',
      'Number of parallel runs (default: one per core, if each can have 3 GiB of memory)',
      integerFrom(1),
    )
    .option('--seed <number>', 'Seed for all runs', integerFrom(0), 1)
    .option('--json', 'Print one JSON document on stdout, and progress on stderr', false)
    .addHelpText(
      'after',
      [EXIT_CODES, examples('gameday scale --ci', 'gameday scale', 'gameday scale --only target')].join('\n'),
    )
    .action((flags: ScaleFlags) =>
      cli.run(async (context) => (await import('./command.ts')).scaleCommand(context, flags)),
    );
}
