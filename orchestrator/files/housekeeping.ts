/**
 * Deletes old files without ever failing a command, and reports which files were written. Any code can publish here.
 * The command line subscribes: it shows the warnings, and under sudo it gives the files to the user.
 */
import { channel } from 'node:diagnostics_channel';
import { rmSync } from 'node:fs';
import { messageOf } from '../../basics/message_of.ts';

const warnings = channel('gameday:housekeeping');
const writes = channel('gameday:written');

export interface Written {
  readonly path: string;
  /** Set for a folder that was created just now, and is still empty. */
  readonly isNew: boolean;
}

/** Reports that Gameday has written a file, or a folder whose whole content is Gameday's. */
export function noteWritten(path: string, isNew = false): void {
  writes.publish({ path, isNew } satisfies Written);
}

export function onWritten(listener: (written: Written) => void): void {
  writes.subscribe((written) => listener(written as Written));
}

/** Subscribes to the warnings, and returns the function that unsubscribes. */
export function onHousekeepingWarning(listener: (message: string) => void): () => void {
  const take = (message: unknown) => listener(message as string);
  warnings.subscribe(take);
  return () => void warnings.unsubscribe(take);
}

/**
 * Runs a clean-up task on which no result depends. A failure becomes a warning.
 * @param what the rest of a sentence that begins with "could not"; it names the file
 * @returns whether the task succeeded
 */
export function tidy(what: string, task: () => void): boolean {
  try {
    task();
    return true;
  } catch (error) {
    warn(what, error);
    return false;
  }
}

/**
 * Deletes files and folders that are no longer needed. All failures are reported in one warning.
 * @returns the number of paths that no longer exist
 */
export function tidyAway(...paths: readonly string[]): number {
  const failures = paths.flatMap((path) => {
    try {
      rmSync(path, { recursive: true, force: true, maxRetries: 3 });
      return [];
    } catch (error) {
      return [{ path, error }];
    }
  });
  const [first, ...others] = failures;
  if (first) warn(`delete ${first.path}${others.length > 0 ? ` and ${others.length} more` : ''}`, first.error);
  return paths.length - failures.length;
}

/** The next step for a file that another account has written. */
export const AFTER_SUDO = 'after a command with sudo, `sudo env "PATH=$PATH" gameday down --all` gives you its files';

function warn(what: string, error: unknown): void {
  const { code } = error as NodeJS.ErrnoException;
  const next = code === 'EACCES' || code === 'EPERM' ? AFTER_SUDO : 'check that path and its disk';
  warnings.publish(`could not ${what} (${code ?? messageOf(error)}): ${next}`);
}
