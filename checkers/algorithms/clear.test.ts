import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { historyOf } from '../history/history.ts';
import { durability } from '../kinds/durability.ts';
import type { Operation } from '../types/findings.ts';
import { checkDurability } from './durability.ts';
import { checkLinearizabilityAtOnce } from './linearizability.ts';
import { checkSet } from './set.ts';
import { isLinearizable } from './testing/brute_force.ts';
import { operation } from './testing/operation.ts';
import { mutate, simulate } from './testing/simulated_register.ts';

const SHARES = { reads: 0.4, deletes: 0.2, creates: 0.4, swaps: 0.15, repeated: 0 };

/** The same history by a client that is not told whether a delete has found its entry. */
const blind = (operations: readonly Operation[]) =>
  operations.map(
    (each): Operation =>
      each.operation === 'delete'
        ? { ...each, operation: 'clear', outcome: each.end === null ? 'unknown' : 'ok' }
        : each,
  );

test('registers that are cleared are judged as by the definition', () => {
  const answers = new Set<boolean>();
  for (let seed = 0; seed < 400; seed++) {
    const prng = new Prng(seed);
    const size = { processes: 3, operations: 12, keys: 1, unknown: 0.15, durationMax: 3, pauseMax: 2 };
    const operations = mutate(prng, blind(simulate(prng, { ...SHARES, ...size })));
    const expected = isLinearizable(operations);
    expect([seed, checkLinearizabilityAtOnce(historyOf(operations)).linearizable]).toEqual([seed, expected]);
    answers.add(expected);
  }
  expect(answers.size).toBe(2);
});

test('16 clients that clear one key are decided', () => {
  const size = { processes: 16, operations: 3000, keys: 1, unknown: 0.05, durationMax: 20, pauseMax: 2 };
  const history = historyOf(blind(simulate(new Prng(1), { ...SHARES, ...size })));
  expect(checkLinearizabilityAtOnce(history).linearizable).toBe(true);
});

const STORED = new Map([['k', 'a']]);
const NONE = new Map<string, string>();

test.each<[string, Map<string, string>, number]>([
  ['create a 1-2, clear 3-4', NONE, 0],
  ['create a 1-2, clear 3-4', STORED, 1],
  ['create a 1-2, clear 3-?', NONE, 0],
  ['create a 1-2, clear 3-?', STORED, 0],
  ['create a 1-2, clear 3-?, clear 5-6', STORED, 1],
  ['create a 1-?, clear 3-4', STORED, 0],
  ['clear 1-2, create a 3-4', STORED, 0],
  ['clear 1-2, create a 3-4', NONE, 1],
])('after %s, in a set and in a register: %p has lost %i', (lines, entries, lostWrites) => {
  const history = historyOf(lines.split(', ').map(operation));
  expect(checkSet(history, [{ node: 0, entries }])).toMatchObject({ lostWrites });
  expect(checkDurability(history, entries)).toMatchObject({ lostWrites });
});

test('a set says that a deleted entry has come back, also if its client deleted it within a millisecond', () => {
  const result = checkSet(historyOf(['create a 1-2', 'clear 2-3'].map(operation)), [{ node: 1, entries: STORED }]);
  expect(durability.finding(result)?.text).toBe('1 of 2 acknowledged writes is lost (1 deleted entry has come back)');
  expect(result.lost[0]!.reason).toBe('node 0 acknowledged the delete of k, but node 1 holds it after the load');
});
