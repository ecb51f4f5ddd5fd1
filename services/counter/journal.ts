import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { v4 as uuid } from 'uuid';
import { BinaryReader, BinaryWriter, MalformedError } from '../../basics/binary.ts';
import { hash64 } from '../../basics/hash.ts';
import { syncDirectory } from '../kit/durable_files.ts';
import type { Operation } from './core/author.ts';
import type { KeyWords } from './core/key_table.ts';
import type { JournalPlace } from './core/messages.ts';

/** The journal holds something that no crash can explain: operations that were acknowledged may be lost. */
class JournalDamagedError extends Error {
  override name = 'JournalDamagedError';
  readonly code = 'JOURNAL_DAMAGED';

  constructor(path: string, offset: number) {
    super(
      `${path} is damaged at byte ${offset}: operations that were acknowledged may be lost. Keep the file for analysis, and start the node with an empty --data-dir`,
    );
  }
}

/** An operation with its place in the journal. */
export type JournaledOperation = Operation & { readonly journal: JournalPlace };

interface Waiting {
  readonly operation: Operation;
  readonly done: (journaled: JournaledOperation) => void;
  readonly failed: (error: unknown) => void;
}

/** Length and checksum stand before each record. */
const HEADER_BYTES = 8;
/** The content of a record begins with this byte: the length of a UUID. */
const ID_LENGTH = 36;
/** A journal of this size is rewritten without the operations that are counted. */
const LARGE_BYTES = 4 * 1024 * 1024;

/**
 * Operations that were acknowledged before the stream had them, by the journal's id and number. Many share one sync. A record is a list of operations; a
 * crash can leave the last one torn; it was not acknowledged.
 */
export class Journal {
  readonly #path: string;
  #handle: FileHandle;
  #size: number;
  /** A new id for each opening. Operations from before keep theirs. */
  readonly #id = uuid();
  /** Number of the last operation with this id. */
  #last = 0;
  /** Operations that are not counted yet. */
  #open: JournaledOperation[];
  /** Size of the file after it was last rewritten. It is rewritten again when it has doubled. */
  #sizeOpen = 0;
  #waiting: Waiting[] = [];
  #writing: Promise<void> | null = null;
  /** The error after which the content of the file is unknown. It takes no more operations. */
  #failure: unknown;

  private constructor(path: string, handle: FileHandle, size: number, operations: JournaledOperation[]) {
    this.#path = path;
    this.#handle = handle;
    this.#size = size;
    this.#open = [...operations];
  }

