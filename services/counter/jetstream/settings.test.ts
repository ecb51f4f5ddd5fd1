import { expect, test } from '@jest/globals';
import type { StreamConfig } from '@nats-io/jetstream';
import { requireLossless } from './settings.ts';

/** As a server describes a stream that a node has created. */
const SAFE = {
  name: 'counters',
  subjects: ['counters.*'],
  retention: 'limits',
  storage: 'file',
  discard: 'old',
  max_age: 0,
  max_msgs: -1,
  max_bytes: -1,
  max_msgs_per_subject: -1,
  sealed: false,
} as unknown as StreamConfig;

test.each([
  [{ max_age: 60_000_000_000 }, 'set max_age to 0'],
  [{ max_msgs: 1000 }, 'set discard to new'],
  [{ max_bytes: 1000 }, 'set discard to new'],
  [{ max_msgs_per_subject: 5 }, 'set max_msgs_per_subject to -1'],
  [{ storage: 'memory' }, 'set storage to file'],
  [{ retention: 'interest' }, 'set retention to limits'],
  [{ retention: 'workqueue' }, 'set retention to limits'],
  [{ no_ack: true }, 'set no_ack to false'],
  [{ persist_mode: 'async' }, 'set persist_mode to default'],
  [{ sources: [{ name: 'other' }] }, 'remove sources'],
])('%j is refused', (changed, advice) => {
  expect(() => requireLossless({ ...SAFE, ...changed } as StreamConfig)).toThrow(
    `the stream "counters" can lose counts: ${advice} with`,
  );
});

test('a stream may be limited when it refuses new messages once it is full', () => {
  requireLossless(SAFE);
  requireLossless({ ...SAFE, max_msgs: 1000, max_bytes: 1000, discard: 'new' } as StreamConfig);
});
