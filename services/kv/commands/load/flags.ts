/** The commands `flood`, `burst`, `mixed` and `storm`, with their flags and help. */

import { type Command, Option } from 'commander';
import { BURST, FLOOD, MIXED, STORM } from '../../../../loadtests/kv/defaults.ts';
import {
  type Cli,
  examples,
  GamedayError,
  integerFrom,
  millisecondsFrom,
  secondsFrom,
  section,
} from '../../../../orchestrator/flags.ts';
import { runBombarder } from '../context.ts';
import { withJson, withNodes } from '../flags.ts';
import type { LoadName } from './load.ts';
import type { LoadFlags } from './load_command.ts';

export const EXIT_CODES = section('Exit codes', [
  '0 all operations succeeded, 1 some failed, 2 wrong usage, 3 inconclusive,',
  '4 could not run, 129, 130 or 143 interrupted',
]);

const COUNT_MAX = 10_000_000;
const CONCURRENCY_MAX = 10_000;
/** The maximum number of clients in a burst. In a larger burst, each client creates several entries. */
const BURST_CONCURRENCY_MAX = 100;
const KILLS_DEFAULT = 3;
const KILL_INTERVAL_DEFAULT = 10;

interface CountFlags {
  readonly nodes?: readonly string[];
  readonly json: boolean;
  readonly count: number;
  readonly concurrency: number;
}

export function addLoadCommands(program: Command, cli: Cli): void {
  const run = (name: LoadName, flags: LoadFlags) =>
    runBombarder(cli, async (context) => (await import('./load_command.ts')).loadCommand(context, name, flags));
  withLoadFlags(program.command('flood'), FLOOD)
    .description('Create entries on the leader, as fast as it responds')
    .addHelpText('after', examples('bombarder flood --count 1000 --concurrency 50'))
    .action((flags: CountFlags) => run('flood', flags));
  withJson(withNodes(program.command('burst')))
    .description('Create entries in bursts, with pauses in between')
    .option('--size <number>', 'Number of entries in each burst', integerFrom(1, CONCURRENCY_MAX), BURST.burst.size)
    .option('--bursts <number>', 'Number of bursts', integerFrom(1, COUNT_MAX), BURST.count / BURST.burst.size)
    .option(
      '--pause <duration>',
      'Pause between two bursts, in milliseconds or as 1.5s',
      millisecondsFrom(0, 3_600_000),
      BURST.burst.pauseSeconds * 1000,
    )
    .addHelpText('after', examples('bombarder burst --size 100 --bursts 10 --pause 500'))
    .action((flags: { nodes?: readonly string[]; json: boolean; size: number; bursts: number; pause: number }) =>
      run('burst', burstFlags(flags)),
    );
  withJson(withNodes(program.command('mixed')))
    .description('Create, read, update and delete entries, a quarter each')
    .addOption(countOption(MIXED.count))
    .action((flags: Omit<CountFlags, 'concurrency'>) => run('mixed', { ...flags, concurrency: MIXED.concurrency }));
  addStorm(program, run);
}

type StormFlags = CountFlags & {
  readonly readPct: number;
  readonly chaos: boolean;
  readonly killInterval: number;
  readonly kills: number;
};

function addStorm(program: Command, run: (name: 'storm', flags: LoadFlags) => Promise<void>): void {
  const kills = 'With --chaos: minimum number of kills; the load lasts until they are done';
  withLoadFlags(program.command('storm'), STORM)
    .description('Run random operations on the same entries through random nodes')
    .option('--read-pct <percent>', 'Percentage of reads', integerFrom(0, 100), STORM.readShare * 100)
    .option('--chaos', 'Kill random nodes during the load, one at a time, and restart them', false)
    .option(
      '--kill-interval <seconds>',
      'With --chaos: time from one kill to the next',
      secondsFrom(1, 3600),
      KILL_INTERVAL_DEFAULT,
    )
    .option('--kills <number>', kills, integerFrom(1, 1000), KILLS_DEFAULT)
    .addHelpText(
      'after',
      [
        EXIT_CODES,
        examples('bombarder storm --count 500', 'bombarder storm --count 2000 --chaos --kill-interval 10'),
      ].join('\n'),
    )
    .action((flags: StormFlags, command: Command) => {
      const idle = ['killInterval', 'kills'].find((name) => command.getOptionValueSource(name) === 'cli');
      if (!flags.chaos && idle !== undefined)
        throw new GamedayError('USAGE', '--kill-interval and --kills need --chaos');
      const { nodes, json, count, concurrency, readPct, killInterval } = flags;
      return run('storm', {
        json,
        count,
        concurrency,
        readShare: readPct / 100,
        nodes,
        chaos: flags.chaos ? { intervalSeconds: killInterval, kills: flags.kills } : undefined,
      });
    });
}

function burstFlags(flags: {
  readonly nodes?: readonly string[];
  readonly json: boolean;
  readonly size: number;
  readonly bursts: number;
  readonly pause: number;
}): LoadFlags {
  const { nodes, json, size, bursts, pause } = flags;
  return {
    json,
    count: size * bursts,
    concurrency: Math.min(size, BURST_CONCURRENCY_MAX),
    burst: { size, pauseSeconds: pause / 1000 },
    nodes,
  };
}

function countOption(count: number): Option {
  return new Option('--count <number>', 'Number of operations').argParser(integerFrom(1, COUNT_MAX)).default(count);
}

function withLoadFlags(command: Command, defaults: { readonly count: number; readonly concurrency: number }): Command {
  return withJson(withNodes(command))
    .addOption(countOption(defaults.count))
    .option(
      '--concurrency <number>',
      'Number of concurrent operations',
      integerFrom(1, CONCURRENCY_MAX),
      defaults.concurrency,
    );
}
