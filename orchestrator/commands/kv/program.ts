/** The commands of `bombarder`, their flags and their help. */

import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { BURST, FLOOD, MIXED, STORM } from '../../../loadtests/kv/defaults.ts';
import { integerFrom } from '../../backends/flag_values.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import type { Context } from '../cli/context.ts';
import { examples, pointToOwnHelp, section, withHelp } from '../cli/help.ts';
import { completionCommand, SHELLS } from '../completion.ts';
import { nodesOf, startCommand, statusCommand, stopCommand } from './cluster_commands.ts';
import type { BombarderContext } from './context.ts';
import { millisecondsFrom, nodeAddress, nodeUrl, nodeUrls, secondsFrom } from './flags.ts';
import { type LoadFlags, loadCommand } from './load/load_command.ts';
import { NODES } from './local_cluster.ts';
import { intervalOption } from './options.ts';
import { resyncCommand, syncStatusCommand } from './sync_commands.ts';
import { verifyCommand } from './verify.ts';
import { watchCommand } from './watch/watch.ts';

type Done = (code: ExitCode) => void;

/** For the cluster of the data directory. */
const NEXT = { verify: 'bombarder verify', resync: 'bombarder cluster resync --target ADDR' };

const EXIT_CODES = section('Exit codes', [
  '0 all operations succeeded, 1 some failed, 2 wrong usage, 3 inconclusive,',
  '4 could not run, 129, 130 or 143 interrupted',
]);

const ENVIRONMENT = section('Environment variables', [
  ['STRESS_TEST_DATA', 'Directory for data and logs of the nodes (default: data)'],
  ['LOG_LEVEL', 'Log level of the nodes: trace, debug, info, warn or error'],
  ['', '(default: info); RUST_LOG works as well'],
]);

/** The first port of three nodes, and of their peer listeners 1000 above. */
const PORT_MAX = 65_535 - 1000 - 2;
const COUNT_MAX = 10_000_000;
const CONCURRENCY_MAX = 10_000;
/** Clients of a burst; with more creates than that, each makes several. */
const BURST_CONCURRENCY_MAX = 100;
const KILLS_DEFAULT = 3;
const KILL_INTERVAL_DEFAULT = 10;

/** The program of a clone. `done` receives the exit code of the command that ran. */
export function createBombarder(
  context: Context,
  version: string,
  done: Done,
  environment: NodeJS.ProcessEnv = {},
): Command {
  const program = bombarderCommand(context, done, environment).version(version, '-V, --version', 'Show the version');
  program
    .command('completion')
    .description('Print a completion script for your shell')
    .argument('<shell>', SHELLS.join(', '))
    .action(async (shell: string) => done(await completionCommand(context, shell, program)));
  pointToOwnHelp(program, context);
  return program;
}

/** The same commands below another program. */
export function bombarderCommand(shared: Context, done: Done, { STRESS_TEST_DATA }: NodeJS.ProcessEnv): Command {
  const context = { ...shared, dataDirectory: resolve(shared.workingDirectory, STRESS_TEST_DATA || 'data') };
  const program = withHelp(new Command('bombarder'), context)
    .description('Start a key-value cluster and put it under load')
    .addHelpText(
      'after',
      [
        ENVIRONMENT,
        EXIT_CODES,
        examples(
          'bombarder cluster start',
          'bombarder flood --count 1000 --concurrency 50',
          'bombarder storm --count 2000 --chaos --kill-interval 10',
          'bombarder verify',
        ),
      ].join('\n'),
    );
  addClusterCommands(program, context, done);
  addLoadCommands(program, context, done);
  addDiagnostics(program, context, done);
  return program;
}

