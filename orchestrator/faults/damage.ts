/** Damages one file of a folder, as a bad disk would. A seed chooses the file and the position. */

import { constants } from 'node:fs';
import { type FileHandle, lstat, open, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { glob } from 'tinyglobby';
import { counted } from '../../basics/counted.ts';
import type { Prng } from '../../basics/prng.ts';
import { hashFile } from '../files/hash_file.ts';
import type { FileDamage } from '../model/fault_kinds.ts';

export interface Damage {
  /** What was done, such as `bit 3 of byte 812 of wal/1.log (4,096 bytes) was flipped`. */
  readonly description: string;
  /** Restores the file. If it has changed since the damage, this does nothing and resolves with false. */
  undo(): Promise<boolean>;
}

const CHUNK_BYTES = 1 << 16;
/** A truncation removes at most this much data, like the loss of a last block. */
const CUT_BYTES_MAX = 4096;
const NAMES_SHOWN = 8;

/**
 * Damages one of the files that match. It skips files that are empty, all zeros, reached through a symbolic link, or
 * hard-linked from outside the folder.
 * @param pattern a glob relative to the folder
 */
export async function damageFile(folder: string, pattern: string, how: FileDamage, random: Prng): Promise<Damage> {
  if ((await lstat(folder)).isSymbolicLink()) throw new Error(`${folder} is a symbolic link, which is not followed`);
  const root = await realpath(folder);
  const all = await filesOnlyIn(root);
  const own = new Set(all);
  const names = (await filesMatching(root, pattern)).filter((name) => own.has(name));
  while (names.length > 0) {
    const [name] = names.splice(random.integer(0, names.length), 1) as [string];
    const damage = await withFile(join(root, name), (file) => corrupt(file, name, how, random));
    if (damage === undefined) continue;
    const path = join(root, name);
    const hash = await hashFile(path);
    const undo = async () => {
      if ((await hashFile(path).catch(() => undefined)) !== hash) return false;
      await withFile(path, damage.revert);
      return true;
    };
    return { description: damage.description, undo };
  }
  const shown = [...all.slice(0, NAMES_SHOWN), ...(all.length > NAMES_SHOWN ? ['…'] : [])].join(', ');
  throw new Error(`no file with data matches "${pattern}" in ${folder}, which has ${shown || 'no files'}`);
}

/**
 * Lists the files that have no hard link outside the folder. A set-up may have linked files to their originals, as `cp
 * -l` does, and those must stay intact.
 */
async function filesOnlyIn(root: string): Promise<string[]> {
  const names = await filesMatching(root, '**');
  const stats = await Promise.all(names.map((name) => lstat(join(root, name), { bigint: true })));
  const counts = new Map<bigint, bigint>();
  for (const { ino } of stats) counts.set(ino, (counts.get(ino) ?? 0n) + 1n);
  return names.filter((_, index) => counts.get(stats[index]!.ino) === stats[index]!.nlink);
}

async function filesMatching(root: string, pattern: string): Promise<string[]> {
  const names = await glob(pattern, { cwd: root, dot: true, followSymbolicLinks: false, expandDirectories: false });
  const paths = await Promise.all(names.map((name) => realpath(join(root, name)).catch(() => undefined)));
  return names.filter((name, index) => paths[index] === `${root}/${name}`).sort();
}

async function withFile<T>(path: string, change: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(path, constants.O_RDWR | constants.O_NOFOLLOW);
  try {
    const result = await change(file);
    await file.sync();
    return result;
  } finally {
    await file.close();
  }
}

/** Flips a bit of the file or truncates it. Returns undefined if the file has no data. */
async function corrupt(file: FileHandle, name: string, how: FileDamage, random: Prng) {
  const { size } = await file.stat();
  const used = await usedBytes(file, size);
  if (used === 0) return undefined;
  const isFlip = how === 'flip-bit';
  const position = isFlip
    ? Math.floor(random.float() * used)
    : used - random.integer(1, Math.min(CUT_BYTES_MAX, Math.ceil(used / 2)) + 1);
  const original = await readAt(file, position, isFlip ? 1 : used - position);
  const revert = async (again: FileHandle) => {
    await again.write(original, 0, original.length, position);
    await again.truncate(size);
  };
  const bit = random.integer(0, 8);
  if (isFlip) await file.write(Buffer.of(original[0]! ^ (1 << bit)), 0, 1, position);
  else await file.truncate(position);
  if ((await readAt(file, position, original.length)).equals(original))
    throw new Error(`${name} is unchanged, although Gameday tried to damage it`);
  const what = `${name} (${counted(size, 'byte')})`;
  const description = isFlip
    ? `bit ${bit} of byte ${position.toLocaleString('en')} of ${what} was flipped`
    : `${what} was truncated to ${counted(position, 'byte')}`;
  return { description, revert };
}

/**
 * Returns the length without the zeros at the end. Logs are often allocated ahead, and damage to that part would go
 * unnoticed.
 */
async function usedBytes(file: FileHandle, size: number): Promise<number> {
  const zeros = Buffer.alloc(CHUNK_BYTES);
  for (let end = size; end > 0; end -= CHUNK_BYTES) {
    const start = Math.max(0, end - CHUNK_BYTES);
    const chunk = await readAt(file, start, end - start);
    if (!chunk.equals(zeros.subarray(0, chunk.length))) return start + chunk.findLastIndex((byte) => byte !== 0) + 1;
  }
  return 0;
}

async function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}
