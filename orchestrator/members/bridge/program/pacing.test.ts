import { expect, test } from '@jest/globals';
import { OpeningBudget, paced } from './pacing.ts';

/** Each attempt works for `workMs`, and fails while `isDown`. */
function setUp(workMs: number) {
  const state = { now: 0, worked: 0, isDown: false, begun: [] as number[] };
  const clock = { now: () => state.now, workMs: () => state.worked, wait: async (ms: number) => (state.now += ms) };
  const open = paced(async () => {
    state.begun.push(state.now);
    await Promise.resolve();
    state.now += workMs;
    state.worked += workMs;
    if (state.isDown) throw new Error('refused');
  }, clock);
  return { state, open };
}

test('connections are opened one at a time, in at most half of the time', async () => {
  const { state, open } = setUp(20);
  await Promise.all([open(), open(), open()]);
  expect(state.begun).toEqual([0, 40, 80]);
});

test.each([
  [1, 100],
  [50, 200],
  [300, 500],
])('after a failure that took %i ms of work, the node is not dialled for %i ms', async (workMs, pauseMs) => {
  const { state, open } = setUp(workMs);
  state.isDown = true;
  await expect(open()).rejects.toThrow('refused');
  state.isDown = false;
  state.now = pauseMs - 1;
  await expect(open()).rejects.toThrow('refused');
  state.now = pauseMs;
  await open();
  expect(state.begun).toEqual([0, pauseMs]);
});

test('after a connection, further ones wait as long as it took to open, but not after a failure', async () => {
  let now = 0;
  const budget = new OpeningBudget({ now: () => now, workMs: () => now });
  await budget.spend(async () => (now += 700));
  expect(budget.waitMs).toBe(700);
  const hang = async () => {
    now += 3000;
    throw new Error('no answer');
  };
  await expect(budget.spend(hang)).rejects.toThrow('no answer');
  expect(budget.waitMs).toBe(0);
});

test('a connection that is being opened already holds up further ones', async () => {
  let now = 0;
  const budget = new OpeningBudget({ now: () => now, workMs: () => now });
  await budget.spend(async () => (now += 100));
  now = 1000;
  void budget.spend(() => new Promise(() => undefined));
  expect(budget.waitMs).toBe(200);
});
