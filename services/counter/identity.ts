import { readFile } from 'node:fs/promises';
import { v4 as uuid } from 'uuid';
import { replaceFile } from '../kit/durable_files.ts';
import { makeSyncedDirectory } from '../kit/synced_directory.ts';

/** The identity of a data directory, created with it. A node with another directory is another one: it does not have the journal. */
export async function identityIn(directory: string): Promise<string> {
  makeSyncedDirectory(directory);
  const path = `${directory}/identity`;
  const known = await readFile(path, 'utf8').catch(() => '');
  if (/^[0-9a-f-]{36}$/.test(known)) return known;
  const identity = uuid();
  await replaceFile(path, identity, 0o600);
  return identity;
}
