import { expect, test } from '@jest/globals';
import { unattendedCriterion, unattendedThreshold } from './unattended.ts';

const killed = (from: number) => ({ pauses: [{ from, killedAt: 50, to: 90 }] }) as never;

test.each([
  ['ErrorBudgetSpent', 60, 40, 'inconclusive'],
  ['ErrorBudgetSpent', 45, 40, 'fail'],
  ['ErrorBudgetSpent', 60, 50, 'fail'],
  ['StaleRead', 60, 40, 'fail'],
])('%s fires at %i, the pause begins at %i, and the kill is at 50: %s', (alert, from, pausedAt, result) => {
  expect(unattendedCriterion(killed(pausedAt), { alert, result: 'fail', firing: [{ from }] } as never).result).toBe(
    result,
  );
});

test('only thresholds on failed and dropped operations are excused', () => {
  const excused = ['operations{outcome:failed}', 'stale_reads'].filter(
    (metric) => unattendedThreshold(killed(40), { metric } as never).because,
  );
  expect(excused).toEqual(['operations{outcome:failed}']);
});
