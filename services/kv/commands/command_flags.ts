/** The flags and help of the commands `cluster`, `verify` and `watch`. */
import type { Command } from 'commander';
import {
  type Cli,
  examples,
  integerFrom,
  intervalOption,
  section,
  variablesHelp,
} from '../../../orchestrator/flags.ts';
import { runBombarder } from './context.ts';
import { NODES, nodeAddress, nodeUrl, withJson, withNodes } from './flags.ts';

export function addClusterCommands(cluster: Command, cli: Cli): void {
  withJson(cluster.command('start'))
    .description('Start the nodes that are not running, in the background')
    .option('--port <port>', 'Port of node 0; the others use the next ones (default: 8080)', integerFrom(1, PORT_MAX))
    .option('--replace <node>', 'Replace this damaged node with an empty one', integerFrom(0, NODES - 1))
    .addHelpText(
      'after',
      `${ENVIRONMENT}\n${examples('bombarder cluster start', 'LOG_LEVEL=debug bombarder cluster start --port 18080')}`,
    )
    .action((flags: { port?: number; replace?: number; json: boolean }) =>
      runBombarder(cli, async (context) => (await import('./cluster_commands.ts')).startCommand(context, flags)),
    );
  withJson(cluster.command('stop'))
    .description('Stop all nodes that use the data directory')
    .action((flags: { json: boolean }) =>
      runBombarder(cli, async (context) => (await import('./cluster_commands.ts')).stopCommand(context, flags)),
    );
  withJson(withNodes(cluster.command('status')))
    .description('Show health, role, term, entries and state hash of each node')
    .action((flags: { nodes?: readonly string[]; json: boolean }) =>
      runBombarder(cli, async (context) => (await import('./cluster_commands.ts')).statusCommand(context, flags)),
    );
}

export function addSyncCommands(cluster: Command, cli: Cli): void {
  const leader = 'URL of any node; the leader is found through it (default: this cluster)';
  withJson(cluster.command('sync-status'))
    .description('Show how far each follower has replicated')
    .option('--leader <url>', leader, nodeUrl)
    .addHelpText('after', examples('bombarder cluster sync-status --leader http://127.0.0.1:8080'))
    .action((flags: { leader?: string; json: boolean }) =>
      runBombarder(cli, async (context) => (await import('./sync_commands.ts')).syncStatusCommand(context, flags)),
    );
  withJson(cluster.command('resync'))
    .description('Send a follower a full snapshot and wait until it is in sync')
    .option('--leader <url>', leader, nodeUrl)
    .requiredOption('--target <address>', 'Follower, as HOST:PORT', nodeAddress)
    .addHelpText('after', examples('bombarder cluster resync --target 127.0.0.1:8082'))
    .action((flags: { leader?: string; target: string; json: boolean }) =>
      runBombarder(cli, async (context) => (await import('./sync_commands.ts')).resyncCommand(context, flags)),
    );
}

export function addVerifyCommand(program: Command, cli: Cli): void {
  withJson(withNodes(program.command('verify')))
    .description('Check that all nodes have the same state')
    .addHelpText(
      'after',
      section('Exit codes', [
        '0 equal, 1 different, 2 wrong usage,',
        '3 inconclusive: a node does not answer, or the nodes could not be compared',
      ]),
    )
    .action((flags: { nodes?: readonly string[]; json: boolean }) =>
      runBombarder(cli, async (context) => (await import('./verify.ts')).verifyCommand(context, flags)),
    );
}

export function addWatchCommand(program: Command, cli: Cli): void {
  program
    .command('watch')
    .description('Show the health of all nodes live, until q or Ctrl-C')
    .option('--leader <url>', 'URL of any node; the others are found through it (default: this cluster)', nodeUrl)
    .addOption(intervalOption())
    .action((flags: { leader?: string; interval: number }) =>
      runBombarder(cli, async (context) => (await import('./watch/watch.ts')).watchCommand(context, flags)),
    );
}

/** The help on variables, of `bombarder` and of `cluster start`. */
export const ENVIRONMENT = section('Environment variables', variablesHelp('bombarder'));

/** The highest port of node 0 that leaves room for three nodes, and for their peer ports 1000 above. */
const PORT_MAX = 65_535 - 1000 - 2;
