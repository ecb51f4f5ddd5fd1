/**
 * Creates and deletes copies that belong to other users, such as what a container writes as root. Only root may do that, so Docker
 * does: `docker cp` unpacks an archive with its owners and modes, also into the mount of a container that never starts.
 */

import { existsSync, type Stats } from 'node:fs';
import { chmod, readdir, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { Readable } from 'node:stream';
import type { WriteEntry } from 'tar';
import { messageOf } from '../../../../basics/message_of.ts';
import { docker } from '../../../programs/docker.ts';
import { type CopyPlace, helperImage, helperLabel } from '../copy_place.ts';
import { copiesIn } from './own_mounts.ts';

/** Two blocks of zeros end a tar archive. */
const ARCHIVE_END = Buffer.alloc(1024);

type Unpack = (archive: Readable, signal?: AbortSignal) => Promise<unknown>;

/**
 * Gives copies the owners of their originals. A rootless Docker has other user ids than the host, and refuses that. Everybody then
 * gets the owner's permissions instead.
 */
export async function restoreOwners(
  place: CopyPlace,
  originals: ReadonlyMap<string, Stats>,
  signal: AbortSignal,
): Promise<void> {
  const { create } = await import('tar');
  const root = copiesIn(place.folder);
  const names = [...originals.keys()].sort().map((path) => `.${path}`);
  const onWriteEntry = (entry: WriteEntry) => {
    const { uid, gid } = originals.get(resolve('/', entry.path))!;
    Object.assign(entry, { uid, gid, uname: undefined });
  };
  try {
    await withUnpacker(place, async (unpack) => {
      await unpack(Readable.from(create({ cwd: root, noDirRecurse: true, onWriteEntry }, names)), signal);
    });
  } catch (error) {
    if (!/lchown/i.test(messageOf(error))) throw error;
    for (const [path, entry] of originals)
      if (!entry.isSymbolicLink()) await chmod(join(root, path), ((entry.mode >> 6) & 7) * 0o111);
  }
}

/** Deletes the copies of the user's files. Call it when the containers are gone. */
export async function removeCopies(place: CopyPlace): Promise<void> {
  const root = copiesIn(place.folder);
  if (!existsSync(root)) return;
  const opened = new Set<string>();
  let locked = await lockedFolders(root, '.', opened);
  if (locked.length > 0)
    await withUnpacker(place, async (unpack) => {
      // A folder that could not be read may hide further ones.
      while (locked.length > 0) {
        await unpack(await openFolders(locked));
        for (const folder of locked) opened.add(folder);
        locked = await lockedFolders(root, '.', opened);
      }
    });
  await rm(root, { recursive: true, force: true });
}

/** Makes this user's own folders writable, and lists the others, relative to the root. It follows no link. */
async function lockedFolders(root: string, folder: string, opened: ReadonlySet<string>): Promise<string[]> {
  const path = join(root, folder);
  let locked: string[] = [];
  if (!opened.has(folder)) await chmod(path, 0o777).catch(() => locked.push(folder));
  for (const entry of await readdir(path, { withFileTypes: true }).catch(() => []))
    if (entry.isDirectory()) locked = locked.concat(await lockedFolders(root, join(folder, entry.name), opened));
  return locked;
}

/** Returns an archive that makes the folders writable for everybody. The private folder above them still keeps others out. */
async function openFolders(folders: readonly string[]): Promise<Readable> {
  const { create, WriteEntry } = await import('tar');
  const fields = { type: 'Directory', mode: 0o777, uid: 0, gid: 0, mtime: new Date() } as const;
  const entries = folders.map((path) => new WriteEntry({ path, ...fields }));
  return Readable.from(create({}, entries));
}

async function withUnpacker({ name, folder }: CopyPlace, use: (unpack: Unpack) => Promise<void>): Promise<void> {
  const image = helperImage(name, 'empty');
  await docker(['import', '-', image], { input: Readable.from([ARCHIVE_END]) });
  // Docker reads `--mount` as a line of CSV.
  const mount = `type=bind,"source=${copiesIn(folder).replaceAll('"', '""')}",target=/copies`;
  const words = ['create', '--label', helperLabel(name), '--network', 'none', '--mount', mount, image, 'none'];
  const container = (await docker(words)).trim();
  try {
    await use((input, signal) => docker(['cp', '-', `${container}:/copies`], { input, signal }));
  } finally {
    await docker(['rm', container]);
    await docker(['rmi', image]);
  }
}
