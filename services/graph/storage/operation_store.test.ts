import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { type Entry, seal } from '../core/operation.ts';
import { hashText } from '../core/testing/operations.ts';
import { openDatabase } from './database.ts';
import { OperationStore, StoreRefusedError } from './operation_store.ts';
import { OperationTable } from './operation_table.ts';
import { refusalOf } from './store_thread.ts';

const directory = folderForEachTest();

function entry(id: string): Entry {
  return seal({ element: 'node', id, life: '', time: 1, written: 0, by: 'n', action: 'remove' }, hashText);
}

async function stored(): Promise<string[]> {
  const { store, entries } = await OperationStore.open(directory, hashText);
  await store.close();
  return entries.map(({ operation }) => operation.id).sort();
}

test('what was written is there after a restart, without what was removed', async () => {
  const { store, entries, memory } = await OperationStore.open(directory, hashText);
  expect([entries, memory]).toEqual([[], null]);
  const a = entry('a');
  const b = entry('b');
  const c = entry('c');
  await Promise.all([store.write({ add: [a, b] }), store.write({ add: [c], remove: [a.hash] })]);
  await store.write({ memory: { prunedUntil: 2, completeUntil: 1_800_000_000_000_001 } });
  await store.write({ memory: { prunedUntil: 3 } });
  await store.close();
  expect(await stored()).toEqual(['b', 'c']);
  const again = await OperationStore.open(directory, hashText);
  expect(again.memory).toEqual({ prunedUntil: 3, completeUntil: 1_800_000_000_000_001 });
  await again.store.close();
});

test('a table that is ordered by hash opens whole, and is converted with the first write', async () => {
  const [a, b, c] = [entry('a'), entry('b'), entry('c')];
  using old = new DatabaseSync(join(directory, 'operations.db'));
  old.exec('CREATE TABLE operations (hash TEXT PRIMARY KEY, text TEXT NOT NULL) WITHOUT ROWID');
  for (const { hash, text } of [a, b]) old.prepare('INSERT INTO operations VALUES (?, ?)').run(hash, text);
  const { store, entries } = await OperationStore.open(directory, hashText);
  expect(entries).toHaveLength(2);
  await store.write({ add: [b, c], remove: [a.hash] });
  await store.close();
  expect(
    old
      .prepare('SELECT hash FROM operations ORDER BY rowid')
      .all()
      .map(({ hash }) => hash),
  ).toEqual([b.hash, c.hash]);
});

test('an operation that an older release has added twice is read once, and removed wholly', async () => {
  const a = entry('a');
  using database = openDatabase(join(directory, 'operations.db'));
  const add = database.prepare('INSERT OR IGNORE INTO operations VALUES (?, ?)');
  add.run(a.hash, a.text);
  add.run(a.hash, a.text);
  const { store, entries } = await OperationStore.open(directory, hashText);
  expect(entries).toHaveLength(1);
  await store.write({ remove: [a.hash] });
  await store.close();
  expect(await stored()).toEqual([]);
});

test('what a transaction that was rolled back has added or removed can be added or removed again', () => {
  const [a, b] = [entry('a'), entry('b')];
  using database = openDatabase(join(directory, 'operations.db'));
  const table = new OperationTable(database);
  table.add(a.hash, a.text);
  table.committed();
  const replace = () => {
    table.add(b.hash, b.text);
    table.remove(a.hash);
  };
  database.exec('BEGIN');
  replace();
  database.exec('ROLLBACK');
  table.rolledBack();
  replace();
  expect(
    database
      .prepare('SELECT hash FROM operations')
      .all()
      .map(({ hash }) => hash),
  ).toEqual([b.hash]);
});

test('every commit is synced, on macOS beyond the cache of the disk', () => {
  using database = openDatabase(join(directory, 'operations.db'));
  const setting = (name: string) => Object.values(database.prepare(`PRAGMA ${name}`).get()!)[0];
  expect(['journal_mode', 'synchronous', 'fullfsync'].map(setting)).toEqual(['wal', 2, 1]);
});

test('small changes are copied from the log before it is so long that SQLite would do that within a commit', async () => {
  const { store } = await OperationStore.open(directory, hashText);
  for (let number = 0; number < 302; number++) await store.write({ add: [entry(String(number))] });
  using other = new DatabaseSync(join(directory, 'operations.db'));
  const { log: pages } = other.prepare('PRAGMA wal_checkpoint').get()!;
  await store.close();
  expect(pages).toBeLessThan(10);
  expect(await stored()).toHaveLength(302);
});

test('while another program has locked the database, writes are refused; later ones are stored', async () => {
  const { store } = await OperationStore.open(directory, hashText);
  const other = new DatabaseSync(join(directory, 'operations.db'));
  other.exec('BEGIN IMMEDIATE');
  await expect(store.write({ add: [entry('a')] })).rejects.toThrow(StoreRefusedError);
  other.close();
  await store.write({ add: [entry('b')] });
  await store.close();
  expect(await stored()).toEqual(['b']);
});

test.each([
  ['SQLITE_BUSY_SNAPSHOT', 517, 'locked'],
  ['SQLITE_IOERR_SHMSIZE', 4874, 'full'],
  ['SQLITE_IOERR_FSYNC', 1034, undefined],
  ['SQLITE_CORRUPT', 11, undefined],
])('%s (%i) is refused as: %s', (_name, code, reason) => {
  expect(refusalOf(code)).toBe(reason);
});

test.each([
  [
    'a wrong letter in an operation',
    (bytes: Buffer) => Buffer.from(bytes.toString('latin1').replace('"id":"a"', '"id":"x"'), 'latin1'),
  ],
  ['something else', () => Buffer.from('not what anybody expects'.repeat(500))],
  ['a file that is cut off', (bytes: Buffer) => bytes.subarray(0, 5000)],
])('a store with %s is refused, and the message says what to do', async (_, spoil) => {
  const { store } = await OperationStore.open(directory, hashText);
  await store.write({ add: [entry('a')] });
  await store.close();
  const path = join(directory, 'operations.db');
  writeFileSync(path, spoil(readFileSync(path)));
  await expect(OperationStore.open(directory, hashText)).rejects.toThrow(
    /operations.db is damaged .* empty --data-dir/,
  );
});

test('a store of a later version is told from a damaged one', async () => {
  const { store } = await OperationStore.open(directory, hashText);
  const text = '{"element":"hyperedge"}';
  await store.write({ add: [{ hash: hashText(text), text }] });
  await store.close();
  await expect(OperationStore.open(directory, hashText)).rejects.toThrow(
    /written by a newer version.*Nothing is damaged/,
  );
});
