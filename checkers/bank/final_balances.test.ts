import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import type { Transfer } from './balances.ts';
import { mayHideLoss, wrongFinalBalances } from './final_balances.ts';

function bankOf(size: number, amountMax: number, random: Prng) {
  const opening = new Map(Array.from({ length: size }, (_, at) => [`${at}`, 100]));
  const transfers = (length: number) =>
    Array.from({ length }, (): Transfer => {
      const from = random.integer(0, size);
      return {
        from: `${from}`,
        to: `${(from + random.integer(1, size)) % size}`,
        amount: 1 + random.integer(0, amountMax),
      };
    });
  const after = (made: readonly Transfer[]) => {
    const balances = new Map(opening);
    for (const { from, to, amount } of made)
      balances.set(from, balances.get(from)! - amount).set(to, balances.get(to)! + amount);
    return balances;
  };
  return { opening, transfers, after };
}

test('balances are wrong exactly if no choice of the unknown transfers leaves them', () => {
  const random = new Prng(1);
  const { opening, transfers, after } = bankOf(3, 3, random);
  const counts = { true: 0, false: 0 };
  for (let round = 0; round < 500; round++) {
    const [committed, unknown] = [transfers(3), transfers(4)];
    const final = after([...committed, ...transfers(1)]);
    const choices = Array.from({ length: 16 }, (_, bits) => unknown.filter((_each, at) => bits & (1 << at)));
    const fits = choices.some((some) => `${[...after([...committed, ...some])]}` === `${[...final]}`);
    expect(wrongFinalBalances(final, { opening, committed, unknown }).length === 0).toBe(fits);
    counts[`${fits}`] += 1;
  }
  expect(Math.min(counts.true, counts.false)).toBeGreaterThan(100);
});

test('one lost transfer is found among 25 unknown ones, and too many unknown ones make no finding', () => {
  const random = new Prng(2);
  const { opening, transfers, after } = bankOf(8, 50, random);
  const committed = transfers(100);
  const wrong = (count: number, made: readonly Transfer[]) => {
    const unknown = transfers(count);
    return wrongFinalBalances(after([...made, ...unknown.filter((_, at) => at % 2)]), { opening, committed, unknown });
  };
  expect(wrong(25, committed.slice(1))).toEqual([expect.stringContaining('no combination of 25 unknown transfers')]);
  expect([25, 150, 20_000].flatMap((count) => wrong(count, committed))).toEqual([]);
});

test.each([
  [8, 0, false],
  [8, 15, false],
  [8, 60, true],
  [8, 500, true],
  [2, 15, true],
  [100, 60, false],
])('among %i accounts, that %i unknown transfers may hide a loss is %s', (size, count, isHidden) => {
  const { opening, transfers, after } = bankOf(size, 50, new Prng(3));
  const [committed, unknown] = [transfers(100), transfers(count)];
  const final = after([...committed, ...unknown.filter((_, at) => at % 2)]);
  expect(mayHideLoss(final, { opening, committed, unknown })).toBe(isHidden);
});
