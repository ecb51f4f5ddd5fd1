import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { createLogger } from '../../kit/logger.ts';
import { type Entry, seal } from '../core/operation.ts';
import { hashText } from '../core/testing/operations.ts';
import { OperationStore, StoreRefusedError } from './operation_store.ts';
import { StoredReplica } from './stored_replica.ts';

let directory: string;
let stored: StoredReplica;
let write: jest.SpiedFunction<OperationStore['write']>;
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'graph-replica-'));
  const logger = createLogger({ level: 'fatal', bindings: {} });
  const onFailure = (error: Error) => {
    throw error;
  };
  stored = await StoredReplica.open({ directory, hashText, logger, onEffect: () => {}, onFailure });
  write = jest.spyOn(OperationStore.prototype, 'write');
});
afterEach(async () => {
  await stored.close();
  write.mockRestore();
  rmSync(directory, { recursive: true, force: true });
});

function entry(id: string): Entry {
  return seal({ element: 'node', id, life: '', time: 1, written: 0, by: 'n', action: 'remove' }, hashText);
}

/** The ids that each transaction was to add. */
function transactions(): string[][] {
  return write.mock.calls.map(([{ add = [] }]) => add.map(({ text }) => JSON.parse(text).id));
}

test('a few operations of others share the sync of a change of a client, and many do not hold it up', async () => {
  stored.take([entry('other')]);
  await stored.commit([entry('own')]);
  expect([transactions(), stored.unsaved]).toEqual([[['other', 'own']], 0]);
  stored.take(Array.from({ length: 100 }, (_, number) => entry(`other ${number}`)));
  await stored.commit([entry('later')]);
  expect(transactions()[1]).toEqual(['later']);
});

test('when the disk refuses both, the change of the client is not made, and those of others are stored later', async () => {
  write.mockRejectedValueOnce(new StoreRefusedError('full'));
  const own = entry('own');
  stored.take([entry('other')]);
  await expect(stored.commit([own])).rejects.toThrow(StoreRefusedError);
  await until(() => transactions().length === 2, { everyMs: 5, what: 'another transaction' });
  expect(transactions()).toEqual([['other', 'own'], ['other']]);
  expect(stored.replica.operations.get(own.hash)).toBeUndefined();
});
