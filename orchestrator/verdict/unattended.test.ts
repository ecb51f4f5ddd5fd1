import { expect, test } from '@jest/globals';
import { failed } from './evidence/inputs.ts';
import { excused, excusedCriterion } from './excuses.ts';
import { inputOf } from './testing/evidence.ts';

const killed = (from: number) => inputOf({ record: { pauses: [{ from, killedAt: 50, to: 90 }] } });

test.each([
  ['ErrorBudgetSpent', 60, 40, 'inconclusive'],
  ['ErrorBudgetSpent', 45, 40, 'fail'],
  ['ErrorBudgetSpent', 60, 50, 'fail'],
  ['StaleRead', 60, 40, 'fail'],
])('%s fires at %i, the pause begins at %i, and the kill is at 50: %s', (alert, from, pausedAt, result) => {
  expect(
    excusedCriterion({ alert, expr: '', result: 'fail', firing: [{ from }] } as never, killed(pausedAt)).result,
  ).toBe(result);
});

test('only thresholds on failed and dropped operations are excused', () => {
  const metrics = ['operations{outcome:failed}', 'stale_reads'].filter(
    (metric) => excused(failed('crossed', { metric }), killed(40)).excuse,
  );
  expect(metrics).toEqual(['operations{outcome:failed}']);
});
