/** What a judgement may leave open, and what it must not. */
import { expect, test } from '@jest/globals';
import { judgeCriterion } from './evaluate.ts';
import { during, QUIET, RULE, RUN } from './testing/judgement.ts';

const SILENT = { alert: 'A', expect: 'silent' } as const;

test('a rule that could not be asked may have fired; one that nobody can judge could not', () => {
  const judged = (because: string, mayHaveFired: boolean) =>
    judgeCriterion(SILENT, RULE, { because, mayHaveFired }, RUN).couldFire;
  expect(judged('the query took longer than 30 s', true)).toBeUndefined();
  expect(judged('it reads no metric by name', false)).toBe(false);
});

test('an alert that fires though some of its series are missing is not left open; one without any is', () => {
  const life = { pending: [], firing: [during(5, 9)] };
  const seen = { ...QUIET, life, evidence: [], unmatched: ['maintenance_mode'] };
  const judged = (matchesNothing: boolean) => judgeCriterion(SILENT, RULE, { ...seen, matchesNothing }, RUN);
  expect(judged(false)).toMatchObject({ result: 'inconclusive', reason: expect.stringContaining('maintenance_mode') });
  expect(judged(false).couldFire).toBeUndefined();
  expect(judged(true).couldFire).toBe(false);
});
