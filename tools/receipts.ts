/**
 * A conda environment cannot be moved, and a program that the catalogue lacks cannot be asked whether it is whole. So such a
 * program is installed into a new folder of the cache, and a receipt that is written last says that the folder is complete.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import { type CacheLock, fillCache } from './cache.ts';
import { cacheDirectory } from './places.ts';
import type { InstallContext, Program } from './programs/types.ts';
import { isOnNoexecMount, noexecFailure } from './start_failure.ts';
import type { Surroundings } from './surroundings.ts';

const PROGRAMS = 'programs';
const RECEIPT = '.json';

export type ProgramKey = `${'conda' | 'go' | 'maven'}/${string}`;

/** Returns undefined if the program has to be installed. Throws a `StartFailure` if it cannot run from the cache. */
export async function findProgram(key: ProgramKey, { environment }: Surroundings): Promise<Program | undefined> {
  const stem = join(cacheDirectory(environment), PROGRAMS, key);
  const program = await readReceipt(stem + RECEIPT);
  if (program === undefined) return undefined;
  const files = await readdir(program.folder);
  if (files.some((file) => isOnNoexecMount(join(program.folder, file)))) throw noexecFailure(dirname(stem));
  return program;
}

/**
 * Returns the program from the cache, and installs it first if need be. A failure leaves nothing behind.
 * @param fill fills `place`, which does not exist yet; `scratch` is an empty folder that is removed afterwards
 */
export async function cachedProgram(
  key: ProgramKey,
  { surroundings, signal, onStep }: InstallContext,
  fill: (place: string, scratch: string) => Promise<Program>,
): Promise<Program> {
  const { environment } = surroundings;
  const stem = join(cacheDirectory(environment), PROGRAMS, key);
  const find = () => findProgram(key, surroundings);
  const install = async ({ workDirectory }: CacheLock) => {
    await removeIncomplete(dirname(stem));
    try {
      const program = await fill(`${stem}-${randomBytes(3).toString('hex')}`, workDirectory);
      await writeFile(join(workDirectory, RECEIPT), JSON.stringify(program));
      await rename(join(workDirectory, RECEIPT), stem + RECEIPT);
      return program;
    } finally {
      await removeIncomplete(dirname(stem));
    }
  };
  const entry = { name: join(PROGRAMS, dirname(key)), version: '', find, install };
  return (await find()) ?? fillCache(entry, environment, signal, (detail) => onStep('waiting', detail));
}

/** Returns undefined if the program is missing, or if the cache was moved or cleaned since it was installed. */
async function readReceipt(path: string): Promise<Program | undefined> {
  try {
    const program = JSON.parse(await readFile(path, 'utf8')) as Program;
    return program.folder.startsWith(dirname(path) + sep) && existsSync(program.folder) ? program : undefined;
  } catch {
    return undefined;
  }
}

/** Removes the folders that no receipt names, such as that of a killed run. */
async function removeIncomplete(home: string): Promise<void> {
  const paths = (await readdir(home)).filter((entry) => !entry.startsWith('.')).map((entry) => join(home, entry));
  const programs = await Promise.all(paths.filter((path) => path.endsWith(RECEIPT)).map(readReceipt));
  for (const path of paths.filter((each) => !each.endsWith(RECEIPT))) {
    const isComplete = programs.some((program) => `${program?.folder}${sep}`.startsWith(path + sep));
    // The installer of a killed run may still write there. The next installation then tries again.
    if (!isComplete) await rm(path, { recursive: true, force: true, maxRetries: 3 }).catch(() => undefined);
  }
}
