import { afterEach, expect, jest, test } from '@jest/globals';
import type { SnapshotMeta } from '../core/raft/types.ts';
import { encodeCommand } from '../core/store/command.ts';
import { KvStore } from '../core/store/store.ts';
import { TURN_MS_MAX } from './applier.ts';
import { Checkpoints } from './checkpoints.ts';
import { ReplicatedStore } from './replicated_store.ts';

const META = { index: 10_000, term: 1 } as SnapshotMeta;

function filled(): KvStore {
  const store = new KvStore();
  for (let index = 1; index <= 10_000; index++) {
    const id = `0190abcd-0000-7000-8000-${String(index).padStart(12, '0')}`;
    const request = { requestId: `r${index}`, timestampMs: 1, sourceNode: 0 };
    store.apply(index, encodeCommand({ ...request, type: 'create', id, key: 'k', value: `v${index}` }));
  }
  return store;
}

afterEach(() => {
  jest.restoreAllMocks();
});

test('a snapshot is restored in turns: the event loop runs in between, and the old state stays until it is whole', async () => {
  const original = filled();
  const blocks = [...original.snapshot(4096)];
  // Each block takes a millisecond on this clock, whatever the speed of the machine.
  let nowMs = 0;
  jest.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const turnsAtMs: number[] = [];
  const noteTurn = () => {
    turnsAtMs.push(nowMs);
    nextTurn = setImmediate(noteTurn);
  };
  let nextTurn = setImmediate(noteTurn);
  const seen = new Set<number>();
  const checkpoints = new Checkpoints({ compared: () => {}, diverged: () => {} });
  const store = new ReplicatedStore(
    0,
    {
      async *blocks() {
        for (const block of blocks) {
          seen.add(store.current.size);
          nowMs += 1;
          yield block;
        }
      },
    },
    checkpoints,
    { applied: () => {} },
  );
  await store.restore(META).finally(() => clearImmediate(nextTurn));
  expect([store.current.size, store.current.hash()]).toEqual([10_000, original.hash()]);
  expect([...seen]).toEqual([0]);
  expect(turnsAtMs.slice(0, 3)).toEqual([TURN_MS_MAX, 2 * TURN_MS_MAX, 3 * TURN_MS_MAX]);
  expect(turnsAtMs).toHaveLength(Math.floor(blocks.length / TURN_MS_MAX));
});

test('a snapshot that ends too early leaves the state as it was', async () => {
  const blocks = [...filled().snapshot(4096)].slice(0, -1);
  const checkpoints = new Checkpoints({ compared: () => {}, diverged: () => {} });
  const store = new ReplicatedStore(
    0,
    {
      async *blocks() {
        yield* blocks;
      },
    },
    checkpoints,
    { applied: () => {} },
  );
  await expect(store.restore(META)).rejects.toThrow('ends too early');
  expect(store.current.size).toBe(0);
});
