/** Finds the process that holds a node's data directory, whether `bombarder`, a user or a service manager started it. */
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { tryLock } from 'fs-native-extensions';
import { identify, type ProcessIdentity } from '../../../orchestrator/programs/process/identity.ts';

/** A node locks this file in its data directory as long as it lives, and writes its process id into it. */
const LOCK_FILE = 'LOCK';

/** Undefined when no process holds the lock, even if a dead node has left its file. */
export function dataHolder(directory: string): ProcessIdentity | undefined {
  const file = join(directory, LOCK_FILE);
  const pid = Number(readText(file));
  const identity = pid > 0 ? identify(pid) : undefined;
  // The process id may have been reused, so check the lock, too.
  return identity !== undefined && isLocked(file) ? identity : undefined;
}

function isLocked(file: string): boolean {
  const descriptor = openSync(file, 'r+');
  try {
    return !tryLock(descriptor);
  } finally {
    closeSync(descriptor); // This also releases the lock, if `tryLock` took it.
  }
}

function readText(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return '';
  }
}
