import type { TolerantArchive } from '../host/tolerant_archive.ts';
import type { Archive } from '../storage/archive.ts';
import { heights } from '../storage/keys.ts';
import { decodeVertex } from '../wire/codec.ts';

/** Changes a bit of a stored vertex, reads it the usual way, and repairs it, since nodes may need it. */
export async function corruptRecord(archive: Archive, tolerantArchive: Pick<TolerantArchive, 'find'>): Promise<void> {
  const { database } = archive;
  for await (const { key, value } of database.rows(heights('vertices'), { limit: 1 })) {
    const { id } = decodeVertex(value);
    const middle = value.length >> 1;
    const spoilt = Uint8Array.from(value).with(middle, value[middle]! ^ 1);
    await database.write([{ type: 'put', key, value: spoilt }]);
    await tolerantArchive.find([id]);
    await database.write([{ type: 'put', key, value }]);
    return;
  }
}