function addClusterCommands(program: Command, context: BombarderContext, done: Done): void {
  const cluster = program.command('cluster').description('Manage a cluster of three nodes on this machine');
  withJson(cluster.command('start'))
    .description('Start the nodes that are not running, in the background')
    .option('--port <port>', 'Port of node 0; the others use the next ones (default: 8080)', integerFrom(1, PORT_MAX))
    .option('--replace <node>', 'Put an empty node in place of this damaged one', integerFrom(0, NODES - 1))
    .addHelpText(
      'after',
      `${ENVIRONMENT}\n${examples('bombarder cluster start', 'LOG_LEVEL=debug bombarder cluster start --port 18080')}`,
    )
    .action(async (flags: { port?: number; replace?: number; json: boolean }) =>
      done(await startCommand(context, flags)),
    );
  withJson(cluster.command('stop'))
    .description('Stop all nodes that use the data directory')
    .action(async (flags: { json: boolean }) => done(await stopCommand(context, flags)));
  withJson(withNodes(cluster.command('status')))
    .description('Show health, role, term, entries and state hash of each node')
    .action(async (flags: { nodes?: readonly string[]; json: boolean }) => done(await statusCommand(context, flags)));
  const leader = 'URL of any node; the leader is found through it (default: this cluster)';
  withJson(cluster.command('sync-status'))
    .description('Show how far each follower has replicated')
    .option('--leader <url>', leader, nodeUrl)
    .addHelpText('after', examples('bombarder cluster sync-status --leader http://127.0.0.1:8080'))
    .action(async (flags: { leader?: string; json: boolean }) => done(await syncStatusCommand(context, flags)));
  withJson(cluster.command('resync'))
    .description('Send a follower a full snapshot and wait until it is in sync')
    .option('--leader <url>', leader, nodeUrl)
    .requiredOption('--target <address>', 'Follower, as HOST:PORT', nodeAddress)
    .addHelpText('after', examples('bombarder cluster resync --target 127.0.0.1:8082'))
    .action(async (flags: { leader?: string; target: string; json: boolean }) =>
      done(await resyncCommand(context, flags)),
    );
}

interface CountFlags {
  readonly nodes?: readonly string[];
  readonly json: boolean;
  readonly count: number;
  readonly concurrency: number;
}

function addLoadCommands(program: Command, context: BombarderContext, done: Done): void {
  const run = async (name: Parameters<typeof loadCommand>[1], flags: LoadFlags) =>
    done(await loadCommand(context, name, flags));
  withLoadFlags(program.command('flood'), FLOOD)
    .description('Create entries at the leader, as fast as it answers')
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
    .description('Run random operations on the same entries at random nodes')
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

function addDiagnostics(program: Command, context: BombarderContext, done: Done): void {
  withJson(withNodes(program.command('verify')))
    .description('Check that all nodes have the same state')
    .addHelpText(
      'after',
      section('Exit codes', [
        '0 equal, 1 different, 2 wrong usage,',
        '3 inconclusive: a node does not answer, or the nodes could not be compared',
      ]),
    )
    .action(async (flags: { nodes?: readonly string[]; json: boolean }) =>
      done(await verifyCommand(context, await nodesOf(context, flags.nodes), flags)),
    );
  program
    .command('watch')
    .description('Show the health of all nodes live, until q or Ctrl-C')
    .option('--leader <url>', 'URL of any node; the others are found through it (default: this cluster)', nodeUrl)
    .addOption(intervalOption())
    .action(async (flags: { leader?: string; interval: number }) => {
      const urls = await nodesOf(context, flags.leader === undefined ? undefined : [flags.leader]);
      done(
        await watchCommand(context, { title: 'bombarder watch', urls, intervalSeconds: flags.interval, next: NEXT }),
      );
    });
}

function withJson(command: Command): Command {
  return command.option('--json', 'Print one JSON document on stdout, and progress on stderr', false);
}

function withNodes(command: Command): Command {
  return command.option('--nodes <urls>', 'URLs of the nodes, comma-separated (default: this cluster)', nodeUrls);
}

function countOption(count: number): Option {
  return new Option('--count <number>', 'Number of operations').argParser(integerFrom(1, COUNT_MAX)).default(count);
}

function withLoadFlags(command: Command, defaults: { readonly count: number; readonly concurrency: number }): Command {
  return withJson(withNodes(command))
    .addOption(countOption(defaults.count))
    .option(
      '--concurrency <number>',
      'Number of operations at a time',
      integerFrom(1, CONCURRENCY_MAX),
      defaults.concurrency,
    );
}
