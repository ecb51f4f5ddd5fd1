import type { Message, Persist } from '../core/raft/types.ts';
import type { LogWrite } from '../storage/wal_record.ts';

/** One thing that the disk makes durable: a record of the log, or a chunk of the leader's snapshot. */
export type DiskWrite =
  | { readonly type: 'log'; readonly writes: readonly LogWrite[] }
  | { readonly type: 'chunk'; readonly chunk: NonNullable<Persist['snapshotWrite']> };

export interface GroupCommitEvents {
  /** Everything up to `number` is durable; `messages` may be sent now. */
  persisted(number: number, messages: readonly Message[]): void;
  /** One fdatasync covered this many records. */
  synced(records: number): void;
}

/** Bytes of entries in one group commit; the rest waits for the next. */
export const GROUP_BYTES_MAX = 8 * 1024 * 1024;

/**
 * Turns what Raft wants persisted into writes, in order. While one fdatasync runs, the records that come in are gathered, and the next one
 * covers them all. It does no I/O, so a real disk and a simulated one get the same writes.
 */
export class GroupCommit {
  readonly #events: GroupCommitEvents;
  readonly #bytesMax: number;
  readonly #queue: Persist[] = [];
  readonly #writes = this.#inOrder();

  constructor(events: GroupCommitEvents, bytesMax = GROUP_BYTES_MAX) {
    this.#events = events;
    this.#bytesMax = bytesMax;
  }

  get waiting(): number {
    return this.#queue.length;
  }

  push(records: readonly Persist[]): void {
    this.#queue.push(...records);
  }

  /** The next write, or null when there is none. Call it only when the one before is durable: it releases what waited for that. */
  next(): DiskWrite | null {
    return this.#writes.next().value;
  }

  *#inOrder(): Generator<DiskWrite | null, never> {
    while (true) {
      if (this.#queue.length === 0) yield null;
      else if (this.#queue[0]!.snapshotWrite === null) yield* this.#commitGroup(this.#takeGroup());
      else yield* this.#storeChunk(this.#queue.shift()!);
    }
  }

  /** The records at the head of the queue that can share one fdatasync. */
  #takeGroup(): Persist[] {
    let count = 0;
    let bytes = 0;
    while (count < this.#queue.length && this.#queue[count]!.snapshotWrite === null && bytes < this.#bytesMax) {
      for (const entry of this.#queue[count]!.entries) bytes += entry.data.length;
      count += 1;
    }
    return this.#queue.splice(0, count);
  }

  *#commitGroup(group: readonly Persist[]): Generator<DiskWrite> {
    const writes = group.filter(({ hardState, entries }) => hardState !== null || entries.length > 0);
    if (writes.length > 0) {
      yield { type: 'log', writes };
      this.#events.synced(writes.length);
    }
    this.#events.persisted(
      group.at(-1)!.number,
      group.flatMap((record) => record.thenSend),
    );
  }

  /** The last chunk puts the snapshot in place: first the hard state, then the file, then the log is emptied. */
  *#storeChunk({ number, hardState, entries, snapshotWrite, thenSend }: Persist): Generator<DiskWrite> {
    const chunk = snapshotWrite!;
    if (hardState !== null) yield { type: 'log', writes: [{ hardState, entries: [] }] };
    yield { type: 'chunk', chunk };
    if (chunk.done) {
      const reset = { index: chunk.snapshot.index, term: chunk.snapshot.term };
      yield { type: 'log', writes: [{ hardState: null, entries, reset }] };
    }
    this.#events.persisted(number, thenSend);
  }
}
