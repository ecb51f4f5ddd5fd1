/**
 * Writes the table of operations. Its rows lie in the order in which they came, and it has no index, so a change touches the last page
 * and a checkpoint has little to copy. The row of each hash is known in memory.
 */
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { OPERATION_COLUMNS } from './database.ts';

export class OperationTable {
  readonly #insert: StatementSync;
  readonly #delete: StatementSync;
  readonly #rows = new Map<string, number>();
  /** What the open transaction has changed; null for a removed operation. */
  readonly #changed = new Map<string, number | null>();

  /** Call it in a transaction: it converts a table that is ordered by hash, and removes rows that are there twice. */
  constructor(database: DatabaseSync) {
    convert(database);
    this.#insert = database.prepare('INSERT INTO operations VALUES (?, ?)');
    // The hash guards other rows, should another program have renumbered them by VACUUM.
    this.#delete = database.prepare('DELETE FROM operations WHERE rowid = ? AND hash = ?');
    for (const { rowid, hash } of database.prepare('SELECT rowid, hash FROM operations').all()) {
      if (this.#rows.has(String(hash))) this.#delete.run(rowid!, hash!);
      else this.#rows.set(String(hash), Number(rowid));
    }
  }

  /** An operation that is there already stays as it is. */
  add(hash: string, text: string): void {
    if (this.#rowOf(hash) === null) this.#changed.set(hash, Number(this.#insert.run(hash, text).lastInsertRowid));
  }

  remove(hash: string): void {
    const row = this.#rowOf(hash);
    if (row === null) return;
    this.#delete.run(row, hash);
    this.#changed.set(hash, null);
  }

  committed(): void {
    for (const [hash, row] of this.#changed) {
      if (row === null) this.#rows.delete(hash);
      else this.#rows.set(hash, row);
    }
    this.#changed.clear();
  }

  rolledBack(): void {
    this.#changed.clear();
  }

  #rowOf(hash: string): number | null {
    return (this.#changed.has(hash) ? this.#changed.get(hash) : this.#rows.get(hash)) ?? null;
  }
}

/** Releases before 0.4.0 made the table `WITHOUT ROWID`, with the hash as its key. */
function convert(database: DatabaseSync): void {
  const { wr: isWithoutRowid } = database.prepare('PRAGMA table_list(operations)').get()!;
  if (!isWithoutRowid) return;
  database.exec(`
    ALTER TABLE operations RENAME TO operations_by_hash;
    CREATE TABLE operations (${OPERATION_COLUMNS});
    INSERT INTO operations SELECT hash, text FROM operations_by_hash;
    DROP TABLE operations_by_hash;
  `);
}
