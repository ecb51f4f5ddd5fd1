/** The thread that writes: each message is one transaction, and one sync. */
import type { DatabaseSync } from 'node:sqlite';
import { parentPort, workerData } from 'node:worker_threads';
import type { Memory } from '../core/memory.ts';
import { openDatabase } from './database.ts';
import { OperationTable } from './operation_table.ts';

export interface StoreChange {
  readonly add?: readonly { readonly hash: string; readonly text: string }[];
  /** Hashes of operations that are no longer needed. */
  readonly remove?: readonly string[];
  /** Parts of it that have changed. */
  readonly memory?: Partial<Memory>;
}

export type StoreAnswer =
  | { readonly result: 'stored' }
  /** Nothing was changed, and another attempt may succeed. */
  | { readonly result: 'refused'; readonly reason: RefusalReason }
  | { readonly result: 'failed'; readonly problem: string };

export type RefusalReason = 'full' | 'locked' | 'memory';

/** Errors of SQLite that pass (https://sqlite.org/rescode.html). All others mean that the disk has failed. */
const REFUSALS: Readonly<Record<number, RefusalReason>> = {
  5: 'locked', // SQLITE_BUSY
  7: 'memory', // SQLITE_NOMEM
  13: 'full', // SQLITE_FULL
  15: 'locked', // SQLITE_PROTOCOL: too many attempts to begin a transaction failed
  3082: 'memory', // SQLITE_IOERR_NOMEM
  4874: 'full', // SQLITE_IOERR_SHMSIZE: no room for the index of the write-ahead log
};

/**
 * SQLite makes a checkpoint within the commit that fills 1,000 pages of the log, and so delays that change by several
 * syncs. Small transactions fill about half as many before the thread makes one itself, after it has answered.
 */
const TRANSACTIONS_PER_CHECKPOINT = 300;

/** @param code extended result code of SQLite; its last byte is the primary one */
export function refusalOf(code: number): RefusalReason | undefined {
  return REFUSALS[code] ?? REFUSALS[code & 0xff];
}

function serve(path: string): void {
  const database = openDatabase(path);
  // A value that is there already costs no page.
  const remember = database.prepare(
    'INSERT INTO memory VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value WHERE value <> excluded.value',
  );
  const begin = database.prepare('BEGIN IMMEDIATE');
  const commit = database.prepare('COMMIT');
  let operations: OperationTable | undefined;
  let transactions = 0;

  // Opening may have to write, so a full disk refuses it like any change, and it is tried again with the next.
  const openOperations = (): OperationTable => {
    begin.run();
    const table = new OperationTable(database);
    commit.run();
    return table;
  };

  const write = (changes: readonly StoreChange[]): void => {
    operations ??= openOperations();
    begin.run();
    for (const change of changes) {
      // Removals first: an operation that is in both was removed and came again.
      for (const hash of change.remove ?? []) operations.remove(hash);
      for (const { hash, text } of change.add ?? []) operations.add(hash, text);
      for (const [name, value] of Object.entries(change.memory ?? {})) remember.run(name, value);
    }
    commit.run();
    operations.committed();
  };

  const attempt = (changes: readonly StoreChange[]): StoreAnswer => {
    try {
      write(changes);
      return { result: 'stored' };
    } catch (error) {
      const { errcode, message } = error as Error & { readonly errcode?: number };
      const reason = refusalOf(errcode ?? 0);
      operations?.rolledBack();
      try {
        if (database.isTransaction) database.exec('ROLLBACK');
      } catch (later) {
        return { result: 'failed', problem: (later as Error).message };
      }
      return reason === undefined ? { result: 'failed', problem: message } : { result: 'refused', reason };
    }
  };

  parentPort!.on('message', (changes: readonly StoreChange[] | null) => {
    if (changes === null) {
      database.close();
      parentPort!.close();
      return;
    }
    parentPort!.postMessage(attempt(changes));
    transactions += 1;
    if (transactions % TRANSACTIONS_PER_CHECKPOINT === 0) checkpoint(database);
  });
}

function checkpoint(database: DatabaseSync): void {
  try {
    database.exec('PRAGMA wal_checkpoint(PASSIVE)');
  } catch {
    // As after one of SQLite's own, everything is still in the log. A disk that is full or has failed shows at a commit.
  }
}

if (parentPort !== null) serve(workerData as string);
