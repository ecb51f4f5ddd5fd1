import { expect, test } from '@jest/globals';
import { withOthers } from '../../model/other_alerts.ts';
import { readCriteria } from './criteria.ts';
import type { CriterionSource, Locator, ScenarioSource } from './document.ts';
import { toVersion2 } from './version1.ts';

const asked = (version: 1 | 2, criteria?: readonly CriterionSource[]) =>
  withOthers(readCriteria(toVersion2({ version, criteria } as ScenarioSource, {} as Locator).source), ['A', 'B', 'C']);

const MUST_FIRE: CriterionSource = { alert: 'A', expect: 'firing', during: 'f' };

test('version 1 asks only for what it names', () => {
  expect(asked(1, [MUST_FIRE])).toEqual({ criteria: [{ alert: 'A', expect: 'firing', during: 'f' }] });
});

test('version 2 asks all other alerts to be silent', () => {
  const silent = { expect: 'silent', byDefault: true };
  expect(asked(2, [MUST_FIRE]).criteria).toEqual([
    { alert: 'A', expect: 'firing', during: 'f' },
    { alert: 'B', ...silent },
    { alert: 'C', ...silent },
  ]);
  expect(asked(2).criteria.map(({ alert }) => alert)).toEqual(['A', 'B', 'C']);
});

test('an alert that is not judged is no criterion, and keeps its reason', () => {
  const { criteria, notJudged } = asked(2, [{ alert: 'B', not_judged: 'a slow disk' }]);
  expect(criteria.map(({ alert }) => alert)).toEqual(['A', 'C']);
  expect(notJudged).toEqual([{ alert: 'B', reason: 'a slow disk' }]);
});

test('silence during a fault is asked for on top of silence', () => {
  const { criteria } = asked(2, [{ alert: 'A', expect: 'silent', during: 'f' }]);
  expect(criteria.map(({ alert, during }) => [alert, during])).toEqual([
    ['A', 'f'],
    ['A', undefined],
    ['B', undefined],
    ['C', undefined],
  ]);
});

test('`others` says what is asked of all that have no criterion', () => {
  const outside = asked(2, [MUST_FIRE, { alert: 'others', expect: 'silent', outside: 'faults' }]);
  expect(outside.criteria.slice(1)).toEqual([
    { alert: 'B', expect: 'silent', outside: 'faults', byDefault: true },
    { alert: 'C', expect: 'silent', outside: 'faults', byDefault: true },
  ]);
  expect(asked(2, [MUST_FIRE, { alert: 'others', not_judged: 'a drill' }])).toEqual({
    criteria: [{ alert: 'A', expect: 'firing', during: 'f' }],
    notJudged: [{ alert: 'others', reason: 'a drill' }],
  });
});

test('with other rules, the alerts of those are asked', () => {
  expect(withOthers(asked(2, [MUST_FIRE]), ['A', 'New']).criteria.map(({ alert }) => alert)).toEqual(['A', 'New']);
  expect(withOthers(asked(1, [MUST_FIRE]), ['A', 'New']).criteria).toHaveLength(1);
});
