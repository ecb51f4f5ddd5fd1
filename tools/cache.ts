/** Writes to the tool cache. */
import { mkdir, mkdtemp, open, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Environment } from './distribution.ts';
import { cacheDirectory } from './places.ts';
import { explainStartFailure, isOnNoexecMount, noexecFailure, StartFailure } from './start_failure.ts';

const TEMPORARY = '.tmp-';

export interface CacheLock extends AsyncDisposable {
  /** An empty directory beside the final place; gone when the lock is released. */
  readonly workDirectory: string;
  /** Empties the work directory. */
  clear(): Promise<void>;
  /** Moves each entry of the work directory to `<cache>/<name>/<version>`, in place of an entry of that name. */
  place(): Promise<void>;
}

export interface CacheEntry<Found> {
  /** Its folder in the cache, which has one lock. */
  readonly name: string;
  readonly version: string;
  find(): Promise<Found | undefined>;
  install(lock: CacheLock): Promise<Found>;
}

/**
 * Installs an entry, unless another run does so first. Every program enters the cache here. Throws a `StartFailure` if the cache
 * cannot be written, or if no program can run from it.
 */
export async function fillCache<Found>(
  entry: CacheEntry<Found>,
  environment: Environment,
  signal: AbortSignal,
  onWait: (detail: string) => void,
): Promise<Found> {
  let lock: CacheLock | undefined;
  try {
    lock = await lockCache(entry, environment, signal, () => onWait('for another run, which is installing it'));
    const meanwhile = await entry.find();
    if (meanwhile !== undefined) return meanwhile;
    // If no program can run from the cache, none is downloaded or built in vain.
    const sample = join(lock.workDirectory, 'sample');
    await writeFile(sample, '', { mode: 0o700 });
    if (isOnNoexecMount(sample)) throw noexecFailure(dirname(lock.workDirectory));
    await rm(sample);
    return await entry.install(lock);
  } catch (error) {
    const directory = cacheDirectory(environment);
    const { path, code, message } = error as NodeJS.ErrnoException;
    const isOfCache = lock === undefined || path?.startsWith(directory) || code === 'ENOSPC';
    if (signal.aborted || error instanceof StartFailure || !isOfCache) throw error;
    throw new StartFailure(
      `cannot write ${directory}: ${message}`,
      'make that directory writable, or set XDG_CACHE_HOME to one that is',
    );
  } finally {
    await lock?.[Symbol.asyncDispose]();
  }
}

/**
 * Takes the lock that two runs share when they want the same distribution, and waits for it as long as `signal` allows. The
 * operating system releases it when its holder dies; what that one left half done is removed here.
 */
export async function lockCache(
  { name, version }: Pick<CacheEntry<unknown>, 'name' | 'version'>,
  environment: Environment,
  signal: AbortSignal,
  onWait: () => void,
): Promise<CacheLock> {
  // The import is dynamic, so that a machine that cannot load the native module is told why.
  const { tryLock } = await import('fs-native-extensions').catch((error) => {
    throw (
      explainStartFailure("Gameday's installation", error.cause?.code === 'ERR_DLOPEN_FAILED' ? error.cause : error) ??
      error
    );
  });
  const home = join(cacheDirectory(environment), name);
  await mkdir(home, { recursive: true });
  const file = await open(join(home, '.lock'), 'a+');
  try {
    for (let waited = false; !tryLock(file.fd); waited = true) {
      if (!waited) onWait();
      await delay(200, undefined, { signal });
    }
    for (const entry of await readdir(home)) {
      if (entry.startsWith(TEMPORARY)) await rm(join(home, entry), { recursive: true, force: true });
    }
    const workDirectory = await mkdtemp(join(home, TEMPORARY));
    return {
      workDirectory,
      clear: async () => {
        await rm(workDirectory, { recursive: true });
        await mkdir(workDirectory);
      },
      place: async () => {
        await mkdir(join(home, version), { recursive: true });
        for (const entry of await readdir(workDirectory))
          await replace(join(workDirectory, entry), join(home, version, entry));
      },
      [Symbol.asyncDispose]: async () => {
        await rm(workDirectory, { recursive: true, force: true });
        await file.close();
      },
    };
  } catch (error) {
    await file.close();
    throw error;
  }
}

/** What was at `target` goes with the work directory. */
async function replace(source: string, target: string): Promise<void> {
  const old = `${source}-old`;
  await rename(target, old).catch((error) => {
    if (error.code !== 'ENOENT') throw error;
  });
  await rename(source, target);
}
