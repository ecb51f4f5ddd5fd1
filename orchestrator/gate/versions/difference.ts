/** Checks that each side ran its own version, and not a program that both share. */
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import type { Side } from '../record.ts';
import type { Program } from './program.ts';

const ADVICE = 'build inside the checkout, and use relative paths for its files';
/** Matches places to which other programs write. */
const SYSTEM_PATHS = /^\/(?:dev|proc|sys|run|var\/log)(?:\/|$)|^(?:\/private)?(?:\/var)?\/tmp$/;

/** The two versions on disk. All paths are real. */
export interface Checkouts {
  /** The root of the user's repository. */
  readonly worktree: string;
  /** Holds the checkouts. */
  readonly folder: string;
  /** The root of each side's checkout. */
  readonly trees: Readonly<Record<Side, string>>;
  /** Those of the changed files that describe the system or its load to Gameday. */
  readonly ofGate?: readonly string[];
  /** The changed files, relative to the repository's root; absent with a stored base. */
  readonly changed?: readonly string[];
  /** The manifest's path from the root. */
  readonly manifest?: string;
  /** The files that the base got from the worktree, because it has no manifest. */
  readonly borrowed: readonly string[];
  /** When the builds ran, in epoch ms. */
  readonly building: { readonly from: number; readonly to: number };
}

/**
 * Returns why both sides may have run the same code, with advice, or undefined if each ran its own.
 * @param programs the program of the first node of each side that was started
 * @param installed the folders of the head's `programs`, whose versions its manifest chooses
 */
export function whySameProgram(
  checkouts: Checkouts,
  programs: Partial<Record<Side, Program>>,
  installed: readonly string[] = [],
): string | undefined {
  const { base, head } = programs;
  if (head === undefined) return undefined;
  const tree = checkouts.trees.head;
  // `go run` and Bazel build outside the checkout, but into a place of its own for each side.
  const isShared =
    ![tree, ...installed].some((folder) => contains(folder, head.path)) &&
    (base === undefined || base.path === head.path);
  const reached = [head.path, ...head.named, ...linkTargets(tree)].filter((path) => !contains(checkouts.folder, path));
  const stray = reached.find((path) => holdsChange(checkouts, path));
  if (isShared && (stray !== undefined || !differsInSettings(checkouts, head)))
    return `both sides ran ${head.path}, which is outside their checkouts: ${ADVICE}`;
  if (stray !== undefined) return `both sides use ${stray} from your worktree instead of their own: ${ADVICE}`;
  if (base === undefined) return undefined;
  if (holdsChange(checkouts, base.path)) return `the base ran ${base.path} from your worktree: use a newer --base`;
  if (checkouts.borrowed.includes(base.path))
    return `the base has no ${basename(base.path)}, so it ran the one from your worktree: use a newer --base`;
  const ofBase = new Set([base.path, ...base.named, ...linkTargets(checkouts.trees.base)]);
  const output = reached.find((path) => ofBase.has(path) && wasBuilt(checkouts, path));
  return output && `both sides use ${output}, which their builds wrote outside the checkouts: ${ADVICE}`;
}

export function contains(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder + sep);
}

/** Whether the path is a changed file of the worktree, is in a changed submodule, or is a folder that contains either. */
export function holdsChange({ worktree, changed = [] }: Checkouts, path: string): boolean {
  if (!contains(worktree, path)) return false;
  return changed.some((each) => contains(path, join(worktree, each)) || contains(join(worktree, each), path));
}

/** Whether nothing changed but the manifest, files that `start` names, and Markdown. Both sides may then share an installed server. */
function differsInSettings({ trees, changed = [], manifest }: Checkouts, { named }: Program): boolean {
  const given = new Set([manifest, ...named.map((path) => relative(trees.head, path))]);
  return changed.some((path) => given.has(path)) && changed.every((path) => given.has(path) || path.endsWith('.md'));
}

/** Returns the targets of a checkout's symbolic links. The search does not descend into the packages of `node_modules`. */
export function linkTargets(folder: string, isAmongPackages = false): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isSymbolicLink()) return existsSync(path) ? [realpathSync(path)] : [];
    if (!entry.isDirectory() || entry.name === '.git' || (isAmongPackages && !entry.name.startsWith('@'))) return [];
    return linkTargets(path, isAmongPackages || entry.name === 'node_modules');
  });
}

/** Whether the file, or a file directly in the folder, was written while the builds ran. */
function wasBuilt({ building, folder, worktree }: Checkouts, path: string): boolean {
  if (contains(path, folder) || contains(path, worktree) || SYSTEM_PATHS.test(path)) return false;
  try {
    const files = statSync(path).isDirectory() ? readdirSync(path).map((name) => join(path, name)) : [path];
    return files.some((file) => {
      const stat = statSync(file, { throwIfNoEntry: false });
      return stat?.isFile() === true && stat.ctimeMs >= building.from && stat.ctimeMs <= building.to;
    });
  } catch {
    // A path that this user cannot read was not written by the build.
    return false;
  }
}
