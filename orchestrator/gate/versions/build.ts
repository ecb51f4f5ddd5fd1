/** Checks a version out into a folder of its own, builds it there, and loads its manifest, which says how to start its nodes. */

import { addAbortListener } from 'node:events';
import { existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, relative, sep } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import { checkOut, type MissingSubmodule } from '../../inputs/versions/checkout.ts';
import {
  composeFiles,
  filesOfHome,
  ignoredOfChart,
  ignoredSettings,
  lend,
  linkSiblings,
} from '../../inputs/versions/loans.ts';
import { type Repository, type Version, WITHOUT_HOOK_VARIABLES } from '../../inputs/versions/repository.ts';
import { RUN_FILES } from '../../model/record.ts';
import { shellWord } from '../../model/shell_word.ts';
import { Child } from '../../programs/process/child.ts';
import type { GateContext } from '../context.ts';
import type { Side } from '../record.ts';
import { contains, linkTargets } from './difference.ts';
import { failureOfBuild } from './failure.ts';

const LOCK = 'package-lock.json';
const PACKAGE_FILE = /^(package(-lock)?\.json|pnpm-lock\.yaml|yarn\.lock|bun\.lockb?)$/;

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

/** A checkout has the name of the user's folder, from which Compose takes the names of the project and its containers. */
export function treeOf(side: Side, { root }: Repository, { checkouts }: GateContext): string {
  return join(checkouts, side, basename(root));
}

export async function build(
  side: Side,
  version: Version,
  difference: Difference,
  context: GateContext,
): Promise<Build> {
  const { repository, changed } = difference;
  const { systems, options } = context;
  const tree = treeOf(side, repository, context);
  const home = join(tree, repository.prefix);
  const manifest = await systems.manifest(systems.names()[0]!);
  try {
    const missing = await checkOut(repository.root, version, tree, context.signal);
    linkSiblings(repository, manifest, tree);
    const ignored = [
      ...(await ignoredSettings(repository, manifest)),
      ...(await ignoredOfChart(repository, manifest, tree)),
    ];
    const settings = lend(ignored, repository.root, tree);
    if (settings.length > 0) context.say('build', `${side}: using your ${listText(settings)}, which git ignores`);
    const command = options.build ?? installCommand(tree, repository, systems, manifest);
    context.say('build', `${side}: ${command ?? 'checked out'}`);
    if (command !== undefined) await run(command, tree, side, context);
    for (const submodule of missing) {
      const warning = missingText(submodule, tree, changed);
      if (warning !== undefined) context.say('warning', `${side}: ${warning}`);
    }
    if (systems.manifestFile === undefined) return { systems: await ownSystemsIn(home, systems), borrowed: [] };
    const file = basename(systems.manifestFile);
    const lacking = existsSync(join(home, file)) ? [] : await filesOfHome(repository, systems, manifest);
    if (lacking.length > 0)
      context.say('build', `${side}: it has no ${file}, so it uses the worktree's copy and the files that it needs`);
    const borrowed = lend(lacking, repository.root, tree).map((path) => join(tree, path));
    const absent = lacking.length > 0 && composeFiles(manifest, home).find((path) => !existsSync(path));
    if (absent) throw new Error(`it has no ${relative(tree, absent)}`);
    if (manifest.connect !== undefined || manifest.start === undefined) lendDrivers(tree, difference);
    return { systems: await Systems.file(file, home), borrowed };
  } catch (error) {
    context.signal.throwIfAborted();
    throw failureOfBuild(side, messageOf(error).replaceAll(tree + sep, ''), version.name);
  }
}

/** Only the working tree says where the nodes send their spans. Otherwise one side could be traced, and so be slower. */
async function ownSystemsIn(checkout: string, present: Systems): Promise<Systems> {
  return (await Systems.checkout(checkout)).map(async (manifest) => {
    const { exporters, allow } = await present.manifest(manifest.name);
    return { ...manifest, exporters, allow };
  });
}

/**
 * Lets a manifest find its driver among the user's packages if the checkout has none. They are not lent if the versions may
 * differ in them, or if one is a link into the worktree.
 */
function lendDrivers(tree: string, { repository, changed = [] }: Difference): void {
  const { root, prefix } = repository;
  const packages = createRequire(join(root, prefix, 'system.ts'))
    .resolve.paths('driver')
    ?.find(existsSync);
  if (packages === undefined || changed.some((path) => PACKAGE_FILE.test(basename(path)))) return;
  const isOwnCode = (path: string) => contains(root, path) && !path.includes('node_modules');
  const link = join(dirname(tree), 'node_modules');
  if (!existsSync(link) && !linkTargets(packages, true).some(isOwnCode)) symlinkSync(packages, link, 'dir');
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
function installCommand(
  tree: string,
  repository: Repository,
  systems: Systems,
  manifest: SystemManifest,
): string | undefined {
  // A user's node_modules may link to the worktree, so each side gets its own.
  if (systems.manifestFile !== undefined) {
    const buildsImages = composeFiles(manifest, systems.home).some((file) => /\bbuild"?:/.test(textOrEmpty(file)));
    const isOnlyChart = manifest.kubernetes !== undefined && (manifest.start ?? manifest.compose) === undefined;
    if ((buildsImages || isOnlyChart) && manifest.connect === undefined) return undefined;
    const locked = [...new Set(['', repository.prefix])].filter((folder) => existsSync(join(tree, folder, LOCK)));
    return (
      locked.map((folder) => (folder === '' ? 'npm ci' : `cd ${shellWord(`./${folder}`)} && npm ci`)).join(' && ') ||
      undefined
    );
  }
  if (!existsSync(join(tree, LOCK))) return undefined;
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
    throw new Error(`\`${command}\` exited with ${status.code ?? status.signal}\n${child.logTail(10)}`);
}
