import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import type { Connection } from '../../../../api/system.ts';
import { type CallError, Pool } from './pool.ts';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const never = () => new Promise<never>(() => undefined);
const outcomeOf = (call: Promise<unknown>) => call.catch(({ outcome, message }: CallError) => `${outcome}: ${message}`);

/** A pool whose connections are numbered from 1. The node refuses those for which `refuses` is true. */
function poolOf(size: number, refuses = (_number: number) => false) {
  const seen = {
    opened: 0,
    crowded: 0,
    closed: [] as number[],
    dead: new Set<number>(),
    damaged: new Set<number>(),
    hasSockets: true,
    stalledMs: 0,
  };
  const open = async () => {
    const number = ++seen.opened;
    if (refuses(number)) throw new Error('refused');
    const connection = { number } as unknown as Connection;
    return {
      connection,
      isAlive: () => !seen.dead.has(number),
      isDamaged: () => seen.damaged.has(number),
      isSeenOpen: () => seen.hasSockets,
      close: () => void seen.closed.push(number),
    };
  };
  const budget = { waitMs: 0, costMs: 0 };
  const pool = new Pool({
    open,
    size,
    budget,
    stalledMs: () => seen.stalledMs,
    refusesStale: true,
    onCrowded: () => void seen.crowded++,
  });
  const numberOf = (connection: Connection) => (connection as unknown as { number: number }).number;
  const call = (work: (connection: Connection) => unknown = numberOf, timeoutMs = 1000) =>
    outcomeOf(pool.call('write', timeoutMs, work));
  return { call, seen, budget, pool };
}

test('calls that follow each other share one connection', async () => {
  const { call, seen } = poolOf(4);
  expect([await call(), await call(), seen.opened]).toEqual([1, 1, 1]);
});

test('a blocked call holds up no other, ends with an unknown outcome, and loses its connection', async () => {
  const { call, seen } = poolOf(4);
  const blocked = call(never);
  expect(await call()).toBe(2);
  await jest.advanceTimersByTimeAsync(1000);
  expect(await blocked).toBe('late: `write` has not finished after 1 s');
  await jest.advanceTimersByTimeAsync(1000);
  expect(seen.closed).toEqual([1]);
});

test.each([
  [500, 1],
  [2000, 2],
])('when a call with 10 ms ends after %i ms, the next ones use connection %i', async (takesMs, next) => {
  const { call } = poolOf(1);
  const answer = Promise.withResolvers<void>();
  const hasty = call(() => answer.promise, 10);
  await jest.advanceTimersByTimeAsync(takesMs);
  answer.resolve();
  expect([await hasty, await call(), await call()]).toEqual([expect.stringMatching(/^late/), next, next]);
});

const throws = () => {
  throw new Error('read only\nsecond line');
};

test('a connection is replaced after three rejections in a row, but only two a second', async () => {
  const { call, seen } = poolOf(4);
  for (const work of [throws, throws, undefined, throws, throws]) await call(work);
  expect(seen.closed).toEqual([]);
  for (let count = 0; count < 50; count += 1) await call(throws);
  expect(seen.closed).toEqual([1]);
  await jest.advanceTimersByTimeAsync(500);
  await call(throws);
  expect(seen.closed).toEqual([1, 2]);
});

test('a call that throws has an unknown outcome; a connection that shows no socket is then replaced', async () => {
  const { call, seen } = poolOf(4);
  seen.hasSockets = false;
  expect(await call(throws)).toBe('rejected: `write` failed: read only');
  expect([await call(), seen.closed]).toEqual([2, [1]]);
});

test('no call is sent on a connection that died while it was idle', async () => {
  const { call, seen } = poolOf(4);
  await call();
  seen.dead.add(1);
  expect([await call(), seen.closed]).toEqual([2, [1]]);
});

test('without a connection all calls are certainly not sent, and the next one tries again', async () => {
  let isDown = true;
  const { call } = poolOf(4, () => isDown);
  const work = jest.fn();
  const outcomes = await Promise.all(Array.from({ length: 10 }, () => call(work)));
  expect(new Set(outcomes)).toEqual(new Set(['unsent: no connection: refused']));
  isDown = false;
  expect(await call(() => 'served')).toBe('served');
  expect(work).not.toHaveBeenCalled();
});

test('a call that waited in vain for a connection is never sent, and a blocked node is no crowding', async () => {
  const { call, seen } = poolOf(1);
  void call(never, 2000);
  const work = jest.fn();
  const waiting = call(work);
  await jest.advanceTimersByTimeAsync(3000);
  expect(await waiting).toBe('unsent: no connection within 1 s');
  expect([work.mock.calls.length, seen.opened, seen.crowded]).toEqual([0, 1, 0]);
});

