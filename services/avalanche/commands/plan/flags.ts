/** The command `plan`, with its help. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { type Cli, duration, examples, integerFrom, parseRate } from '../../../../orchestrator/flags.ts';
import { CLOUDS } from './clouds.ts';
import type { PlanFlags } from './command.ts';

/** Twice the largest size that has figures. */
const NODES_MAX = 20_000;
const RATE_MAX = 1_000_000;
const DURATION_MS_MAX = 365 * 86_400_000;

export function declare(command: Command, cli: Cli): void {
  command
    .argument(
      '[scenario]',
      'Name, id or file of an avalanche scenario (default: the target load for the number of nodes)',
    )
    .option('--nodes <count>', 'Number of nodes (default: as in the scenario, or 1000)', integerFrom(1, NODES_MAX))
    .option('--host-nodes <count>', 'Number of nodes in each pod (default: as in the scenario, or 20)', integerFrom(1))
    .addOption(new Option('--cloud <name>', 'Show only this cloud').choices(CLOUDS))
    .option('--rate <rate>', 'Load rate, such as 500/s (default: as in the scenario)', rate)
    .option('--duration <time>', 'Load duration, such as 4h (default: as in the scenario)', length)
    .option(
      '--prices <file>',
      'File with your own prices, in the format of the default file (see "Prices" in the output)',
    )
    .option('--json', 'Print JSON', false)
    .addHelpText(
      'after',
      examples(
        'gameday plan --nodes 10000',
        'gameday plan --nodes 5000 --cloud gcp --duration 24h',
        'gameday plan avalanche/scale/SK-003 --cloud aws',
      ),
    )
    .action((scenario: string | undefined, flags: PlanFlags) =>
      cli.run(async (context) => (await import('./command.ts')).planCommand(context, scenario, flags)),
    );
}

/** Parses a rate into transactions a second. A bare number is taken as per second. */
function rate(text: string): number {
  const value = parseRate(text) ?? parseRate(`${text}/s`) ?? 0;
  if (value === 0 || value > RATE_MAX)
    throw new InvalidArgumentError(`Expected a rate such as 500/s, above 0 and at most ${RATE_MAX}/s.`);
  return value;
}

function length(text: string): number {
  const milliseconds = duration(text);
  if (milliseconds > DURATION_MS_MAX) throw new InvalidArgumentError('Expected at most 365d.');
  return milliseconds;
}
