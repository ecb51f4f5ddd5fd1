import { expect, test } from '@jest/globals';
import { until } from '../../../kit/until.ts';
import type { Input } from '../core/types.ts';
import { InputScheduler } from './input_scheduler.ts';

const query = (poll: number, from = 0): Input => ({
  ...{ type: 'message', from },
  message: { type: 'query', poll, vertices: [] },
});

test('inputs keep their order, and sockets and timers are served between slices', async () => {
  const steps: string[] = [];
  let nowMs = 0;
  const step = (place: number, input: Input) => {
    steps.push(`${place}${input.type === 'message' && input.message.type === 'query' ? input.message.poll : ''}`);
    nowMs += 2;
  };
  const scheduler = new InputScheduler(2, step, 1000, () => nowMs);
  let served = 0;
  const serve = () => {
    served += 1;
    if (steps.length < 20) setImmediate(serve);
  };
  setImmediate(serve);
  for (let poll = 0; poll < 10; poll++) scheduler.deliver(query(poll));
  await until(() => steps.length === 20);
  expect(steps).toEqual(Array.from({ length: 10 }, (_, poll) => [`0${poll}`, `1${poll}`]).flat());
  // 40 ms of work.
  expect(served).toBeGreaterThanOrEqual(5);
});

test('time does not pass faster than the work is done', async () => {
  let ticks = 0;
  const scheduler = new InputScheduler(3, (_, { type }) => {
    if (type === 'tick') ticks += 1;
  });
  for (let i = 0; i < 100; i++) scheduler.tick();
  await until(() => ticks === 3);
  scheduler.tick();
  await until(() => ticks === 6);
  scheduler.close();
  scheduler.tick();
  await new Promise((resolve) => setImmediate(resolve));
  expect(ticks).toBe(6);
});

test('one who asks much does not keep the others waiting', async () => {
  const asked: number[] = [];
  const scheduler = new InputScheduler(1, (_, input) => {
    if (input.type === 'message') asked.push(input.from);
  });
  let left = 0;
  for (const from of [7, 7, 7, 7, 8, 9]) {
    left += 1;
    scheduler.deliver(query(0, from), [0], () => {
      left -= 1;
    });
  }
  await until(() => left === 0);
  expect(asked).toEqual([7, 8, 9, 7, 7, 7]);
});

test('when sockets take long the nodes have as much time as they', async () => {
  let nowMs = 0;
  let steps = 0;
  const step = () => {
    steps += 1;
    nowMs += 1;
  };
  const scheduler = new InputScheduler(1, step, 1000, () => nowMs);
  const inOneGo: number[] = [];
  const serve = () => {
    inOneGo.push(steps);
    steps = 0;
    nowMs += 20;
    if (inOneGo.length < 5) setImmediate(serve);
  };
  for (let poll = 0; poll < 200; poll++) scheduler.deliver(query(poll));
  setImmediate(serve);
  await until(() => inOneGo.length === 5);
  scheduler.close();
  expect(inOneGo).toEqual([5, 20, 20, 20, 20]);
});

test('new connections come first, for a limited time', async () => {
  let [nowMs, steppedMs] = [0, -1];
  const scheduler = new InputScheduler(
    1,
    () => {
      steppedMs = nowMs;
    },
    1000,
    () => nowMs,
  );
  const connect = () => {
    nowMs += 1;
    scheduler.connected();
    if (steppedMs < 0) setImmediate(connect);
  };
  setImmediate(connect);
  scheduler.tick();
  await until(() => steppedMs >= 0);
  expect(steppedMs).toBe(30);
});
