import { expect, test } from '@jest/globals';
import { Queue } from './queue.ts';

test('gives back what came first, however many wait', () => {
  const queue = new Queue<number>();
  const taken: number[] = [];
  for (let i = 0; i < 10_000; i++) {
    queue.push(i);
    if (i % 3 === 0) taken.push(queue.shift()!);
  }
  expect(queue.first).toBe(taken.length);
  while (!queue.isEmpty) taken.push(queue.shift()!);
  expect(taken).toEqual(Array.from({ length: 10_000 }, (_, i) => i));
  expect([queue.first, queue.shift()]).toEqual([undefined, undefined]);
  queue.push(1);
  queue.clear();
  expect(queue.isEmpty).toBe(true);
});
