/**
 * Loads RocksDB's bindings, and holds the only use of their private fields. In a clone the bindings are a dependency.
 * Elsewhere they are in a folder that the orchestrator has obtained.
 */
import { createRequire } from 'node:module';
import type RocksDB from 'rocksdb-native';

/** Names the folder of the package `rocksdb-native`. */
export const ROCKSDB_VARIABLE = 'GAMEDAY_ROCKSDB';

/** `rocksdb.test.ts` fails when the library drops one of these fields. */
interface PrivateFields {
  readonly _state: {
    compactRange(database: RocksDB, start: Uint8Array, end: Uint8Array, options: object): Promise<void>;
  };
}

/** The first call loads the native binary. */
export function loadRocksDB(): typeof RocksDB {
  const exported = createRequire(import.meta.url)(process.env[ROCKSDB_VARIABLE] ?? 'rocksdb-native');
  return exported as typeof RocksDB;
}

/**
 * Compacts the keys from `start` to `end`. The public `compactRange` cannot do this: it takes a binary `end` for its options,
 * and compacts everything from `start` on.
 */
export function compactRange(database: RocksDB, start: Uint8Array, end: Uint8Array): Promise<void> {
  return (database as RocksDB & PrivateFields)._state.compactRange(database, start, end, {});
}
