/** Loads RocksDB's bindings. In a clone they are a dependency. Elsewhere they are in a folder that the orchestrator has obtained. */
import { createRequire } from 'node:module';
import type RocksDB from 'rocksdb-native';

/** Names the folder of the package `rocksdb-native`. */
export const ROCKSDB_VARIABLE = 'GAMEDAY_ROCKSDB';

/** The first call loads the native binary. */
export function loadRocksDB(): typeof RocksDB {
  const exported = createRequire(import.meta.url)(process.env[ROCKSDB_VARIABLE] ?? 'rocksdb-native');
  return exported as typeof RocksDB;
}
