/**
 * Looks for secrets in the labels that Prometheus has stored. They cannot be masked there, because the files have
 * checksums, and two series could become one. Prometheus describes the files in `tsdb/docs/format/`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { uncompress } from 'snappyjs';
import { orUndefined } from '../../basics/or_undefined.ts';
import { knownSecrets } from '../../basics/secrets/mask.ts';
import { filesIn } from './run_files.ts';

const PAGE_BYTES = 32 * 1024;
/** A fragment begins with its type, two bytes of length and four of checksum. */
const HEADER_BYTES = 7;
const FRAGMENT = { bits: 7, padding: 0, whole: 1, last: 4, isSnappy: 8 } as const;
/** The types of the records that hold text: series, exemplars and metadata. */
const WITH_TEXT = [1, 4, 6];

/** Returns the names of the known secrets that the database holds. */
export function secretsInLabels(database: string): string[] {
  const names = new Set<string>();
  for (const file of filesIn(database, ['wal/**', '*/index'])) {
    const bytes = readFileSync(join(database, file));
    // The index of a block has its labels as plain text.
    for (const part of file.startsWith('wal/') ? recordsWithText(bytes) : [bytes])
      for (const { name } of knownSecrets().find(part.toString('latin1'), 'values')) names.add(name || 'plan.secret');
  }
  return [...names];
}

function* recordsWithText(segment: Buffer): Iterable<Buffer> {
  const fragments: Buffer[] = [];
  let at = 0;
  while (at + HEADER_BYTES <= segment.length) {
    const flags = segment[at]!;
    const type = flags & FRAGMENT.bits;
    if (type === FRAGMENT.padding) {
      at += PAGE_BYTES - (at % PAGE_BYTES);
      continue;
    }
    const end = at + HEADER_BYTES + segment.readUInt16BE(at + 1);
    fragments.push(segment.subarray(at + HEADER_BYTES, end));
    at = end;
    if (type !== FRAGMENT.whole && type !== FRAGMENT.last) continue;
    const stored = Buffer.concat(fragments.splice(0));
    const record = flags & FRAGMENT.isSnappy ? orUndefined(() => Buffer.from(uncompress(stored))) : stored;
    // A torn record is searched as it is.
    if (record === undefined || WITH_TEXT.includes(record[0]!)) yield record ?? stored;
  }
}
