/** The program `bombarder` and the list of its commands. */

import { Command } from 'commander';
import { loadBundle } from '../../../basics/bundle.ts';
import {
  type Cli,
  COMPLETION_SUMMARY,
  declareCompletion,
  examples,
  pointToOwnHelp,
  withHelp,
} from '../../../orchestrator/flags.ts';
import {
  addClusterCommands,
  addSyncCommands,
  addVerifyCommand,
  addWatchCommand,
  ENVIRONMENT,
} from './command_flags.ts';
import { addLoadCommands, EXIT_CODES } from './load/flags.ts';

const { commands } = await loadBundle();

/** `bombarder` as a program of its own, as in a clone. */
export function createBombarder(cli: Cli): Command {
  const program = new Command('bombarder').description(commands.bombarder!.summary);
  declare(program, cli);
  program.version(cli.version, '-V, --version', 'Show the version');
  declareCompletion(program.command('completion').description(COMPLETION_SUMMARY), cli);
  pointToOwnHelp(program, cli);
  return program;
}

/** The commands of `bombarder`, which `gameday bombarder` offers, too. */
export function declare(program: Command, cli: Cli): void {
  withHelp(program, cli).addHelpText(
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
  const cluster = program.command('cluster').description('Manage a cluster of three nodes on this machine');
  addClusterCommands(cluster, cli);
  addSyncCommands(cluster, cli);
  addLoadCommands(program, cli);
  addVerifyCommand(program, cli);
  addWatchCommand(program, cli);
}
