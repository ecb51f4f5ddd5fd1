import { expect, test } from '@jest/globals';
import type { Claims } from '../../api/claims.ts';
import type { HistoryInput } from '../checker.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { historyOf } from '../history/history.ts';
import { transaction as t } from '../transactions/testing/notation.ts';
import type { Operation } from '../types/findings.ts';
import { transactions as checker } from './transactions.ts';

const FINAL = t('x=', { process: FINAL_READER, start: 9000, end: 9001 });

function inputOf(operations: Operation[], claims: Claims = { isolation: 'serializable' }): HistoryInput {
  const { signal } = new AbortController();
  return { model: 'list-append', history: historyOf(operations), finalStates: [], claims, signal };
}

/** Thirty transactions of 10 ms each, so many milliseconds apart. */
function load(apartMs: number, stepsOf = (index: number) => `x= x+${index}`): Operation[] {
  return Array.from({ length: 30 }, (_, index) =>
    t(stepsOf(index), { start: index * apartMs, end: index * apartMs + 10 }),
  );
}

test('finding nothing counts only if transactions met on a list, and the lists were read at the end', () => {
  const problemOf = (operations: Operation[]) => checker.whyVacuous!(inputOf(operations))?.problem;
  expect(problemOf([...load(2), FINAL])).toBeUndefined();
  expect(problemOf(load(2))).toMatch(/^the lists were not read after the load/);
  // The last millisecond of each may be one of rounding.
  expect(problemOf([...load(9), FINAL])).toMatch(
    /^0 transactions overlapped with another on the same list, and a pass needs 20/,
  );
  expect(problemOf([...load(2, (index) => `x= k${index}+1`), FINAL])).toMatch(/^0 transactions overlapped/);
  expect(problemOf([...load(2, (index) => `x+${index}`), FINAL])).toBe('the load reads nothing');
});

test('clients that only read beside the load make up for no contention', () => {
  const input = { ...inputOf([...load(2), FINAL]), isReader: (process: number) => process >= 0 };
  expect(checker.whyVacuous!(input)?.problem).toMatch(/^0 transactions overlapped/);
});

test('an anomaly that the level allows is mentioned, and one that it forbids is a finding', async () => {
  const skew = [t('x= y+1'), t('y= x+1'), t('x+2', { outcome: 'refused' })];
  const allowed = await checker.check(inputOf(skew, { isolation: 'snapshot-isolation' }));
  expect(checker.summary(allowed)).toMatchObject({
    result: 'pass',
    line: '3 transactions (2 committed, 1 aborted, 0 unknown): no anomaly that snapshot-isolation forbids; allowed at this level: 1 case of G2-item',
  });
  expect([checker.finding(allowed), checker.examples!(allowed).items]).toEqual([null, []]);
  const forbidden = await checker.check(inputOf(skew));
  expect(checker.finding(forbidden)).toMatchObject({ text: 'serializable is violated by 1 case of G2-item', count: 1 });
  expect(checker.tally(forbidden).found).toBe(1);
});

test('without a claimed level nothing is judged', () => {
  expect(() => checker.check(inputOf(load(2), {}))).toThrow('add `claims.isolation`');
});
