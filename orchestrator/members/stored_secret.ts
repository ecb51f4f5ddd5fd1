/**
 * Stores a cluster's secret beside the data that were set up with it, so that every command which finds the data uses
 * the same secret.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { textOrEmpty } from '../../basics/or_undefined.ts';
import { hasSecret, newSecret } from '../model/secret.ts';

export const SECRET_FILE = '.gameday-secret';

/**
 * Reads the secret. Returns undefined if the cluster has none, or belongs to another user.
 * @param directory the folder of all nodes' data
 */
export function storedSecret(directory: string): string | undefined {
  const text = textOrEmpty(join(directory, SECRET_FILE));
  return hasSecret(text) ? text : undefined;
}

/** Returns the stored secret, or else stores `secret`. Only the owner can read its file. */
export function ensureSecret(directory: string, secret = newSecret()): string {
  const file = join(directory, SECRET_FILE);
  const stored = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (hasSecret(stored)) return stored;
  mkdirSync(directory, { recursive: true });
  rmSync(file, { force: true });
  writeFileSync(file, secret, { flag: 'wx', mode: 0o600 });
  return secret;
}
