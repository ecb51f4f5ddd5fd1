import { expect, test } from '@jest/globals';
import { checkedBalances, checkedTransfer } from './bank_answers.ts';
import { MethodCall } from './methods.ts';
import { checkedConnection } from './mistakes.ts';

const ACCOUNTS = ['a', 'b'];

test.each([[{ a: 7, other: 1 }], [new Map([['a', 7n]])], [['7', undefined]], [{ a: '7.00', b: null }]])(
  'balances may come in form %#',
  (answer) => expect(checkedBalances(answer, ACCOUNTS)).toEqual({ a: 7, b: null }),
);

test.each([
  [undefined],
  [[7]],
  [{ rows: [], rowCount: 0 }],
  [[{ balance: 1 }, { balance: 2 }]],
  [{ a: 0.5 }],
  [['', 1]],
])('answer %# is a mistake of the manifest, and no wrong balance', (answer) =>
  expect(() => checkedBalances(answer, ACCOUNTS)).toThrow('`readBalances` returned'),
);

test('a transfer has to say whether it committed', () => {
  expect([true, false, 'aborted'].map(checkedTransfer)).toEqual([true, false, false]);
  for (const answer of [undefined, 0, {}]) expect(() => checkedTransfer(answer)).toThrow('`transfer` returned');
});

test('a connection may have only the methods of a bank, but needs all three', () => {
  const method = async () => true;
  expect(() => checkedConnection({ transfer: method, openAccount: method, readBalances: method })).not.toThrow();
  expect(() => checkedConnection({ transfer: method, openAccount: method })).toThrow('is missing `readBalances`:');
});

test('the probe of a transfer opens its accounts first', async () => {
  const opened: string[] = [];
  const connection = {
    openAccount: async (account: string) => opened.push(account),
    transfer: async (from: string, to: string) => opened.includes(from) && opened.includes(to),
  };
  expect(await MethodCall.probe('transfer', 'key').on(connection)).toBe(true);
});
