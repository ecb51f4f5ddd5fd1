import { expect, test } from '@jest/globals';
import { workloadNamed } from './list.ts';
import { choicesOf } from './mix.ts';
import { readerChoices, readerRate } from './reader_plan.ts';

const register = workloadNamed('register')!;

test.each([
  ['register', {}, 3, 5],
  ['list-append', {}, 20, 2.5],
  ['register', {}, 100, 1],
  ['register', { readersPerSecond: 0 }, 3, 0],
  ['register', { history: false }, 3, 0],
  ['queue', {}, 3, 0],
])('a reader of %s with %j on %i nodes reads %d times a second', (name, given, nodes, rate) => {
  expect(readerRate(workloadNamed(name)!, { history: true, ...given }, nodes)).toBe(rate);
});

test('readers use the ways to read that the mix has, and no other', () => {
  const calls = ['write', 'read', 'reads.scan', 'reads.local'];
  const methods = (mix: Record<string, number>) =>
    readerChoices(register, choicesOf(register, mix, calls)).map(({ method }) => method);
  expect([methods({ write: 1, scan: 1 }), methods({ write: 1 })]).toEqual([['reads.scan'], []]);
});
