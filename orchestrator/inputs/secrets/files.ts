/** Learns the secrets in the files of this machine that a system uses. */
import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { knownSecrets } from '../../../basics/secrets/mask.ts';
import { learnFileText, secretFilesOfSettings } from '../../../basics/secrets/secret_files.ts';

/** A larger file is data or a program. */
const BYTES_MAX = 2 ** 20;

/** Returns the files of this machine for which a path in a configuration may stand. */
export type Locate = (path: string) => readonly string[];

/**
 * Learns the secrets in a file, and the files that it uses as secrets. Anything but a small text file is ignored.
 * @param isSecret whether the whole file is a secret
 */
export function learnFile(file: string, isSecret = false, locate: Locate = () => []): void {
  const status = orUndefined(() => statSync(file, { throwIfNoEntry: false }));
  if (!status?.isFile() || status.size === 0 || status.size > BYTES_MAX) return;
  if (!knownSecrets().isNew(`file ${file} ${status.mtimeMs} ${status.size} ${isSecret}`)) return;
  const text = orUndefined(() => readFileSync(file, 'utf8'));
  if (text === undefined || text.includes('\0')) return;
  learnFileText(file, text, isSecret);
  learnSecretFilesOf(text, (path) => [resolve(dirname(file), path), ...locate(path)]);
}

/** Learns the files that a text names in a setting such as `password_file`. */
export function learnSecretFilesOf(text: string, locate: Locate): void {
  for (const file of secretFilesOfSettings(text).flatMap(locate)) learnFile(file, true);
}
