/** The program `bombarder` and the list of its commands. */

import { resolve } from 'node:path';
import { Command } from 'commander';
import type { Context } from '../cli/context.ts';
import type { Done } from '../cli/flags.ts';
import { examples, pointToOwnHelp, withHelp } from '../cli/help.ts';
import { addCompletionCommand } from '../completion.ts';
import { addClusterCommands, ENVIRONMENT } from './cluster_commands.ts';
import { addLoadCommands, EXIT_CODES } from './load/flags.ts';
import { addSyncCommands } from './sync_commands.ts';
import { addVerifyCommand } from './verify.ts';
import { addWatchCommand } from './watch/watch.ts';

/** `bombarder` as a program of its own, as in a clone. `done` receives the exit code of the command that ran. */
export function createBombarder(
  context: Context,
  version: string,
  done: Done,
  environment: NodeJS.ProcessEnv = {},
): Command {
  const program = bombarderCommand(context, done, environment).version(version, '-V, --version', 'Show the version');
  addCompletionCommand(program, context, done);
  pointToOwnHelp(program, context);
  return program;
}

/** The commands of `bombarder`, which `gameday bombarder` offers, too. */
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
  const cluster = program.command('cluster').description('Manage a cluster of three nodes on this machine');
  addClusterCommands(cluster, context, done);
  addSyncCommands(cluster, context, done);
  addLoadCommands(program, context, done);
  addVerifyCommand(program, context, done);
  addWatchCommand(program, context, done);
  return program;
}
