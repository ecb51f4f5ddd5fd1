/** Writes to the tool cache. This is plain JavaScript, because a clone needs it to obtain the Node that runs TypeScript. */
import { mkdir, mkdtemp, open, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { cacheDirectory } from './places.mjs';
import { explainStartFailure, isOnNoexecMount, noexecFailure, StartFailure } from './start_failure.mjs';

const TEMPORARY = '.tmp-';

/** @type {typeof import('./cache.d.mts').fillCache} */
export async function fillCache(entry, environment, signal, onWait) {
  let lock;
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
    const isOfCache = lock === undefined || error.path?.startsWith(directory) || error.code === 'ENOSPC';
    if (signal?.aborted || error instanceof StartFailure || !isOfCache) throw error;
    throw new StartFailure(
      `cannot write ${directory}: ${error.message}`,
      'make that directory writable, or set XDG_CACHE_HOME to one that is',
    );
  } finally {
    await lock?.[Symbol.asyncDispose]();
  }
}

/**
 * Takes the lock that two runs share when they want the same distribution, and waits for it as long as `signal` allows. The
 * operating system releases it when its holder dies; what that one left half done is removed here.
 * @type {typeof import('./cache.d.mts').lockCache}
 */
export async function lockCache({ name, version }, environment, signal, onWait) {
  // The import is dynamic, so that the rest of this file works in a clone whose dependencies are not installed yet.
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

/** What was at `target` goes with the work directory. @param {string} source @param {string} target */
async function replace(source, target) {
  const old = `${source}-old`;
  await rename(target, old).catch((error) => {
    if (error.code !== 'ENOENT') throw error;
  });
  await rename(source, target);
}
