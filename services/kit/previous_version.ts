/** Obtains the release before the working tree, from which a rolling upgrade starts. */

import { execFile, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { extract } from 'tar';

export interface PreviousVersion {
  /** The version in the release's package.json. */
  readonly version: string;
  /** Tag or commit. */
  readonly ref: string;
  /** The folder of the release's source tree, with its dependencies. */
  readonly root: string;
}

interface Package {
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

const run = promisify(execFile);

/**
 * Obtains the newest tag `v…` before HEAD whose version is not the working tree's. A clone without tags uses the last commit
 * before the version was raised. Its tree is kept under `directory` and made only once.
 * @param ref the tag or commit of another release to obtain
 */
export async function obtainPreviousVersion(root: string, directory: string, ref?: string): Promise<PreviousVersion> {
  ref ??= await previousRef(root, presentPackage(root).version);
  const commit = await git(root, 'rev-parse', `${ref}^{commit}`);
  const tree = join(directory, commit.slice(0, 12));
  if (!existsSync(tree)) await extractTree(root, commit, tree, presentPackage(root));
  return { version: readPackage(readFileSync(join(tree, 'package.json'), 'utf8')).version, ref, root: tree };
}

async function previousRef(root: string, present: string): Promise<string> {
  const isEarlier = async (ref: string) => {
    const text = await git(root, 'show', `${ref}:package.json`).catch(() => undefined);
    return text !== undefined && readPackage(text).version !== present;
  };
  for (const tag of lines(await git(root, 'tag', '--merged', 'HEAD', '--list', 'v*', '--sort=-v:refname')))
    if (await isEarlier(tag)) return tag;
  // The last commit of the earlier version is the one before the commit that raised the number.
  let candidate = 'HEAD';
  for (const commit of lines(await git(root, 'log', '--first-parent', '--format=%H', '--', 'package.json'))) {
    if (await isEarlier(candidate)) return candidate;
    candidate = `${commit}^`;
  }
  if (await isEarlier(candidate)) return candidate;
  throw new Error(
    `no previous version found in ${root}: an upgrade needs a clone with its history, so run \`git fetch --unshallow --tags\``,
  );
}

async function extractTree(root: string, commit: string, tree: string, present: Package): Promise<void> {
  const unfinished = `${tree}.${process.pid}`;
  mkdirSync(unfinished, { recursive: true });
  try {
    const archive = spawn('git', ['-C', root, 'archive', '--format=tar', commit], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await extract({ input: archive.stdout, cwd: unfinished });
    await provideDependencies(root, unfinished, present);
    renameSync(unfinished, tree);
  } catch (error) {
    rmSync(unfinished, { recursive: true, force: true });
    // If the tree exists, another process extracted the same commit first.
    if (!existsSync(tree)) throw error;
  }
}

/** Links the working tree's dependencies if they are the same. Otherwise installs those of the release's lock file. */
async function provideDependencies(root: string, tree: string, present: Package): Promise<void> {
  const { dependencies = {} } = readPackage(readFileSync(join(tree, 'package.json'), 'utf8'));
  const same = Object.entries(dependencies).every(([name, version]) => present.dependencies?.[name] === version);
  if (same) symlinkSync(join(root, 'node_modules'), join(tree, 'node_modules'), 'dir');
  else await run('npm', ['ci', '--omit=dev', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: tree });
}

async function git(root: string, ...words: string[]): Promise<string> {
  try {
    return (await run('git', ['-C', root, ...words])).stdout.trim();
  } catch (error) {
    throw new Error(`git ${words[0]} failed in ${root}: ${(error as Error).message.trim()}`);
  }
}

function presentPackage(root: string): Package {
  return readPackage(readFileSync(join(root, 'package.json'), 'utf8'));
}

function readPackage(text: string): Package {
  return JSON.parse(text) as Package;
}

function lines(text: string): string[] {
  return text === '' ? [] : text.split('\n');
}
