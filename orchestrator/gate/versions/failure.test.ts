import { expect, test } from '@jest/globals';
import { notReady } from '../../members/readiness.ts';
import { GamedayError } from '../../model/error.ts';
import { failureOfStart } from './failure.ts';

const messageFor = (error: Error, isRestart: boolean) =>
  failureOfStart(error, { side: 'head', logs: 'logs', hasCheckout: true, isRestart }).message;

test('a side that only takes too long gets no advice about git', async () => {
  const ofContainers = new GamedayError('CLUSTER_START', 'not all containers are ready after 120 s: check the ports');
  for (const error of [await notReady([], 30_000), ofContainers]) {
    expect(messageFor(error, true)).toMatch(/^the head ran before, but is too slow to restart: .*readyWithinSeconds/s);
    expect(messageFor(error, false)).toMatch(/^the head is not ready in time: .*readyWithinSeconds/s);
    expect(messageFor(error, true) + messageFor(error, false)).not.toMatch(/git|does not start/);
  }
});

test('only a side that has never run may lack a file that git ignores', () => {
  const error = new GamedayError('CLUSTER_START', 'node 0 exited with code 1 before it was ready');
  expect(messageFor(error, false)).toMatch(/^the head does not start: .*git ignores/s);
  expect(messageFor(error, true)).toMatch(/^the head ran before, but failed to restart: .*lock file/s);
});
