import { type Height, VERTEX_HEIGHTS_MAX } from '../core/types.ts';
import type { Database, KeyRange } from './database.ts';
import { ArchiveDamagedError } from './errors.ts';
import { heightIn, heights, memoryKey, readNumber, type TableName, writeNumber } from './keys.ts';
import { readSnapshot } from './snapshot.ts';
import type { Writer } from './writer.ts';

/** Vertices and reports that are deleted with one commit. */
const ROWS_MAX = 1000;
/** Data are deleted in steps of this share of what is kept: reads have to skip each deleted range until files are compacted. */
const STEP = 1 / 64;

export interface RetentionOptions {
  /** How many are kept. */
  readonly checkpoints: number;
  readonly onDamaged: (error: ArchiveDamagedError) => void;
}

/** Deletes what is older than a number of checkpoints, but nothing that a start from the last snapshot needs. */
export class Retention {
  readonly #database: Database;
  readonly #writer: Writer;
  readonly #options: RetentionOptions;
  #kept: Height;
  #height: Height;
  #snapshotHeight: Height;
  #running: Promise<void> | null = null;
  #isClosing = false;

  private constructor(
    database: Database,
    writer: Writer,
    options: RetentionOptions,
    from: readonly [Height, Height, Height],
  ) {
    this.#database = database;
    this.#writer = writer;
    this.#options = options;
    [this.#kept, this.#height, this.#snapshotHeight] = from;
  }

  static async open(database: Database, writer: Writer, options: RetentionOptions): Promise<Retention> {
    const [kept] = await database.get([memoryKey('kept')]);
    const snapshot = await readSnapshot(database);
    let height = 0;
    for await (const { key } of database.rows(heights('certificates'), { reverse: true, limit: 1 }))
      height = heightIn(key);
    return new Retention(database, writer, options, [readNumber(kept), height, snapshot?.height ?? 0]);
  }

  /** From this height on everything is kept. */
  get kept(): Height {
    return this.#kept;
  }

  get checkpoints(): number {
    return this.#options.checkpoints;
  }

  get snapshotHeight(): Height {
    return this.#snapshotHeight;
  }

  /** A certificate or a snapshot of this height is durable. */
  reached(type: 'certificate' | 'snapshot', height: Height): void {
    if (type === 'certificate') this.#height = Math.max(this.#height, height);
    else this.#snapshotHeight = height;
    this.#deleteOld();
  }

  /** The rest is deleted after the next start. */
  async close(): Promise<void> {
    this.#isClosing = true;
    await this.#running;
  }

  #deleteOld(): void {
    const { checkpoints } = this.#options;
    const until = Math.min(this.#height - checkpoints, this.#snapshotHeight - VERTEX_HEIGHTS_MAX);
    const step = Math.max(1, checkpoints * STEP);
    if (this.#isClosing || this.#running !== null || until - this.#kept < step) return;
    this.#running = this.#delete(until).then(
      () => {
        this.#running = null;
        this.#deleteOld();
      },
      // After an error the archive takes nothing more: the next write fails with the reason.
      () => {},
    );
  }

  async #delete(until: Height): Promise<void> {
    const rangeOf = (table: TableName) => heights(table, 0, until);
    const records = (['certificates', 'evidence', 'decisions'] as const).map(rangeOf);
    const contents = (['reports', 'vertices'] as const).map(rangeOf);
    // First, so that readers do not expect what is being deleted, also after a crash.
    this.#kept = until;
    await this.#writer.apply([
      { type: 'put', key: memoryKey('kept'), value: writeNumber(until) },
      ...records.map((range) => ({ type: 'deleteRange' as const, range })),
    ]);
    for (const range of contents) await this.#deleteContents(range);
    for (const range of [...records, ...contents]) if (!this.#isClosing) await this.#database.compact(range);
  }

  async #deleteContents({ gte, lt }: KeyRange): Promise<void> {
    for (let from = gte; !this.#isClosing;) {
      const keys = await this.#keysOf({ gte: from, lt });
      // The rows of the index stay, and lead to nothing.
      if (keys === null) return this.#writer.apply([{ type: 'deleteRange', range: { gte: from, lt } }]);
      if (keys.length === 0) return;
      const next = Buffer.concat([keys.at(-1)!, Buffer.of(0)]);
      await this.#writer.remove(keys, { gte: from, lt: next });
      from = next;
    }
  }

  /** @returns null when a record is damaged */
  async #keysOf(range: KeyRange): Promise<Uint8Array[] | null> {
    try {
      return await this.#database.keys(range, ROWS_MAX);
    } catch (error) {
      if (!(error instanceof ArchiveDamagedError)) throw error;
      this.#options.onDamaged(error);
      return null;
    }
  }
}
