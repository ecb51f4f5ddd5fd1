/**
 * A server that is killed together with its wrapper stays a zombie until init reaps it, which takes seconds in some
 * containers. PostgreSQL mistakes the zombie named in `postmaster.pid` for a live server, and refuses to start.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { globSync } from 'tinyglobby';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { identify } from '../../programs/process/process_tree.ts';

/** The longest wait, since some containers have no init that reaps zombies. */
const COLLECTED_MS_MAX = 4000;
const POLL_MS = 50;

/** Resolves when no pid file near the top of a data directory names a zombie, or the wait is over. */
export async function untilPidFilesAreStale(dataDirectory: string): Promise<void> {
  const files = globSync('{*,*/*}.pid', { cwd: dataDirectory, absolute: true, deep: 2 });
  const pids = files.map((file) => Number.parseInt(textOrEmpty(file), 10));
  const deadline = performance.now() + COLLECTED_MS_MAX;
  while (pids.some(isZombie) && performance.now() < deadline) await delay(POLL_MS);
}

function isZombie(pid: number): boolean {
  // Signal 0 only tests whether the pid exists.
  return orUndefined(() => pid > 0 && process.kill(pid, 0) && identify(pid) === undefined) ?? false;
}
