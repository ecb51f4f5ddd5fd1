import { expect, test } from '@jest/globals';
import { register } from './kinds/register.ts';
import { set } from './kinds/set.ts';
import { choicesOf, choose, isOffered, kindNamed, kindsOffered, ownMix } from './mix.ts';

const ENTRIES = ['write', 'read', 'readAll'];

test('a workload is offered if the connection has the methods of its own mix', () => {
  expect([ENTRIES, ['write', 'readAll']].map((calls) => isOffered(register, calls))).toEqual([true, false]);
  expect([ENTRIES, ['readAll']].map((calls) => isOffered(set, calls))).toEqual([true, false]);
});

test('further ways go by their own names, unless a name has two meanings', () => {
  const calls = [...ENTRIES, 'writes.batch', 'writes.bulk', 'reads.bulk', 'writes.read'];
  const offered = kindsOffered(register, calls);
  expect(offered).toEqual(['read', 'write', 'reads.bulk', 'batch', 'writes.bulk', 'writes.read']);
  expect(new Set(offered.map((name) => kindNamed(register, name, calls)!.method)).size).toBe(offered.length);
  expect(kindNamed(register, 'bulk', calls)).toBeUndefined();
  expect(kindsOffered(set, calls)).toEqual(['write', 'batch', 'bulk', 'read']);
});

test.each([
  [undefined, { read: 1, write: 1, compare_and_set: 0 }],
  [0.75, { read: 1.5, write: 0.5, compare_and_set: 0 }],
  [0, { read: 0, write: 2, compare_and_set: 0 }],
])('register compares only if a mix asks for it, also with the read share %s', (share, mix) => {
  expect(ownMix(register, share)).toEqual({ ...mix, delete: 0 });
});

test('kinds are chosen by their weights', () => {
  const choices = choicesOf(register, { read: 1, write: 0, batch: 3 }, ['writes.batch']);
  const methods = [0, 0.24, 0.25, 0.99].map((draw) => choose(choices, draw).method);
  expect(methods).toEqual(['read', 'read', 'writes.batch', 'writes.batch']);
});
