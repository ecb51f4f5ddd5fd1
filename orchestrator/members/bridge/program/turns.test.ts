import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { OpeningTurns } from './turns.ts';

beforeEach(() => void jest.useFakeTimers({ now: 0 }));
afterEach(() => void jest.useRealTimers());

const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Three nodes. An attempt blocks the event loop for `workMs`, and then ends as `end` does. */
function nodesOf(workMs: number, end: () => Promise<unknown>) {
  let processorMs = 0;
  const begun: number[] = [];
  const now = () => Date.now() + processorMs;
  const turns = new OpeningTurns({ now, processorMs: () => processorMs, wait });
  const nodes = [turns.ofNode(), turns.ofNode(), turns.ofNode()];
  const attempt = () => {
    begun.push(now());
    processorMs += workMs;
    return end();
  };
  return async () => {
    for (const inTurn of nodes) inTurn(attempt).catch(() => undefined);
    await jest.advanceTimersByTimeAsync(5000);
    return begun.splice(0).map((at, _, [first]) => at - first!);
  };
}

test('calls are served between the attempts of different nodes', async () => {
  expect(await nodesOf(100, async () => undefined)()).toEqual([0, 110, 220]);
});

test('an attempt that waits for its node holds up the others only briefly', async () => {
  expect(await nodesOf(0, () => new Promise(() => undefined))()).toEqual([0, 50, 100]);
});

test('attempts that follow a failure take half of the time', async () => {
  const openAll = nodesOf(100, () => Promise.reject(new Error('no leader')));
  await openAll();
  expect(await openAll()).toEqual([0, 200, 400]);
});
