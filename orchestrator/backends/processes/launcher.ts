/** Starts the commands of one node: its server, its set-up and its sidecars. */

import { appendFileSync, closeSync, constants, fchmodSync, openSync } from 'node:fs';
import { delimiter } from 'node:path';
import type { ClusterPlan, NodeCommand, NodePlace } from '../../../api/system.ts';
import { giveTree } from '../../files/owned_tree.ts';
import { keepSecretDigests } from '../../files/secret_digests.ts';
import { learnCommand } from '../../inputs/secrets/system.ts';
import { GamedayError } from '../../model/error.ts';
import { hasSecret } from '../../model/secret.ts';
import { Child } from '../../programs/process/child.ts';
import { findProgram, newMark } from '../../programs/process/mark.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import { type Account, accountOf, asAccount, variablesOf, withoutCapabilities } from './account.ts';
import { behindCovers } from './covers.ts';
import { refuseForeignData } from './foreign_data.ts';
import { coversOf } from './reach.ts';

export interface LauncherOptions {
  readonly place: NodePlace;
  readonly plan: ClusterPlan;
  /** Returns what an upgrade has changed in the plan for this node. */
  readonly ownValues?: () => Partial<ClusterPlan>;
  readonly registry: ProcessRegistry;
  readonly workingDirectory: string;
  /** Redirects a command's exporters to the run. */
  readonly redirect?: ((command: NodeCommand) => NodeCommand) | undefined;
  /** Puts a command line into the node's network namespace. */
  readonly wrap?: ((words: readonly string[]) => readonly string[]) | undefined;
}

/**
 * Starts a command, which is called `name` in messages and in the registry. Rejects with PROCESS_START.
 * @param prefix words that execute the rest of the command line in the same process
 */
export type Launch = (
  name: string,
  command: NodeCommand,
  logFile: string,
  prefix?: readonly string[],
) => Promise<Child>;

export function launcher({
  place,
  plan: common,
  ownValues,
  registry,
  workingDirectory,
  redirect = (command) => command,
  wrap = (words) => words,
}: LauncherOptions): Launch {
  // Accounts are cached, because a look-up blocks and would delay the restart after a fault.
  const accounts = new Map<string | undefined, Account | undefined>();
  return async (name, command, logFile, prefix = []) => {
    const plan = { ...common, ...ownValues?.() };
    learnCommand(command, [workingDirectory, place.dataDirectory]);
    keepSecretDigests(registry.runDirectory);
    refuseForeignData(name, command, { home: workingDirectory, dataDirectory: place.dataDirectory });
    refuseSecretInWords(name, command);
    if (!accounts.has(command.user)) accounts.set(command.user, accountOf(command.user));
    const account = accounts.get(command.user);
    const redirected = redirect(command);
    const environment = {
      ...(account && variablesOf(account)),
      ...redirected.environment,
      ...pathWith(plan.programFolders ?? [], command),
    };
    const written = [command.command, ...command.arguments];
    registry.commands.add({ name, words: written, environment: command.environment, files: command.files });
    const own = [redirected.command, ...redirected.arguments];
    // A missing program is started without wrappers, so that the error names it.
    const path = environment.PATH ?? process.env.PATH ?? '';
    const file = findProgram(command.command, path, workingDirectory);
    const restricted = (program: string) => {
      if (account === undefined) return withoutCapabilities(own);
      const texts = [...command.arguments, ...Object.values(command.environment).filter(Boolean)];
      const covers = coversOf({ account, plan, home: workingDirectory, program, texts, path });
      return behindCovers(covers, workingDirectory, asAccount(account, own));
    };
    const [program, ...words] = file === undefined ? own : [...prefix, ...wrap(restricted(file))];
    // A server may log its settings, and the secret with them.
    if (holdsSecret(command)) makePrivate(logFile);
    // A program that logs to /dev/stdout opens the file again, so its account must own the file.
    if (account) handOver(logFile, account);
    return Child.start(
      { name, command: program!, arguments: words, environment, workingDirectory, logFile, mark: newMark() },
      registry,
    );
  };
}

function pathWith(folders: readonly string[], { environment }: NodeCommand): { readonly PATH?: string } {
  if (folders.length === 0) return {};
  return { PATH: [...folders, environment.PATH ?? process.env.PATH].filter(Boolean).join(delimiter) };
}

/** Lets only the owner read the log. The log of a standing cluster may already exist with another mode. */
function makePrivate(logFile: string): void {
  const descriptor = openSync(logFile, constants.O_WRONLY | constants.O_CREAT | constants.O_NOFOLLOW, 0o600);
  try {
    fchmodSync(descriptor, 0o600);
  } finally {
    closeSync(descriptor);
  }
}

function handOver(logFile: string, account: Account): void {
  appendFileSync(logFile, '');
  giveTree(logFile, account, ({ stats }) => (stats.isFile() ? 'give' : 'leave'));
}

/** How a command may use `plan.secret`. */
export function holdsSecret({ environment, files = {} }: NodeCommand): boolean {
  return hasSecret(JSON.stringify([environment, files]));
}

/** @throws MANIFEST_ANSWER */
function refuseSecretInWords(name: string, command: NodeCommand): void {
  if (![command.command, ...command.arguments].some(hasSecret)) return;
  throw new GamedayError(
    'MANIFEST_ANSWER',
    `the command line of ${name} has \`plan.secret\`, and every user of this machine can read a command line`,
    { hint: "pass the secret in the command's `environment` or `files`" },
  );
}
