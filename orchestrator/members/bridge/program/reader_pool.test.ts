import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import type { Connection } from '../../../../api/system.ts';
import type { CallError } from './pool.ts';
import { ReaderPool } from './reader_pool.ts';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const never = () => new Promise<never>(() => undefined);
const numberOf = (connection: Connection) => (connection as unknown as { number: number }).number;

/** A pool whose connections are numbered from 1, at a node that takes no new one while it is cut off. */
async function prepared(isCutOff = false) {
  const node = { isCutOff, opened: 0, closed: [] as number[], dead: new Set<number>() };
  const pool = new ReaderPool(async () => {
    if (node.isCutOff) throw new Error('no leader');
    const number = ++node.opened;
    const isAlive = () => !node.dead.has(number);
    const connection = { number } as unknown as Connection;
    return {
      connection,
      isAlive,
      isSeenOpen: isAlive,
      isDamaged: () => false,
      close: () => void node.closed.push(number),
    };
  });
  await pool.prepare();
  node.isCutOff = true;
  const read = async (work: (connection: Connection) => unknown = numberOf) => {
    const result = pool.call('read', 2000, work).catch(({ outcome, message }: CallError) => `${outcome}: ${message}`);
    await jest.advanceTimersByTimeAsync(2000);
    return result;
  };
  return { node, read };
}

test('the connections take turns', async () => {
  const { read } = await prepared();
  expect([await read(), await read(), await read()]).toEqual([2, 1, 2]);
});

test('rejections and a closed socket cost no connection while the node takes no new one', async () => {
  const { node, read } = await prepared();
  node.dead.add(1).add(2);
  for (let count = 0; count < 8; count++) await read(() => Promise.reject(new Error('try again')));
  expect([await read(), node.closed]).toEqual([2, []]);
});

test('a read that hangs leaves the other connection, and gives its own back when it ends', async () => {
  const { read } = await prepared();
  const first = Promise.withResolvers<void>();
  expect(await read(() => first.promise)).toBe('late: `read` has not finished after 2 s');
  expect(await read()).toBe(1);
  await read(never);
  expect(await read()).toBe('unsent: no connection: all are blocked by earlier reads');
  first.resolve();
  expect(await read()).toBe(2);
});

test('a connection that hangs is closed once another is open', async () => {
  const { node, read } = await prepared();
  await read(never);
  node.isCutOff = false;
  await read();
  await read();
  expect([node.opened, node.closed]).toEqual([3, [2]]);
});

test('a node that took no connection before the load is read as soon as it does', async () => {
  const { node, read } = await prepared(true);
  expect(await read()).toBe('unsent: no connection: no leader');
  node.isCutOff = false;
  expect(await read()).toBe(1);
});
