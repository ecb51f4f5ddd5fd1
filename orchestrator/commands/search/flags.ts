/** The command `search`, its flags and its help. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { suggestion } from '../../../basics/suggestion.ts';
import { WORKLOADS } from '../../../loadtests/workloads/list.ts';
import { TRIAL_FAULTS } from '../../model/fault_kinds.ts';
import { commaSeparated, integerFrom } from '../../model/flag_values.ts';
import { type Cli, JSON_ONLY, lazyAction, setOption, withSystem } from '../cli/flags.ts';
import { examples, section } from '../cli/help.ts';
import type { SearchFlags } from './command.ts';

/** The longest search lasts a week. */
const MINUTES_MAX = 10_080;
/** The jobs share 10,000 ports. */
const JOBS_MAX = 64;

export function declareSearch(command: Command, cli: Cli): void {
  const workloads = WORKLOADS.map(({ name }) => name);
  withSystem(command)
    .addOption(setOption())
    .option(
      '--nodes <count>',
      "Number of nodes (default: the manifest's, and for single faults also 1, 3 and 5)",
      integerFrom(1),
    )
    .option('--minutes <number>', 'Start no new trials after this time', minutes(false), 10)
    .option(
      '--shrink-minutes <number>',
      'Extra time to reproduce and shrink a finding; 0 skips this',
      minutes(true),
      10,
    )
    .option('--keep-going', 'Continue after a finding until time is up, and list each kind of finding once', false)
    .addOption(
      new Option('--fail-fast', 'Stop at the first finding, and do not shrink it').conflicts([
        'keepGoing',
        'shrinkMinutes',
      ]),
    )
    .option('--continue', 'Continue the last search that used these flags', false)
    .option('--shard <index/count>', 'Run one part of the experiments, such as 2/8', shard)
    .option('--jobs <count>', 'Trials to run in parallel (default: as many as CPU and memory allow)', jobs)
    .option('--faults <kinds>', 'Kinds of fault to try, such as kill,partition, or none', (text) =>
      text === 'none' ? [] : parseNames(text, TRIAL_FAULTS),
    )
    .option('--workloads <names>', `Workloads to try, of ${workloads.join(', ')}`, (text) =>
      parseNames(text, workloads),
    )
    .addOption(
      new Option('--strategy <name>', '"random" runs only random kills and partitions, as a baseline')
        .choices(['guided', 'random'] satisfies SearchFlags['strategy'][])
        .default('guided'),
    )
    .option('--seed <number>', 'Repeat the random choices of an earlier search', integerFrom(0))
    .option('--json', JSON_ONLY, false)
    .addHelpText(
      'after',
      [
        section('Exit codes', [
          '0 no finding, 1 a finding, 2 wrong usage, 3 inconclusive, 4 could not run,',
          '129, 130 or 143 interrupted',
        ]),
        examples(
          'gameday search --system kv',
          'gameday search --system ./redis/system.ts --set wait=1 --minutes 60',
          'gameday search --continue --shard 2/8 --keep-going --minutes 60',
          'gameday search --faults kill,power_failure --shrink-minutes 0 --json',
        ),
      ].join('\n'),
    )
    .action(lazyAction(cli, async () => (await import('./command.ts')).searchCommand));
}

function minutes(mayBeZero: boolean): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+(\.\d+)?$/.test(text) && value <= MINUTES_MAX && (mayBeZero || value > 0)) return value;
    const least = mayBeZero ? 'from 0' : 'above 0 and';
    throw new InvalidArgumentError(`Expected a number ${least} up to ${MINUTES_MAX}, such as 10 or 0.5.`);
  };
}

function jobs(text: string): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= JOBS_MAX) return Number(text);
  throw new InvalidArgumentError(`Expected a whole number from 1 to ${JOBS_MAX}.`);
}

function shard(text: string): SearchFlags['shard'] {
  const [, index = 0, count = 0] = /^(\d{1,4})\/(\d{1,4})$/.exec(text)?.map(Number) ?? [];
  if (index >= 1 && index <= count) return { index, count };
  throw new InvalidArgumentError('Expected a part and the number of parts, from 1/8 to 8/8 for eight.');
}

function parseNames(text: string, known: readonly string[]): readonly string[] {
  const names = commaSeparated(text);
  const wrong = names.find((name) => !known.includes(name));
  if (wrong === undefined) return names;
  throw new InvalidArgumentError(`Expected some of ${known.join(', ')}${suggestion(wrong, known) || '.'}`);
}
