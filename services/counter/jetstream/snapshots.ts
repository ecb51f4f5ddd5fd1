import { messageOf } from '../../../basics/message_of.ts';
import { within } from '../../../basics/within.ts';
import type { Logger } from '../../kit/logger.ts';
import type { Replica } from '../core/replica.ts';
import { decodeSnapshot } from '../core/snapshot.ts';
import type { DeltaStream, Extent } from './delta_stream.ts';
import { describeSnapshot, type ListedSnapshot, listSnapshots } from './snapshot_list.ts';

/** The newest snapshot, and the one before it in case that the newest cannot be read. */
const KEPT = 2;
/** Time to fetch a snapshot: this long, and more for a large one. */
const FETCH_MS_MIN = 5000;
const BYTES_A_MS_MIN = 1000;
/** The client's own default. It leaves no room for headers when the server takes less. */
const CHUNK_BYTES = 128 * 1024;

export type SnapshotEvent = 'stored' | 'restored' | 'refused';

export interface SnapshotsParts {
  readonly logger: Logger;
  readonly onEvent: (event: SnapshotEvent) => void;
}

/** A state, and when its last message was stored, in milliseconds since the epoch. */
export interface SharedSnapshot {
  readonly replica: Replica;
  readonly storedMs: number;
}

/** The snapshots that all nodes share, in a bucket next to the stream. */
export class Snapshots {
  readonly #stream: DeltaStream;
  readonly #parts: SnapshotsParts;

  constructor(stream: DeltaStream, parts: SnapshotsParts) {
    this.#stream = stream;
    this.#parts = parts;
  }

  /** The newest snapshot of this stream that can be read; null when there is none. */
  async newest(): Promise<SharedSnapshot | null> {
    const { store } = this.#stream;
    const extent = await this.#stream.extent();
    if (extent === null) return null;
    for (const listed of await listSnapshots(store)) {
      const { sequence, storedMs, name, size } = listed;
      if ((await this.#isOurs(listed, extent)) !== 'yes') continue;
      try {
        // The client never returns when an object is deleted while it is read.
        const limitMs = FETCH_MS_MIN + size / BYTES_A_MS_MIN;
        const bytes = await within(limitMs, name, () => store.getBlob(name));
        if (bytes === null) continue;
        const replica = decodeSnapshot(bytes);
        this.#parts.onEvent('restored');
        return { replica, storedMs };
      } catch (error) {
        this.#parts.onEvent('refused');
        this.#parts.logger.error({ sequence, err: error }, `the snapshot cannot be used: ${messageOf(error)}`);
      }
    }
    return null;
  }

  /** Stores a snapshot, and deletes what is no longer needed: older snapshots, and the messages that the oldest remaining one holds. */
  async store(bytes: Uint8Array, place: Pick<ListedSnapshot, 'sequence' | 'storedMs' | 'stream'>): Promise<void> {
    const { store } = this.#stream;
    const options = { max_chunk_size: Math.min(CHUNK_BYTES, this.#stream.bytesMax) };
    await store.putBlob({ ...describeSnapshot(place), options }, bytes);
    this.#parts.onEvent('stored');
    const extent = await this.#stream.extent();
    if (extent === null) return;
    const ours: ListedSnapshot[] = [];
    for (const listed of await listSnapshots(store)) {
      const found = await this.#isOurs(listed, extent);
      if (found === 'yes') ours.push(listed);
      if (found === 'no') await store.delete(listed.name);
    }
    for (const { name } of ours.slice(KEPT)) await store.delete(name);
    await this.#stream.purgeDeletedSnapshots();
    const oldest = ours[KEPT - 1];
    if (oldest !== undefined) await this.#stream.forget(oldest.sequence + 1);
  }

  /** `no` when it belongs to another stream, or to messages that the stream has lost; see `DeltaStream.has`. */
  async #isOurs({ stream, sequence, storedMs }: ListedSnapshot, extent: Extent): Promise<'yes' | 'no' | 'later'> {
    return stream === extent.identity ? this.#stream.has(extent, sequence, storedMs) : 'no';
  }
}
