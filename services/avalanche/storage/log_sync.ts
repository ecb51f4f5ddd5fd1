import { fstatSync } from 'node:fs';
import { type FileHandle, open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { unlessMissing } from '../../../basics/or_undefined.ts';
import { syncDirectory } from '../../kit/durable_files.ts';

/** Returns when all that was written to the file survives a power cut. */
export type Datasync = (file: FileHandle, path: string) => Promise<void>;

/**
 * Makes RocksDB's write-ahead log durable. A write resolves when the operating system has it; to have the log synced as well is an option of
 * RocksDB that rocksdb-native does not pass on. But the log is a file like any other, and fdatasync(2) syncs it, whichever thread wrote to it.
 */
export class LogSync {
  readonly #directory: string;
  readonly #datasync: Datasync;
  #file: FileHandle | null = null;
  #path = '';
  /** File number of the newest log that is open here. */
  #number = 0;
  /** Size of that log after the last write. */
  #bytes = 0;

  constructor(directory: string, datasync: Datasync = (file) => file.datasync()) {
    this.#directory = directory;
    this.#datasync = datasync;
  }

  /**
   * Resolves when all that was written is durable. To be called after each write, and to be awaited before the next.
   * @param bytesMin the write has at least so many
   */
  async sync(bytesMin = 0): Promise<void> {
    if (this.#file === null) return this.#syncLater();
    const before = this.#bytes;
    // The kernel has the size of an open file in memory, so this is quicker than asking RocksDB on another thread.
    this.#bytes = fstatSync(this.#file.fd).size;
    await this.#datasync(this.#file, this.#path);
    // A write is in one log as a whole. If this one has not grown by it, the memory was full, and it is in a later one.
    if (this.#bytes - before < bytesMin) await this.#syncLater();
  }

  async close(): Promise<void> {
    await this.#file?.close();
    this.#file = null;
  }

  async #syncLater(): Promise<void> {
    const later = (await logsIn(this.#directory)).filter(({ number }) => number > this.#number);
    for (const { path, number } of later) {
      const file = await openIfThere(path);
      // It was removed: all of it is in sorted files, which RocksDB has synced before.
      if (file === null) continue;
      await this.#file?.close();
      [this.#file, this.#path, this.#number] = [file, path, number];
      this.#bytes = fstatSync(file.fd).size;
      await this.#datasync(file, path);
    }
    await syncDirectory(this.#directory);
  }
}

/** RocksDB's write-ahead logs, oldest first. */
export async function logsIn(directory: string): Promise<{ readonly path: string; readonly number: number }[]> {
  return (await readdir(directory))
    .filter((name) => /^\d+\.log$/.test(name))
    .map((name) => ({ path: join(directory, name), number: Number.parseInt(name, 10) }))
    .sort((a, b) => a.number - b.number);
}

async function openIfThere(path: string): Promise<FileHandle | null> {
  return unlessMissing(open(path, 'r+'));
}
