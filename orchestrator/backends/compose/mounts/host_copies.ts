/** Copies the sources of bind mounts on the host, with their owners, modes, times and symbolic links. */

import { constants, type Stats } from 'node:fs';
import * as fs from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { mapConcurrently } from '../../../../basics/map_concurrently.ts';
import { messageOf } from '../../../../basics/message_of.ts';
import { DATA_FOLDER } from '../../../files/data_directory.ts';
import type { CopyPlace } from '../copy_place.ts';
import { type Bind, isMissing } from './binds.ts';
import { restoreOwners } from './foreign_files.ts';
import { copiesIn, mountRefusal, type OwnMounts } from './own_mounts.ts';

const COPY_BYTES_MAX = 2 * 2 ** 30;
const FILES_AT_ONCE = 16;

/** Paths of the host with what `lstat` says of them. */
type Entries = Map<string, Stats>;

/**
 * Call it after the builds, whose context may contain the copies.
 * @returns the data folders that are empty in the copy
 * @throws COMPOSE
 */
export async function copySources(mounts: OwnMounts, place: CopyPlace, signal: AbortSignal): Promise<string[]> {
  const emptied = [...mounts.emptied];
  if (mounts.copied.length === 0) return [];
  await fs.mkdir(place.folder, { recursive: true, mode: 0o700 });
  const root = copiesIn(place.folder);
  const ownFolder = await fs.realpath(place.folder);
  const entries: Entries = new Map();
  const list = (bind: Bind) => listEntries(bind, [...emptied, ownFolder, ...bind.covered], signal);
  // Data folders come first, since one that cannot be copied is also empty within the other sources.
  for (const bind of mounts.copied.toSorted((a, b) => Number(b.looksLikeData) - Number(a.looksLikeData))) {
    const found = await list(bind).catch((error: unknown) => {
      signal.throwIfAborted();
      if (!bind.looksLikeData) throw notCopied(bind, error);
      emptied.push(bind.path);
      return list(bind);
    });
    for (const [path, entry] of found) entries.set(path, entry);
  }
  // A new data folder is open to all, since its image may run as any user.
  for (const { path } of mounts.copied.filter((bind) => bind.looksLikeData && isMissing(bind.path))) {
    await fs.mkdir(join(root, path), { recursive: true });
    await fs.chmod(join(root, path), 0o777);
  }
  const foreign = await copyEntries(entries, root, signal);
  // On macOS, Docker's file sharing decides which owner a container sees.
  if (foreign.size > 0 && process.platform === 'linux') await restoreOwners(place, foreign, signal);
  return [...new Set(emptied)].filter((path) => entries.get(path)?.isDirectory());
}

function notCopied(bind: Bind, error: unknown): Error {
  const step = bind.isWritable
    ? 'mount it with `:ro` and without `:z`, or use a volume'
    : 'create the folders in it that other services mount';
  return mountRefusal(bind, `which a run cannot copy (${messageOf(error)}): ${step}`);
}

/**
 * Lists what a mount shows, without sockets and devices. Throws if that is too large, or cannot be read.
 * @param shallow folders that are listed without their content
 */
async function listEntries({ path: root }: Bind, shallow: readonly string[], signal: AbortSignal): Promise<Entries> {
  const entries: Entries = new Map();
  let bytes = 0;
  const visit = async (path: string): Promise<string[]> => {
    signal.throwIfAborted();
    const entry = await fs.lstat(path);
    if (entry.isFile()) await fs.access(path, constants.R_OK);
    if (entry.isFile() || entry.isDirectory() || entry.isSymbolicLink()) entries.set(path, entry);
    bytes += entry.size;
    if (bytes > COPY_BYTES_MAX) throw new Error(`it has more than ${COPY_BYTES_MAX / 2 ** 30} GB`);
    if (!entry.isDirectory() || shallow.includes(path)) return [];
    return (await fs.readdir(path)).map((name) => join(path, name));
  };
  let level = [root];
  while (level.length > 0) {
    const below = await mapConcurrently(level, FILES_AT_ONCE, (path) => visit(path).catch(ifVanished));
    level = below
      .flatMap((paths) => paths ?? [])
      .filter((path) => basename(path) !== DATA_FOLDER && path !== join(root, '.git'));
  }
  return entries;
}

/** Returns the paths whose owners this user may not give to the copies. */
async function copyEntries(entries: Entries, root: string, signal: AbortSignal): Promise<Entries> {
  const foreign: Entries = new Map();
  const copyAttributes = async (path: string, entry: Stats) => {
    const copy = join(root, path);
    await fs.lchown(copy, entry.uid, entry.gid).catch(() => foreign.set(path, entry));
    if (!entry.isSymbolicLink()) await fs.chmod(copy, entry.mode);
    await fs.lutimes(copy, entry.atimeMs / 1000, entry.mtimeMs / 1000);
  };
  const copyFile = async ([path, entry]: [string, Stats]) => {
    if (signal.aborted) return;
    if (entry.isSymbolicLink()) await fs.symlink(await fs.readlink(path), join(root, path));
    else await fs.copyFile(path, join(root, path), constants.COPYFILE_FICLONE | constants.COPYFILE_EXCL);
    await copyAttributes(path, entry);
  };
  const files = [...entries].filter(([, entry]) => !entry.isDirectory());
  const folders = [...entries.keys()].filter((path) => entries.get(path)!.isDirectory()).sort();
  for (const folder of new Set(['/', ...folders, ...files.map(([path]) => dirname(path))]))
    await fs.mkdir(join(root, folder), { recursive: true });
  await mapConcurrently(files, FILES_AT_ONCE, (file) => copyFile(file).catch(ifVanished));
  signal.throwIfAborted();
  // A folder gets its mode after its content, since it may be read-only.
  for (const folder of folders.reverse()) await copyAttributes(folder, entries.get(folder)!);
  return foreign;
}

/** The original may delete files while they are copied. */
function ifVanished(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
  return undefined;
}
