/** The flags and help of `bench`. */
import type { Command } from 'commander';
import { integerFrom } from '../model/index.ts';
import type { BenchFlags } from './bench.ts';
import type { Cli } from './cli/cli.ts';
import { JSON_ONLY } from './cli/flags.ts';
import { examples } from './cli/help.ts';

export function declareBench(command: Command, cli: Cli): void {
  command
    .argument('[name]', 'Name of the benchmark (default: list them)')
    .option('--only <metrics>', 'Measure only these metrics (comma-separated)')
    .option('--pairs <number>', 'Number of pairs of measurements; the result is their median', integerFrom(1))
    .option('--seconds <number>', 'Length of each measurement', integerFrom(1))
    .option('--seeds <number>', 'Number of simulated seeds', integerFrom(1))
    .option('--profile <directory>', 'Write CPU profiles of the nodes to this directory instead of measuring')
    .option('--against <directory>', 'For "commands": another checkout of Gameday to compare with')
    .option('--json', JSON_ONLY, false)
    .addHelpText('after', examples('gameday bench kv --json', 'gameday bench kv --only writes_per_second --pairs 3'))
    .action((name: string | undefined, flags: BenchFlags) =>
      cli.run(async (context) => (await import('./bench.ts')).benchCommand(context, name, flags)),
    );
}
