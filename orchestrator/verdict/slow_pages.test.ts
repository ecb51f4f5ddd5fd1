import { expect, test } from '@jest/globals';
import type { CriterionResult } from '../model/verdict.ts';
import { withSlowPages } from './slow_pages.ts';

const fired = (expr: string, firing: readonly object[] = [{}]) =>
  ({ expect: 'silent', expr, firing, reason: 'fired for 8 s' }) as unknown as CriterionResult;

test('an alert on nodes that are down says that their pages were slow, and no other does', () => {
  const criteria = [fired('sum(up{node!=""}) < 3'), fired('startup > 1'), fired('up == 0', [])];
  const slowPages = ['node 1 was slow'];
  expect(withSlowPages({ slowPages }, criteria).map(({ reason }) => reason)).toEqual([
    'fired for 8 s; node 1 was slow',
    'fired for 8 s',
    'fired for 8 s',
  ]);
  expect(withSlowPages({}, criteria)).toEqual(criteria);
});
