/** Checks a version out into a folder of its own, builds it there, and loads its manifest, which says how to start its nodes. */

import { addAbortListener } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { loadSystemsIn } from '../../../basics/bundle.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import { Child } from '../../programs/process/child.ts';
import type { GateContext } from '../context.ts';
import type { Side } from '../record.ts';
import { checkOut, type MissingSubmodule } from './checkout.ts';
import { type Repository, type Version, WITHOUT_HOOK_VARIABLES } from './repository.ts';

const LOCK = 'package-lock.json';

interface Difference {
  readonly repository: Repository;
  /** The changed files, relative to the repository's root; absent with a stored base. */
  readonly changed?: readonly string[];
}

export interface Build {
  /** The systems that this version has. */
  readonly systems: Systems;
  /** The files that were copied from the worktree because this version has no manifest. */
  readonly borrowed: readonly string[];
}

export async function build(
  side: Side,
  version: Version,
  { repository, changed }: Difference,
  context: GateContext,
): Promise<Build> {
  const { systems, options } = context;
  const tree = join(context.checkouts, side);
  const home = join(tree, repository.prefix);
  try {
    const missing = await checkOut(repository.root, version, tree, context.signal);
    const command = options.build ?? installCommand(tree, repository, systems);
    context.say('build', `${side}: ${command ?? 'nothing to build'}`);
    if (command !== undefined) await run(command, tree, side, context);
    for (const submodule of missing) {
      const warning = missingText(submodule, tree, changed);
      if (warning !== undefined) context.say('warning', `${side}: ${warning}`);
    }
    if (systems.manifestFile === undefined) {
      return { systems: new Systems(await loadSystemsIn(home), home), borrowed: [] };
    }
    const borrowed: string[] = [];
    const file = basename(systems.manifestFile);
    if (!existsSync(join(home, file))) {
      context.say('build', `${side}: it has no ${file}, so it gets the missing files of the home from the worktree`);
      for (const path of await repository.homeFiles()) {
        if (!existsSync(join(systems.home, path))) continue;
        if (!existsSync(join(home, path))) borrowed.push(join(home, path));
        cpSync(join(systems.home, path), join(home, path), { recursive: true, force: false });
      }
    }
    return { systems: await Systems.file(file, home), borrowed };
  } catch (error) {
    context.signal.throwIfAborted();
    const advice = side === 'base' ? '\nGive another --build command, or a stored run as --base.' : '';
    throw new GamedayError('GATE_FAILED', `the ${side}, ${version.name}, does not build: ${messageOf(error)}${advice}`);
  }
}

/** Returns the warning about a missing submodule, unless the build fetched it. Throws if the versions may differ in that submodule. */
function missingText(
  { folder, reason }: MissingSubmodule,
  tree: string,
  changed: Difference['changed'],
): string | undefined {
  if (existsSync(folder) && readdirSync(folder).some((name) => name !== '.git')) return undefined;
  const path = relative(tree, folder);
  const text = `the submodule ${path} is missing (${reason}): fetch its commits into your clone, or let --build do it`;
  if (changed?.some((each) => `${path}/`.startsWith(`${each}/`))) throw new Error(text);
  return text;
}

/** Returns the command that installs the checkout's packages, if one is needed. It may link the worktree's `node_modules` instead. */
function installCommand(tree: string, repository: Repository, systems: Systems): string | undefined {
  if (!existsSync(join(tree, LOCK))) return undefined;
  // A user's node_modules may link to the worktree, so it is never shared.
  if (systems.manifestFile !== undefined) return 'npm ci';
  if (!readFileSync(join(tree, LOCK)).equals(readFileSync(join(repository.root, LOCK))))
    return 'npm ci --omit=dev --ignore-scripts';
  symlinkSync(join(repository.root, 'node_modules'), join(tree, 'node_modules'), 'dir');
  return undefined;
}

async function run(
  command: string,
  workingDirectory: string,
  side: Side,
  { directory, registry, signal }: GateContext,
): Promise<void> {
  const logFile = join(directory.path, RUN_FILES.logs, `build-${side}.log`);
  const child = await Child.start(
    {
      name: `build of the ${side}`,
      command: 'sh',
      arguments: ['-c', command],
      environment: WITHOUT_HOOK_VARIABLES,
      workingDirectory,
      logFile,
    },
    registry,
  );
  using _ = addAbortListener(signal, () => child.stop(1000));
  const status = await child.exited;
  if (status.code !== 0)
    throw new Error(`\`${command}\` ended with ${status.code ?? status.signal}\n${child.logTail(10)}`);
}
