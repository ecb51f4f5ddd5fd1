/**
 * Changes the owner of a tree safely, even while other users write to it. It follows no symbolic link, changes no file
 * that has a second hard link, and enters no other file system. Each entry is opened, and then checked and changed
 * through its descriptor.
 */
import {
  chownSync,
  closeSync,
  constants,
  fchownSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  realpathSync,
  type Stats,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

export interface Entry {
  /** A path to this entry that no concurrent rename can redirect. It is valid only during the call. */
  readonly path: string;
  readonly stats: Stats;
  readonly parent: Pick<Entry, 'path' | 'stats'>;
  /** The depth is 0 for the top of the tree. */
  readonly depth: number;
}

/**
 * What to do with an entry. `give` changes its owner and visits its content, `alone` only changes its owner, `enter`
 * only visits its content, and `leave` does neither.
 */
export type Choice = 'give' | 'alone' | 'enter' | 'leave';

const IS_LINUX = process.platform === 'linux';
/**
 * Node has no constants for these two flags. `O_PATH` opens any entry without reading it, and `O_NOFOLLOW_ANY` refuses
 * a link anywhere in a path.
 */
const LINUX_O_PATH = 0o10000000;
const MACOS_O_NOFOLLOW_ANY = 0x20000000;
const FLAGS = IS_LINUX ? LINUX_O_PATH | constants.O_NOFOLLOW : MACOS_O_NOFOLLOW_ANY | constants.O_NONBLOCK;

/**
 * Gives the chosen entries at and below `path` to the owner. A folder comes after its content, so an interrupted change can be
 * repeated. Links above `path` are followed, so `choose` has to look at the top's parent.
 * @returns the number of entries that were changed
 * @throws if an entry cannot be changed, but not if it is missing
 */
export function giveTree(path: string, owner: Owner, choose: (entry: Entry) => Choice): number {
  const visit = (parent: Entry['parent'], name: string, depth: number): number =>
    withOpen(join(parent.path, name), (entry, descriptor) => {
      if (depth > 0 && entry.stats.dev !== parent.stats.dev) return 0;
      const choice = choose({ ...entry, parent, depth });
      if (choice === 'leave') return 0;
      const names = entry.stats.isDirectory() && choice !== 'alone' ? readdirSync(entry.path) : [];
      const below = names.reduce((sum, each) => sum + visit(entry, each, depth + 1), 0);
      if (choice === 'enter' || entry.stats.uid === owner.uid) return below;
      if (!entry.stats.isDirectory() && !isOnlyName(join(parent.path, name), entry.stats)) return below;
      if (IS_LINUX) chownSync(entry.path, owner.uid, owner.gid);
      else fchownSync(descriptor, owner.uid, owner.gid);
      return below + 1;
    });
  if (!lstatSync(path, { throwIfNoEntry: false })) return 0;
  return withOpen(realpathSync(dirname(path)), (parent) => visit(parent, basename(path), 0));
}

/**
 * Returns whether the path is the file's only hard link. The count of the open file alone would also be 1 if this link
 * had been removed after the file was opened.
 */
function isOnlyName(path: string, opened: Stats): boolean {
  const named = lstatSync(path, { throwIfNoEntry: false });
  return opened.nlink === 1 && named?.nlink === 1 && named.ino === opened.ino;
}

function withOpen(path: string, use: (entry: Entry['parent'], descriptor: number) => number): number {
  let descriptor: number;
  try {
    descriptor = openSync(path, FLAGS);
  } catch (error) {
    // The entry no longer exists, or it is a link or a socket, which macOS cannot open.
    if (!IS_LINUX || (error as NodeJS.ErrnoException).code === 'ENOENT') return 0;
    throw error;
  }
  try {
    return use({ path: IS_LINUX ? `/proc/self/fd/${descriptor}` : path, stats: fstatSync(descriptor) }, descriptor);
  } finally {
    closeSync(descriptor);
  }
}
