import { expect, test } from '@jest/globals';
import { finalRead, LEFT, OPENED, read, rounds, transfer } from '../bank/testing/histories.ts';
import { check } from '../check.ts';
import { historyOf } from '../history/history.ts';
import { judged } from '../jepsen/testing/judged.ts';
import { toJepsen } from '../jepsen/writing/export.ts';
import type { Operation } from '../types/findings.ts';
import { bank } from './bank.ts';

const sound = [...OPENED, ...rounds()];
const UNKNOWN = { outcome: 'unknown' } as const;
const WHOLE = 'every total is right, so whole transfers are lost, repeated, or applied despite being refused';

/** Each history with its finding, or null if it is valid. */
const HISTORIES: readonly (readonly [string, Operation[], string | null])[] = [
  ['a sound bank', [...sound, finalRead(LEFT)], null],
  [
    'half of a transfer is seen',
    [...sound, read([35, 130, 130], 5000), read([40, 132, 130], 5010), finalRead(LEFT)],
    '2 of 33 reads show a wrong total (off by -5 to +2)',
  ],
  [
    'an account is overdrawn',
    [...sound, transfer('a', 'b', 45, 5000), finalRead([-5, 175, 130])],
    '1 of 31 reads shows a negative balance',
  ],
  [
    'an update is lost',
    [...sound, finalRead([41, 130, 130])],
    '1 of 31 reads shows a wrong total (off by +1); 1 final balance does not match the transfers',
  ],
  [
    'a whole transfer is lost',
    [...sound, transfer('b', 'c', 9, 5000), finalRead(LEFT)],
    `2 final balances do not match the transfers; ${WHOLE}`,
  ],
  [
    'a refused transfer has committed',
    [...sound, transfer('b', 'c', 9, 5000, { outcome: 'refused' }), finalRead([40, 121, 139])],
    `2 final balances do not match the transfers; ${WHOLE}`,
  ],
  [
    'a part of an unknown transfer is there',
    [...sound, transfer('b', 'c', 9, 5000, UNKNOWN), finalRead([40, 126, 134])],
    `1 final balance does not match the transfers; ${WHOLE}`,
  ],
  ['an unknown transfer is missing', [...sound, transfer('b', 'c', 9, 5000, UNKNOWN), finalRead(LEFT)], null],
  ['an unknown transfer is there', [...sound, transfer('b', 'c', 9, 5000, UNKNOWN), finalRead([40, 121, 139])], null],
  [
    'an unknown transfer is made twice',
    [...sound, transfer('b', 'c', 9, 5000, UNKNOWN), finalRead([40, 112, 148])],
    `2 final balances do not match the transfers; ${WHOLE}`,
  ],
  [
    'a replica has not heard of an account yet',
    [...sound, read([100, null, null], 5000, { node: 1 }), finalRead(LEFT)],
    null,
  ],
  [
    'a driver that routes reads at such a replica',
    [...sound, read(LEFT, 4000, { node: -1 }), read([100, null, null], 5000, { node: -1 }), finalRead(LEFT)],
    null,
  ],
  [
    'a node forgets its accounts',
    [...sound, read([null, null, null], 5000), finalRead(LEFT)],
    '1 of 32 reads shows an account without a balance',
  ],
  [
    'the node that is read in the end has no account',
    [...sound, { ...finalRead([null, null, null]), node: 1 }],
    '1 of 31 reads shows an account without a balance',
  ],
  [
    'the second of two banks loses a transfer',
    [
      ...sound,
      ...sound.map((each) => ({ ...each, key: 'l' })),
      finalRead(LEFT),
      { ...finalRead([41, 129, 130]), key: 'l' },
    ],
    `2 final balances do not match the transfers; ${WHOLE}`,
  ],
];

test.each(HISTORIES)('%s', async (_, operations, text) => {
  const { valid, findings } = await check(operations, { model: 'bank' });
  expect([valid, findings[0]?.text ?? null]).toEqual([text === null, text]);
});

test.each(HISTORIES)('the export has the same answer: %s', async (_, operations, text) => {
  for (const format of ['edn', 'json'] as const) {
    const exported = toJepsen(historyOf(operations), { model: 'bank', claims: {}, format, name: 'run' });
    const { lines } = exported as { lines: Iterable<string> };
    expect((await judged(`${[...lines].join('\n')}\n`)).valid).toBe(text === null);
  }
});

const frozen = sound.map((each) => (each.operation === 'read' ? read([100, 100, 100], each.start) : each));
const refused = sound.map(
  (each): Operation => (each.operation === 'transfer' ? { ...each, outcome: 'refused' } : each),
);

test.each([
  ['0 transfers committed', [...refused.filter(({ operation }) => operation !== 'read'), finalRead([100, 100, 100])]],
  ['1 read showed the accounts', [...sound.filter(({ operation }) => operation !== 'read'), finalRead(LEFT)]],
  ['0 reads overlapped with a committed transfer', [...OPENED, ...rounds([1, 5]), finalRead(LEFT)]],
  ['0 transfers overlapped with another', [...OPENED, ...rounds([4, 2]), finalRead(LEFT)]],
  ['1 state of the accounts was read', [...frozen, finalRead(LEFT)]],
  ['the balances were not read after the load', sound],
  [
    '3 transfers have an unknown outcome, so a lost one may not show',
    [...sound, ...[1, 2, 4].map((amount) => transfer('b', 'a', amount, 5000, UNKNOWN)), finalRead(LEFT)],
  ],
  ['no create of it was acknowledged', rounds()],
])('there is no pass if %s', async (reason, operations) => {
  expect(await check(operations, { model: 'bank' })).toMatchObject({
    valid: 'unknown',
    reason: expect.stringContaining(reason),
  });
});

test('a wrong read is marked, dated and described, and a weak claim is mentioned', async () => {
  const marks: string[] = [];
  const result = await bank.check({
    model: 'bank',
    claims: { isolation: 'read-committed' },
    history: historyOf([...sound, read([35, 130, 130], 5000)]),
    finalStates: [],
    mark: (_what, _operation, reason) => marks.push(reason()),
  });
  expect(marks).toEqual(['process 5000 read a total of 295 instead of 300 at node 0: a 35, b 130, c 130']);
  expect(bank.finding(result)).toMatchObject({
    text: expect.stringContaining('the claim is only read-committed'),
    dated: { occurrences: { from: 5000 } },
  });
});

test('a value that is no balance is refused', async () => {
  await expect(check([...OPENED, { ...read(LEFT, 9), value: '7' }], { model: 'bank' })).rejects.toThrow(
    'value 7 of a read: the model bank requires JSON such as {"a":100}',
  );
});
