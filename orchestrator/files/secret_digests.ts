/**
 * Lets a later command mask the secrets of a stored run. The run keeps salted digests of them, which are enough to
 * recognise a secret in a text. A weak password can be guessed from its digest, so only the owner can read these
 * files, and they are in no artifact or bundle.
 */
import { createHash, randomBytes } from 'node:crypto';
import { readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jsonOrUndefined, orUndefined } from '../../basics/or_undefined.ts';
import { knownSecrets } from '../../basics/secrets/mask.ts';
import { type SearchEntry, ValueSearch } from '../../basics/secrets/value_search.ts';
import { tidy } from './housekeeping.ts';

/** Each process that works on a run writes a file of its own. The name ends with the salt. */
const FILE = /^\.secret-digests-([\da-f]+)$/;
const SALT = randomBytes(12).toString('hex');

/** See `Secrets` for the last two fields. */
interface Digests {
  readonly version: 1;
  readonly entries: readonly SearchEntry[];
  readonly settings: readonly string[];
  readonly readable: readonly string[];
}

/** Stores the digests of all that this process has learnt, unless they are there already. A failure is a warning. */
export function keepSecretDigests(directory: string): void {
  const secrets = knownSecrets();
  const { known, settings, readable } = secrets;
  if (!secrets.isNew(`digests ${directory} ${known.size} ${settings.size} ${readable.size}`)) return;
  const search = searchWith(SALT);
  const entries = [...known].map(([value, name]) => search.entryOf(value, name));
  const digests: Digests = { version: 1, entries, settings: [...settings], readable: [...readable] };
  const file = join(directory, `.secret-digests-${SALT}`);
  tidy(`write ${file}`, () => {
    writeFileSync(`${file}.new`, JSON.stringify(digests), { mode: 0o600 });
    renameSync(`${file}.new`, file);
  });
}

/** Makes `mask` hide the secrets of a stored run. Returns `none` for a run without digests, such as a download. */
export function recallSecrets(directory: string): 'recalled' | 'none' | 'unreadable' {
  const secrets = knownSecrets();
  let hasDigests = false;
  let isWhole = true;
  for (const name of orUndefined(() => readdirSync(directory)) ?? []) {
    const salt = FILE.exec(name)?.[1];
    if (salt === undefined) continue;
    const digests = jsonOrUndefined<Digests>(join(directory, name));
    if (!isValid(digests)) {
      isWhole = false;
      continue;
    }
    hasDigests = true;
    secrets.keepReadable(digests.readable);
    for (const setting of digests.settings) secrets.declareSetting(String(setting));
    // The runs of one suite mostly have the same file.
    if (!secrets.isNew(`salt ${salt} ${digests.entries.length}`)) continue;
    const search = searchWith(salt);
    for (const entry of digests.entries) search.add(entry);
    secrets.addSearch(search);
  }
  if (!isWhole) return 'unreadable';
  return hasDigests ? 'recalled' : 'none';
}

function isValid(digests: Digests | undefined): digests is Digests {
  if (digests?.version !== 1) return false;
  return (
    [digests.entries, digests.settings, digests.readable].every(Array.isArray) && digests.entries.every(Array.isArray)
  );
}

function searchWith(salt: string): ValueSearch {
  return new ValueSearch((value) =>
    createHash('sha256')
      .update(salt + value)
      .digest('base64')
      .slice(0, 12),
  );
}
