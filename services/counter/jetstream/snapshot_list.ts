import type { ObjectStore } from '@nats-io/obj';

const PREFIX = 'at-';

/** The metadata of a snapshot, as the bucket lists it. */
export interface ListedSnapshot {
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  /** Sequence of the last message that the snapshot covers. */
  readonly sequence: number;
  /** When that message was stored, in milliseconds since the epoch. */
  readonly storedMs: number;
  /** Identity of the stream; see `Extent`. */
  readonly stream: string;
}

/** How a snapshot is stored, so that `listSnapshots` finds it. */
export function describeSnapshot({
  sequence,
  storedMs,
  stream,
}: Pick<ListedSnapshot, 'sequence' | 'storedMs' | 'stream'>) {
  return { name: `${PREFIX}${sequence}`, metadata: { stream_created: stream, stored_ms: String(storedMs) } };
}

/** The newest one first. */
export async function listSnapshots(store: ObjectStore): Promise<ListedSnapshot[]> {
  const found = (await store.list()).filter(({ deleted }) => !deleted);
  return found
    .map(({ name, size, metadata }) => ({
      name,
      size,
      sequence: Number(name.replace(PREFIX, '')),
      storedMs: Number(metadata?.stored_ms),
      stream: String(metadata?.stream_created),
    }))
    .sort((a, b) => b.sequence - a.sequence);
}
