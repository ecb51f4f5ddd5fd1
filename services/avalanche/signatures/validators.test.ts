import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { deriveValidators, openValidators } from './validators.ts';

const folder = temporaryFolder();

async function start(process: number) {
  const dataDirectory = join(folder, `data-${process}`);
  const sharedDirectory = join(folder, `shared-${process}`);
  const options = { process, processes: 3, hostNodes: 2, dataDirectory, sharedDirectory, withinMs: 0 };
  await deriveValidators(options, 'secret');
  const { publicKeys, own } = await openValidators(options);
  const hex = (key: Uint8Array) => Buffer.from(key).toString('hex');
  return { all: publicKeys.map(hex), own: own.map(({ publicKey }) => hex(publicKey)) };
}

test('processes that share a secret and no directory know the same validators, also after a restart', async () => {
  const first = await start(0);
  const last = await start(2);
  const again = await start(2);
  expect(new Set(first.all).size).toBe(6);
  expect(last).toEqual({ all: first.all, own: first.all.slice(4) });
  expect(again).toEqual(last);
});
