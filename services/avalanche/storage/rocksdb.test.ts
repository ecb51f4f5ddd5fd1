/** Names the private fields of rocksdb-native that `rocksdb.ts` uses. `database.test.ts` tests what they do. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { loadRocksDB } from './rocksdb.ts';

test('a database has `_state.compactRange(database, start, end, options)`', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'avalanche-rocksdb-'));
  const database = new (loadRocksDB())(directory);
  try {
    await database.ready();
    expect(database).toHaveProperty('_state.compactRange.length', 4);
  } finally {
    await database.close();
    rmSync(directory, { recursive: true });
  }
});
