import { expect, test } from '@jest/globals';
import {
  checkedConnection,
  checkedEntries,
  checkedRole,
  checkedState,
  checkedValue,
  checkedWrite,
  mistakeIn,
  reasonOf,
} from './mistakes.ts';

const method = () => undefined;
const complete = { write: method, readAll: method };

async function entriesOf(answer: unknown) {
  const entries = [];
  for await (const entry of checkedEntries(answer)) entries.push(entry);
  return entries;
}

test.each<[string, () => unknown]>([
  ['`connect` returned undefined: expected an object with `write` and `readAll`', () => checkedConnection(undefined)],
  ['`connect` returns is missing `write` and `readAll`', () => checkedConnection({ set: method })],
  ['is missing `readAll`: see', () => checkedConnection({ write: method, transaction: method })],
  ['has no `transaction`, `append` or `transfer`', () => checkedConnection({ take: method })],
  ['`writes` of the connection is not an object', () => checkedConnection({ ...complete, writes: method })],
  ['`reads.scan` of the connection is not a function', () => checkedConnection({ ...complete, reads: { scan: 1 } })],
  ["`state` returned { appliedIndex: '1', hash: 'a' }", () => checkedState({ appliedIndex: '1', hash: 'a' })],
  ['`role` of the connection is not a function', () => checkedConnection({ ...complete, role: 'leader' })],
  ['`operations.promote` of the connection is', () => checkedConnection({ ...complete, operations: { promote: 1 } })],
  ['`write` returned undefined: expected a promise', () => checkedWrite(undefined)],
  ['`read` returned <Buffer 61>: expected a string', () => checkedValue(Buffer.from('a'))],
  ['`role` returned true: expected a word', () => checkedRole(true)],
])('%s', (message, check) => expect(check).toThrow(message));

test('an empty text is a value, and null is none', () => {
  expect(['', null, undefined].map((each) => checkedValue(each))).toEqual(['', undefined, undefined]);
});

test('entries come as an object, a Map, rows or a stream', async () => {
  const rows = [{ key: 'a', value: '1' }];
  for (const answer of [{ a: '1' }, new Map([['a', '1']]), rows, checkedEntries(rows)])
    expect(await entriesOf(answer)).toEqual(rows);
});

test.each([[undefined], [{ a: 1 }], [[{ k: 'a', v: '1' }]], [['a']]])('%j is no list of entries', (answer) =>
  expect(entriesOf(answer)).rejects.toThrow('`readAll` returned'),
);

test.each([
  [
    Object.assign(new Error("Cannot find package 'pg' imported from /x"), { code: 'ERR_MODULE_NOT_FOUND' }),
    '`write` needs a package that is not installed: run `npm install pg`',
  ],
  [new ReferenceError('clint is not defined'), '`write` threw ReferenceError: clint is not defined'],
  [new TypeError('client.hset is not a function'), '`write` threw TypeError: client.hset is not a function'],
  [new TypeError('fetch failed'), undefined],
  [new Error('READONLY'), undefined],
])('%s is a mistake: %s', (error, message) => expect(mistakeIn(error, 'write')?.message).toBe(message));

test('an error of several addresses is told by its first', () => {
  expect(reasonOf(new Error('fetch failed', { cause: new Error('ECONNRESET') }))).toBe('fetch failed: ECONNRESET');
  expect(reasonOf(new AggregateError([new Error('connect ECONNREFUSED')]))).toBe('connect ECONNREFUSED');
  expect(reasonOf(new AggregateError([new Error('not the leader')], 'refused'))).toBe('refused: not the leader');
});
