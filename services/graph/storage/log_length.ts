/**
 * How long the write-ahead log grows before a checkpoint copies it into the database. Writes wait for a checkpoint, which writes each changed page once.
 * So it never writes more than the whole database: while that is small, a longer log makes checkpoints rarer, and hardly longer.
 */
import { statfsSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';

const PAGE_BYTES = 4096;
/** Pages of the log: SQLite's default, and 64 MB. */
const LOG_PAGES = { short: 1000, long: 16_000 } as const;
/** 16 MB, or about 60,000 small operations. */
const SMALL_PAGES_MAX = 4000;
/** The long log is not to be what fills a disk. */
const FREE_BYTES_MIN = 2 ** 30;

export function logPagesFor(databasePages: number, freeBytes: number): number {
  return databasePages <= SMALL_PAGES_MAX && freeBytes >= FREE_BYTES_MIN ? LOG_PAGES.long : LOG_PAGES.short;
}

/** Sets the length for the database and its disk as they are. A log that is much longer shrinks after the next checkpoint. */
export function fitLog(database: DatabaseSync, path: string): void {
  const { page_count } = database.prepare('PRAGMA page_count').get()!;
  const pages = logPagesFor(Number(page_count), freeBytesAt(path));
  database.exec(`PRAGMA wal_autocheckpoint = ${pages}; PRAGMA journal_size_limit = ${2 * pages * PAGE_BYTES}`);
}

/** 0 if the file system does not tell. */
function freeBytesAt(path: string): number {
  try {
    const { bavail, bsize } = statfsSync(path);
    return bavail * bsize;
  } catch {
    return 0;
  }
}
