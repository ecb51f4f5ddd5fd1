/** Whether the keys in a data directory may sign: only where everything is known that they have signed, and for the same validators. */
import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { unlessMissing } from '../../../basics/or_undefined.ts';
import { replaceFile } from '../../kit/durable_files.ts';
import { makeSyncedDirectory } from '../../kit/synced_directory.ts';

/** The files of the validators cannot be used; the message says what to do. */
export class ValidatorsError extends Error {
  override name = 'ValidatorsError';
  readonly code = 'VALIDATORS';
}

/**
 * Counts the starts of a process beside its archive and in the shared directory. An archive that has seen fewer is a copy from before a later start, or a
 * new one in the place of one that was removed. (A copy that was made since the last start looks the same as the original.)
 * @param counted path of the shared count
 * @throws ValidatorsError
 */
export async function refuseOldArchive(archiveDirectory: string, counted: string): Promise<void> {
  const own = `${archiveDirectory}/starts`;
  const starts = Number(await readText(own));
  if (starts < Number(await readText(counted)))
    throw new ValidatorsError(
      `${archiveDirectory} is older than the last start, or was removed: its nodes could contradict what they have signed. Use the original, ` +
        'or leave this process stopped; to start over, delete the data directories of all processes and the shared directory',
    );
  makeSyncedDirectory(archiveDirectory);
  // The own one first: a crash in between leaves no lower count here.
  for (const path of [own, counted]) await replaceFile(path, String(starts + 1), 0o644);
}

/** A certificate that two thirds of some validators have signed means nothing to others. @throws ValidatorsError */
export async function refuseOtherValidators(dataDirectory: string, validators: string): Promise<void> {
  const path = `${dataDirectory}/validators.sha256`;
  const digest = hash('sha256', validators);
  const first = await readText(path);
  if (first === null) await replaceFile(path, digest, 0o644);
  else if (first !== digest)
    throw new ValidatorsError(
      `${dataDirectory} belongs to a different validator set: requires the same --peers and --host-nodes as at the first start, and the same ` +
        '--shared-dir; to start over, delete the data directories of all processes and the shared directory',
    );
}

/** Null when there is no such file. */
export async function readText(path: string): Promise<string | null> {
  return unlessMissing(readFile(path, 'utf8'));
}