test.each([
  ['the pool is full', 1, () => false],
  ['the node takes no more connections', 4, (number: number) => number > 1],
])('when %s, a call waits for a busy connection, and that is noted', async (_, size, refuses) => {
  const { call, seen } = poolOf(size, refuses);
  const answer = Promise.withResolvers<void>();
  void call(() => answer.promise);
  await jest.advanceTimersByTimeAsync(1);
  const waiting = call();
  await jest.advanceTimersByTimeAsync(1);
  answer.resolve();
  expect([await waiting, seen.crowded]).toEqual([1, 1]);
});

test('under overload no call is sent with too little time left, so the node is still seen to answer', async () => {
  const { call, seen } = poolOf(1);
  const slow = () => new Promise((resolve) => setTimeout(resolve, 200, 'served'));
  const calls: Promise<unknown>[] = [];
  for (let count = 0; count < 100; count += 1) {
    calls.push(call(slow));
    await jest.advanceTimersByTimeAsync(50);
  }
  await jest.advanceTimersByTimeAsync(1000);
  expect(new Set(await Promise.all(calls))).toEqual(
    new Set(['served', "unsent: no connection: none became free within half of the call's timeout"]),
  );
  expect(seen.crowded).toBeGreaterThanOrEqual(25);
});

test('a node that blocks every call gets few more connections than the size, until a call succeeds', async () => {
  const { call, seen } = poolOf(8);
  for (let ms = 0; ms < 10_000; ms += 100) {
    void call(never);
    await jest.advanceTimersByTimeAsync(100);
  }
  expect(seen.opened).toBeLessThanOrEqual(8 + 5);
  await jest.advanceTimersByTimeAsync(3000);
  const last = Number(await call());
  void call(never);
  expect(await call()).toBe(last + 1);
});

test('while the budget is spent, only the first connection is opened', async () => {
  const { call, seen, budget } = poolOf(4);
  budget.waitMs = 100;
  void call(never);
  const second = call();
  await jest.advanceTimersByTimeAsync(99);
  expect(seen.opened).toBe(1);
  budget.waitMs = 0;
  await jest.advanceTimersByTimeAsync(1);
  expect(await second).toBe(2);
});

test('while the budget is spent, a connection that is rejected again and again is kept', async () => {
  const { call, seen, budget } = poolOf(4);
  budget.waitMs = 100;
  for (let count = 0; count < 5; count++) await call(() => Promise.reject(new Error('READONLY')));
  expect([seen.opened, seen.closed]).toEqual([1, []]);
});

const readOnly = () => Promise.reject(new Error('READONLY'));

test('connections that were opened ahead serve calls that meet', async () => {
  const { call, seen, pool } = poolOf(4);
  await pool.prepare(2);
  await pool.prepare(2);
  expect(seen.opened).toBe(2);
  void call(never);
  expect([await call(), seen.opened]).toEqual([1, 2]);
});

test('a burst that passes sooner than a connection could be opened gets no new one, and a call that hangs does', async () => {
  const { call, seen, budget } = poolOf(4);
  budget.costMs = 100;
  await Promise.all([call(), call(), call()]);
  await jest.advanceTimersByTimeAsync(100);
  expect(seen.opened).toBe(1);
  void call(never);
  const second = call();
  await jest.advanceTimersByTimeAsync(100);
  expect(await second).toBe(2);
});

test('the dearer a connection is, the less often rejections replace it', async () => {
  const opened = async (costMs: number) => {
    const { call, seen, budget } = poolOf(4);
    budget.costMs = costMs;
    for (let step = 0; step < 50; step++) await call(readOnly).then(() => jest.advanceTimersByTimeAsync(100));
    return seen.opened;
  };
  expect([await opened(1), await opened(100)]).toEqual([11, 3]);
});

test('a connection that has lost a socket serves until a new one is open', async () => {
  let isDown = false;
  const { call, seen } = poolOf(4, () => isDown);
  await call();
  isDown = true;
  seen.damaged.add(1);
  for (let count = 0; count < 5; count++) await call(readOnly);
  expect([await call(), seen.opened, seen.closed]).toEqual([1, 2, []]);
  isDown = false;
  await jest.advanceTimersByTimeAsync(500);
  await call(readOnly);
  await jest.advanceTimersByTimeAsync(0);
  expect([await call(), seen.closed]).toEqual([3, [1]]);
});

test('a stall of the bridge costs a slow call its answer, but not its connection', async () => {
  const { call, seen } = poolOf(4);
  void call(() => new Promise((resolve) => setTimeout(resolve, 2500)));
  await jest.advanceTimersByTimeAsync(0);
  seen.stalledMs = 1500;
  await jest.advanceTimersByTimeAsync(5000);
  expect([await call(), seen.closed]).toEqual([1, []]);
});