  /** @returns the journal, and what it holds. @throws JournalDamagedError */
  static async open(path: string): Promise<{ journal: Journal; operations: JournaledOperation[] }> {
    const handle = await open(path, 'a+', 0o600);
    await syncDirectory(dirname(path));
    try {
      return await Journal.#read(path, handle);
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  static async #read(
    path: string,
    handle: FileHandle,
  ): Promise<{ journal: Journal; operations: JournaledOperation[] }> {
    const bytes = await handle.readFile();
    const operations: JournaledOperation[] = [];
    let at = 0;
    while (at < bytes.length) {
      const record = readRecord(bytes, at);
      if (record === null) {
        // Only the last record can be torn: each is synced before the next one is begun.
        if (!isTorn(bytes, at)) throw new JournalDamagedError(path, at);
        await handle.truncate(at);
        break;
      }
      operations.push(...record.operations);
      at = record.end;
    }
    return { journal: new Journal(path, handle, at, operations), operations };
  }

  /** Resolves with its number once it is on the disk. */
  append(operation: Operation): Promise<JournaledOperation> {
    return new Promise((done, failed) => {
      this.#waiting.push({ operation, done, failed });
      this.#writing ??= this.#write();
    });
  }

  /**
   * Drops operations that are in the stream, and rewrites a large journal without them. When that fails it rejects, and keeps the old
   * file.
   */
  async counted(isCounted: (place: JournalPlace) => boolean): Promise<void> {
    const isOpen = this.#open.findIndex(({ journal }) => !isCounted(journal));
    if (isOpen !== 0) this.#open.splice(0, isOpen < 0 ? this.#open.length : isOpen);
    if (this.#size < Math.max(LARGE_BYTES, 2 * this.#sizeOpen) || this.#writing !== null) return;
    const renewal = this.#beginAnew();
    this.#writing = renewal.catch(() => undefined).then(() => this.#next());
    await renewal;
  }

  async close(): Promise<void> {
    await this.#writing;
    await this.#handle.close();
  }

  async #write(): Promise<void> {
    // All that come in this turn of the event loop.
    await new Promise(setImmediate);
    const batch = this.#waiting;
    this.#waiting = [];
    try {
      if (this.#failure !== undefined) throw this.#failure;
      const bytes = encodeRecord(
        { id: this.#id, number: this.#last + 1 },
        batch.map(({ operation }) => operation),
      );
      await this.#append(bytes);
      this.#size += bytes.length;
      for (const { operation, done } of batch) {
        const journaled = { ...operation, journal: { id: this.#id, number: ++this.#last } };
        this.#open.push(journaled);
        done(journaled);
      }
    } catch (error) {
      for (const { failed } of batch) failed(error);
    }
    this.#next();
  }

  /** All of it, or nothing: what came after a part of a record could not be found again. */
  async #append(bytes: Uint8Array): Promise<void> {
    try {
      await this.#handle.appendFile(bytes);
      await this.#handle.datasync();
    } catch (error) {
      try {
        await this.#handle.truncate(this.#size);
        await this.#handle.datasync();
      } catch {
        this.#failure = error;
      }
      throw error;
    }
  }

  #next(): void {
    this.#writing = this.#waiting.length === 0 ? null : this.#write();
  }

  async #beginAnew(): Promise<void> {
    const ids = new Set(this.#open.map(({ journal }) => journal.id));
    const bytes = Buffer.concat(
      [...ids].map((id) => {
        const own = this.#open.filter(({ journal }) => journal.id === id);
        return encodeRecord(own[0]!.journal, own);
      }),
    );
    const temporary = `${this.#path}.new`;
    await rm(temporary, { force: true });
    const handle = await open(temporary, 'a+', 0o600);
    try {
      await handle.appendFile(bytes);
      await handle.datasync();
      await rename(temporary, this.#path);
    } catch (error) {
      await handle.close();
      this.#sizeOpen = this.#size;
      throw error;
    }
    const old = this.#handle;
    this.#handle = handle;
    [this.#size, this.#sizeOpen] = [bytes.length, bytes.length];
    await old.close();
    try {
      await syncDirectory(dirname(this.#path));
    } catch (error) {
      // After a crash either file may be there.
      this.#failure = error;
      throw error;
    }
  }
}

/** @param first place of the first operation: the others follow it */
function encodeRecord(first: JournalPlace, operations: readonly Operation[]): Buffer {
  const writer = new BinaryWriter();
  writer.text(first.id);
  writer.varint(first.number);
  writer.varint(operations.length);
  for (const { name, amount, key } of operations) {
    writer.text(name);
    writer.flag(amount < 0);
    writer.varint(Math.abs(amount));
    writer.flag(key !== undefined);
    for (const word of key ?? []) writer.u32(word);
  }
  const content = writer.view();
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32BE(content.length);
  header.writeUInt32BE(hash64(content).lo, 4);
  return Buffer.concat([header, content]);
}

function readRecord(bytes: Buffer, at: number): { operations: JournaledOperation[]; end: number } | null {
  if (bytes.length < at + HEADER_BYTES) return null;
  const end = at + HEADER_BYTES + bytes.readUInt32BE(at);
  const content = bytes.subarray(at + HEADER_BYTES, end);
  if (end > bytes.length || bytes.readUInt32BE(at + 4) !== hash64(content).lo) return null;
  try {
    const reader = new BinaryReader(content);
    const id = reader.text();
    let number = reader.varint();
    const operations = Array.from({ length: reader.count(4) }, (): JournaledOperation => {
      const name = reader.text();
      const isNegative = reader.flag();
      const amount = reader.varint();
      const key: KeyWords | null = reader.flag() ? [reader.u32(), reader.u32(), reader.u32(), reader.u32()] : null;
      return {
        name,
        amount: isNegative ? -amount : amount,
        key: key ?? undefined,
        journal: { id, number: number++ },
      };
    });
    return { operations, end };
  } catch (error) {
    if (error instanceof MalformedError) return null;
    throw error;
  }
}

/** Whether nothing follows the record that cannot be read. Its length may be what is damaged, so that alone does not tell. */
function isTorn(bytes: Buffer, at: number): boolean {
  if (bytes.length < at + HEADER_BYTES) return true;
  if (at + HEADER_BYTES + bytes.readUInt32BE(at) < bytes.length) return false;
  for (let later = at + HEADER_BYTES; later < bytes.length; later++)
    if (bytes[later + HEADER_BYTES] === ID_LENGTH && readRecord(bytes, later) !== null) return false;
  return true;
}
