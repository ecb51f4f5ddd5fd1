/** Stores the operations of a node in SQLite. A thread of its own writes them, so that the node does not wait for the disk. */

import { once } from 'node:events';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { MODULE_ENDING } from '../../../basics/installation.ts';
import type { Memory } from '../core/memory.ts';
import { type Entry, type HashText, unseal } from '../core/operation.ts';
import { openDatabase } from './database.ts';
import type { RefusalReason, StoreAnswer, StoreChange } from './store_thread.ts';

const THREAD = new URL(`./store_thread${MODULE_ENDING}`, import.meta.url);
const FILE = 'operations.db';

export interface Stored {
  readonly store: OperationStore;
  readonly entries: readonly Entry[];
  /** Null when the store is new. */
  readonly memory: Memory | null;
}

/** The store is damaged, and not by a crash. */
class StoreDamagedError extends Error {
  override name = 'StoreDamagedError';
  readonly code = 'STORE_DAMAGED';

  constructor(path: string, problem: string) {
    super(
      `${path} is damaged (${problem}): changes that only this node had may be lost. Keep the file for analysis, and start the node with an empty ` +
        '--data-dir: it copies everything from the other nodes',
    );
  }
}

/** The store is intact, but a later version has written to it. */
class StoreForeignError extends Error {
  override name = 'StoreForeignError';
  readonly code = 'STORE_FOREIGN';

  constructor(path: string) {
    super(`${path} was written by a newer version: use that version. Nothing is damaged`);
  }
}

const REFUSALS: Readonly<Record<RefusalReason, string>> = {
  full: 'the disk is full',
  locked: 'another program has locked the database',
  memory: 'there is not enough memory',
};

/** Nothing of the change was stored, and another attempt may succeed. */
export class StoreRefusedError extends Error {
  override name = 'StoreRefusedError';
  readonly reason: RefusalReason;

  constructor(reason: RefusalReason) {
    super(REFUSALS[reason]);
    this.reason = reason;
  }
}

interface Waiting {
  readonly change: StoreChange;
  readonly done: () => void;
  readonly failed: (error: Error) => void;
}

export class OperationStore {
  readonly #thread: Worker;
  #waiting: Waiting[] = [];
  #writing: readonly Waiting[] = [];
  #failure: Error | null = null;

  private constructor(thread: Worker) {
    this.#thread = thread;
    thread.on('message', (answer: StoreAnswer) => this.#answered(answer));
    thread.on('error', (error) => this.#fail(error as Error));
  }

  /** @param directory one that is there @throws StoreDamagedError, StoreForeignError */
  static async open(directory: string, hashText: HashText): Promise<Stored> {
    const path = join(directory, FILE);
    const { entries, memory } = read(path, hashText);
    const thread = new Worker(THREAD, { workerData: path });
    await once(thread, 'online');
    return { store: new OperationStore(thread), entries, memory };
  }

  /**
   * Resolves once it is on the disk, all of it. Changes that come while another one is written share the next sync. Rejects with StoreRefusedError
   * when nothing of it was stored. After any other error it is unknown what was stored, and the store takes nothing more.
   */
  write(change: StoreChange): Promise<void> {
    return new Promise((done, failed) => {
      this.#waiting.push({ change, done, failed });
      if (this.#writing.length === 0) this.#next();
    });
  }

  /** After everything that was to be written. */
  async close(): Promise<void> {
    if (this.#failure === null) await this.write({}).catch(() => undefined);
    const ended = once(this.#thread, 'exit');
    this.#thread.postMessage(null);
    await ended;
  }

  #next(): void {
    if (this.#failure !== null) this.#fail(this.#failure);
    if (this.#waiting.length === 0) return;
    this.#writing = this.#waiting;
    this.#waiting = [];
    this.#thread.postMessage(this.#writing.map(({ change }) => bare(change)));
  }

  #answered(answer: StoreAnswer): void {
    if (answer.result === 'failed') {
      this.#fail(new Error(answer.problem));
      return;
    }
    const written = this.#writing;
    this.#writing = [];
    for (const { done, failed } of written)
      if (answer.result === 'refused') failed(new StoreRefusedError(answer.reason));
      else done();
    this.#next();
  }

  #fail(error: Error): void {
    this.#failure = error;
    const all = [...this.#writing, ...this.#waiting];
    [this.#writing, this.#waiting] = [[], []];
    for (const { failed } of all) failed(error);
  }
}

/** Without the parsed operations of its entries, which would be copied to the thread, too. */
function bare({ add, remove, memory }: StoreChange): StoreChange {
  return { add: add?.map(({ hash, text }) => ({ hash, text })), remove, memory };
}

/** Each operation is known by the hash of its text, so that a wrong bit shows. */
function read(path: string, hashText: HashText): Pick<Stored, 'entries' | 'memory'> {
  // A release before 0.4.0 may have added an operation twice.
  const entries = new Map<string, Entry>();
  let problem: string | undefined;
  try {
    using database = openDatabase(path);
    for (const { hash, text } of database.prepare('SELECT hash, text FROM operations').iterate()) {
      const entry = unseal(String(text), hashText);
      if (hashText(String(text)) !== hash) problem ??= `operation ${hash} does not match its hash`;
      else if (entry === null) throw new StoreForeignError(path);
      else entries.set(entry.hash, entry);
    }
    const rows = database.prepare('SELECT name, value FROM memory').all();
    const memory = Object.fromEntries(rows.map(({ name, value }) => [name, Number(value)]));
    if (problem === undefined)
      return { entries: [...entries.values()], memory: rows.length === 0 ? null : (memory as Memory) };
  } catch (error) {
    // Other errors, such as a directory without write permission, explain themselves.
    if (!/malformed|not a database/.test((error as Error).message)) throw error;
    problem = (error as Error).message;
  }
  throw new StoreDamagedError(path, problem);
}
