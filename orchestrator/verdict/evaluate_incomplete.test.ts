/** What a judgement may leave open, and what it must not. */
import { expect, test } from '@jest/globals';
import { judgeCriterion } from './evaluate.ts';

const facts = { expr: 'x > 1', forMs: 0, keepFiringForMs: 0, spanMs: 0, intervalMs: 1000, lowIsBad: false, labels: {} };
const rule = { ...facts, annotations: {} };
const window = { from: 0, to: 70_000 };
const run = {
  window,
  loading: window,
  faults: [],
  objectives: {},
  scrapeGaps: [],
  scrapeIntervalMs: 1000,
  interrupted: false,
};
const SILENT = { alert: 'A', expect: 'silent' } as const;

test('a rule that could not be asked may have fired; one that nobody can judge could not', () => {
  const judged = (because: string, mayHaveFired: boolean) =>
    judgeCriterion(SILENT, rule, { because, mayHaveFired }, run).couldFire;
  expect(judged('the query took longer than 30 s', true)).toBeUndefined();
  expect(judged('it reads no metric by name', false)).toBe(false);
});

test('an alert that fires though some of its series are missing is not left open; one without any is', () => {
  const seen = {
    life: { pending: [], firing: [{ from: 5000, to: 9000, labels: {}, peak: 7 }] },
    recorded: [],
    disagreement: null,
    missing: [],
    evidence: [],
    missedEvaluations: [],
    grid: { fromMs: 0, toMs: 70_000, stepMs: 1000 },
    unmatched: ['maintenance_mode'],
  };
  const judged = (matchesNothing: boolean) => judgeCriterion(SILENT, rule, { ...seen, matchesNothing }, run);
  expect(judged(false)).toMatchObject({ result: 'inconclusive', reason: expect.stringContaining('maintenance_mode') });
  expect(judged(false).couldFire).toBeUndefined();
  expect(judged(true).couldFire).toBe(false);
});
