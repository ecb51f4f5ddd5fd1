import { expect, test } from '@jest/globals';
import type { Settings } from '../settings.ts';
import { done, edn, judged } from '../testing/judged.ts';

const read = (balances: string) => done('read', 'nil', balances);
const MOVE = done('transfer', '{:from 0, :to 1, :amount 3}');
const OPENING = read('{0 10, 1 0}');
const TEN = { totalAmount: 10 };

test.each<[string, string[][], Settings, boolean | string]>([
  ['the total is given', [MOVE, read('{0 7, 1 3}')], TEN, true],
  ['a read before any transfer shows the total', [OPENING, MOVE, read('{0 7, 1 3}')], {}, true],
  ['no read shows the total', [MOVE, read('{0 7, 1 3}')], {}, 'pass --total-amount 10'],
  [
    'the first read overlaps with a transfer',
    [['1 invoke read'], MOVE, ['1 ok read {0 7, 1 0}']],
    {},
    'pass --total-amount 7',
  ],
  ['the flag overrules the first read', [OPENING], { totalAmount: 11 }, 'wrong-total'],
  ['a later read differs', [OPENING, MOVE, read('{0 7, 1 0}')], {}, 'wrong-total'],
  ['reads differ, whatever the total is', [MOVE, read('{0 7, 1 3}'), read('{0 7, 1 0}')], {}, 'wrong-total'],
  ['a read has no account', [MOVE, read('nil')], TEN, 'wrong-total'],
  ['a balance is nil', [MOVE, read('{0 10, 1 nil}')], {}, 'nil-balance'],
  ['a balance is negative', [MOVE, read('{0 -3, 1 13}')], TEN, 'pass --negative-balances'],
  ['it may be', [MOVE, read('{0 -3, 1 13}')], { ...TEN, negativeBalances: 'allowed' }, true],
  ['it may not be', [MOVE, read('{0 -3, 1 13}')], { ...TEN, negativeBalances: 'forbidden' }, 'negative-value'],
  ['an empty account is left out', [read('{0 10}'), MOVE, read('{0 7, 1 3}')], {}, true],
  ['a strange account comes and goes', [OPENING, MOVE, read('{0 7, 1 3, 9 0}')], {}, 'with --accounts'],
  ['it is no account', [MOVE, read('{0 7, 1 3, 9 0}')], { ...TEN, accounts: ['0', '1'] }, 'unexpected-key'],
  ['reads are vectors', [read('[10 0]'), MOVE, read('[7 4]')], {}, 'wrong-total'],
  ['no read is answered', [MOVE, done('read', 'nil', 'nil', 'fail')], TEN, 'no read was answered'],
  ['a read is no map', [MOVE, read('7')], TEN, 'needs a whole number for each account'],
])('%s', async (_, calls, settings, expected) => {
  const { valid, reason, findings } = await judged(edn(...calls), { model: 'bank', ...settings });
  if (expected === true) expect(valid).toBe(true);
  else expect(valid === false ? findings.map(({ type }) => type).join() : reason).toContain(expected);
});

test('a transfer shows the model, and a finding names the read', async () => {
  expect(await judged(edn(OPENING, MOVE, read('{0 7, 1 0}')))).toMatchObject({
    model: 'bank',
    claim: 'total 10',
    findings: [{ details: ['process 0 (lines 5–6) read a total of 7, not 10: {0 7, 1 0}'], lines: [5, 6] }],
  });
});
