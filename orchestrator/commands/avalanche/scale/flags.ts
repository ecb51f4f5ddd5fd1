/** The command `scale` and the simulator's flags of `run`, with their help. */
import { type Command, Option } from 'commander';
import { integerFrom, share } from '../../../backends/flag_values.ts';
import type { ExitCode } from '../../../model/exit_code.ts';
import type { Context } from '../../cli/context.ts';
import { EXIT_CODES, examples } from '../../cli/help.ts';
import type { ScaleFlags } from './command.ts';

export function withSimulator(command: Command): Command {
  return command
    .optionsGroup('In virtual time:')
    .option('--network <profile>', 'zone, region, multi-region, or a CSV file of round trips (default: region)')
    .addOption(
      new Option('--mode <mode>', 'Step every node, or whole processes (default: by size)').choices([
        'exact',
        'scaled',
      ]),
    )
    .option('--sample <share>', 'Simulate all faults, and this share of the other time, such as 2%', share);
}

export function addScaleCommand(program: Command, context: Context, done: (code: ExitCode) => void): void {
  program
    .command('scale')
    .description('Simulate QR-Avalanche with up to 10,000 nodes')
    .option('--ci', 'Run a few short scenarios instead of the whole catalogue', false)
    .option('--only <names>', 'Run only these, e.g. LT-003,CT-002 (comma-separated)')
    .option(
      '--workers <count>',
      'Number of runs at once (default: one per core, if there are 3 GiB for each)',
      integerFrom(1),
    )
    .option('--seed <number>', 'Seed of all runs', integerFrom(0), 1)
    .option('--json', 'Print one JSON document on stdout, and progress on stderr', false)
    .addHelpText(
      'after',
      [EXIT_CODES, examples('gameday scale --ci', 'gameday scale', 'gameday scale --only target')].join('\n'),
    )
    .action(async (flags: ScaleFlags) => done(await (await import('./command.ts')).scaleCommand(context, flags)));
}
