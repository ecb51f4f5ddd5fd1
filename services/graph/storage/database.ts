import { DatabaseSync } from 'node:sqlite';

/** How long to wait for another program that has locked the database, such as a tool that someone looks at it with. */
const LOCKED_MS_MAX = 2000;

export const OPERATION_COLUMNS = 'hash TEXT NOT NULL, text TEXT NOT NULL';

/** With a write-ahead log that is synced at every commit. On macOS only `fullfsync` makes the disk empty its cache. */
export function openDatabase(path: string): DatabaseSync {
  const database = new DatabaseSync(path, { timeout: LOCKED_MS_MAX });
  database.exec(`
    PRAGMA journal_mode = WAL;
    PRAGMA synchronous = FULL;
    PRAGMA fullfsync = ON;
    CREATE TABLE IF NOT EXISTS operations (${OPERATION_COLUMNS});
    CREATE TABLE IF NOT EXISTS memory (name TEXT PRIMARY KEY, value INTEGER NOT NULL) WITHOUT ROWID;
  `);
  return database;
}
