/** The command `simulate`, its flags and its help. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { type Cli, duration, examples, integerFrom, JSON_ONLY, section } from '../../orchestrator/flags.ts';
import { parseIndices } from '../indices.ts';
import { CALMS, type Calm } from '../reduction.ts';
import type { SimulateFlags } from './settings.ts';

export function declare(command: Command, cli: Cli): void {
  command
    .argument('<system>', 'Name of the system')
    .option('--seeds <count>', 'Number of seeds to run', integerFrom(1), 1000)
    .option('--from <seed>', 'First seed', integerFrom(0), 1)
    .option('--duration <duration>', 'Run seeds for this long instead, e.g. 90s or 10m', duration)
    .option('--workers <count>', 'Number of threads (default: one per core)', integerFrom(1))
    .option('--keep-going', 'Continue after a seed fails', false)
    .option('--coverage', 'List the branches of the core that no seed reaches', false)
    .option('--no-shrink', 'Show a failing run without shrinking it')
    .option('--bug <name>', 'Plant a known bug, which must be found; an unknown name lists the bugs')
    .addOption(
      new Option('--exhaustive [searches]', 'Visit every state within small bounds, instead of seeds').conflicts([
        'seeds',
        'from',
        'seed',
        'coverage',
      ]),
    )
    .option('--json', JSON_ONLY, false)
    .optionsGroup('Run one seed:')
    .addOption(
      new Option('--seed <seed>', 'Run only this seed')
        .argParser(integerFrom(0))
        .conflicts(['seeds', 'from', 'duration', 'workers', 'keepGoing', 'coverage']),
    )
    .option('--trace', 'Print every event', false)
    .option('--only-faults <positions>', 'Keep only these faults, e.g. 3,7,12-18 or none', positions)
    .option('--only-operations <positions>', 'Keep only these operations', positions)
    .option('--calm <parts>', `Keep these free of faults (comma-separated): ${CALMS.join(', ')}`, calms)
    .option('--nodes <count>', 'Number of nodes at the start', integerFrom(1))
    .option('--heal-at <microseconds>', 'Simulated time at which all faults are healed', integerFrom(0))
    .addHelpText(
      'after',
      [
        section('Exit codes', [
          '0 all seeds passed, 1 a seed failed, 2 wrong usage, 3 not finished in time,',
          '129, 130 or 143 interrupted',
        ]),
        examples(
          'gameday simulate kv',
          'gameday simulate kv --duration 10m --from 1000000',
          'gameday simulate kv --seed 4711 --trace',
          'gameday simulate kv --bug stale-read',
          'gameday simulate avalanche --exhaustive',
        ),
      ].join('\n'),
    )
    .action((system: string, flags: SimulateFlags) =>
      cli.run(async (context) => (await import('./command.ts')).simulateCommand(context, system, flags)),
    );
}

function positions(text: string): number[] {
  const indices = parseIndices(text);
  if (indices === null) throw new InvalidArgumentError('Expected positions such as 3,7,12-18, or none.');
  return indices;
}

function calms(text: string): Calm[] {
  const parts = text.split(',');
  const wrong = parts.find((part) => !CALMS.some((calm) => calm === part));
  if (wrong !== undefined) throw new InvalidArgumentError(`Expected one or more of ${CALMS.join(', ')}.`);
  return parts as Calm[];
}
