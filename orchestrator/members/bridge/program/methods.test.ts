import { expect, test } from '@jest/globals';
import type { Connection } from '../../../../api/connection.ts';
import { BadCall, MethodCall, methodsOf } from './methods.ts';
import { checkedConnection, Mistake } from './mistakes.ts';

const STEPS = [
  { operation: 'append', key: 'k', value: 'v' },
  { operation: 'read', key: 'k' },
];

/** What the bridge answers if the driver's method returns this. */
function answerTo(name: string, given: unknown[], returned: unknown): Promise<unknown> {
  const method = () => returned;
  const [group, way] = name.split('.') as [string, string?];
  return new MethodCall(name, given).on({ [group]: way === undefined ? method : { [way]: method } });
}

test.each<[string, unknown[], unknown, unknown]>([
  ['writes.batch', ['k', 'v'], 'OK', null],
  ['reads.scan', ['k'], undefined, null],
  ['compareAndSet', ['k', 'a', 'b'], false, false],
  ['transaction', [STEPS], ['ignored', [1, 'v']], [null, ['1', 'v']]],
  ['transaction', [STEPS], [undefined, null], [null, []]],
  ['transaction', [STEPS], 'aborted', 'aborted'],
  ['append', ['log', 'm'], { sequence: 4 }, null],
  ['readLog', ['log'], new Set(['a', 'b']), ['a', 'b']],
  ['take', ['queue'], '', ''],
])('%s%j resolves with %j: the answer is %j', async (name, given, resolved, answer) => {
  expect(await answerTo(name, given, Promise.resolve(resolved))).toEqual(answer);
});

test.each<[string, unknown[], unknown, string]>([
  ['writes.batch', ['k', 'v'], undefined, '`writes.batch` returned undefined: expected a promise'],
  ['append', ['log', 'm'], 1, '`append` returned 1: expected a promise'],
  ['reads.scan', ['k'], 1, '`reads.scan` returned 1: expected a string'],
  ['compareAndSet', ['k', 'a', 'b'], { succeeded: false }, 'expected true if it has stored the value, or false'],
  ['transaction', [STEPS], [['v']], 'one answer for each of its 2 steps'],
  ['transaction', [STEPS], [null, 'v'], "a read of `transaction` returned 'v': expected an array"],
  ['readLog', ['log'], 'ab', 'expected an array or a stream of messages'],
  ['readLog', ['log'], [Buffer.from('a')], 'expected a string for each message'],
  ['take', ['queue'], {}, '`take` returned {}: expected a string'],
])('%s%j returns %j: a mistake', async (name, given, returned, message) => {
  const error = await answerTo(name, given, returned).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(Mistake);
  expect((error as Mistake).message).toContain(message);
});

test.each<[string, unknown]>([
  ['close', []],
  ['constructor', []],
  ['write', ['k']],
  ['write', ['k', 1]],
  ['read', 'k'],
  ['transaction', [[{ operation: 'append', key: 'k' }]]],
])('%s with %j is no call', (name, given) => expect(() => new MethodCall(name, given)).toThrow(BadCall));

test('a method that the connection lacks has no answer', async () => {
  const calls = [new MethodCall('take', ['q']), new MethodCall('reads.toString', ['k'])];
  expect(await Promise.all(calls.map((call) => call.on({ reads: {} })))).toEqual([undefined, undefined]);
});

test('the driver gets padded values and plain names, and the load gets the values back without padding', async () => {
  const got: string[] = [];
  const connection: Connection = {
    compareAndSet: async (...given) => got.push(...given) > 0,
    transaction: async ([step]) => {
      got.push(step!.key, step!.operation === 'append' ? step!.value : '');
      return [null, got.slice(-1)];
    },
    readLog: () => got.slice(1, 3),
    take: async () => got[1],
  };
  const call = (name: string, ...given: unknown[]) => new MethodCall(name, given, 100).on(connection);
  await call('compareAndSet', 'k', 'a', 'b');
  expect(await call('transaction', STEPS)).toEqual([null, ['v']]);
  expect([await call('readLog', 'k'), await call('take', 'k')]).toEqual([['a', 'b'], 'a']);
  expect(got.map(({ length }) => length)).toEqual([1, 100, 100, 1, 100]);
});

test('a connection lists its methods and its further ways, also those of a class', () => {
  class Driver {
    readonly writes = { batch: async () => {} };
    async append() {}
    async role() {}
  }
  expect(methodsOf(checkedConnection(new Driver()))).toEqual({
    calls: ['append', 'writes.batch'],
    role: true,
    state: false,
    operations: [],
  });
});
