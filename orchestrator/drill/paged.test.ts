import { expect, test } from '@jest/globals';
import type { PagingRecord } from '../model/paging.ts';
import type { DrillOutcome } from './outcome.ts';
import { withPaging } from './paged.ts';

const passed = { alert: 'A', result: 'pass', reason: 'fired' } as DrillOutcome;
const routed = (...heldBackBy: string[]) => ({ A: { receivers: ['void'], heldBackBy } });
const paging = (change: object) => ({ notifications: [], routed: {}, ...change }) as PagingRecord;

test.each([
  ['notified', { notifications: [{ alert: 'A', receiver: 'pager' }] }, 'pass', 'fired'],
  ['inhibited', { routed: routed('Down') }, 'pass', 'fired'],
  ['dropped', { notifications: [{ alert: 'B', receiver: 'pager' }], routed: routed() }, 'fail', 'ends at "void"'],
  ['never sent', {}, 'inconclusive', 'did not reach Alertmanager'],
  [
    'Alertmanager gone',
    { notifications: [{ alert: 'A', receiver: 'pager' }], problem: 'it stopped' },
    'inconclusive',
    'it stopped',
  ],
])('%s', (_, change, result, reason) => {
  expect(withPaging(passed, paging(change))).toMatchObject({ result, reason: expect.stringContaining(reason) });
});

test('an alert that did not fire keeps its reason, and one in stretched time is not expected to notify', () => {
  const silent = { ...passed, result: 'fail', reason: 'stayed silent' } as const;
  expect(withPaging(silent, paging({}))).toMatchObject(silent);
  expect(withPaging({ ...passed, stretch: 60 }, paging({})).result).toBe('pass');
});
