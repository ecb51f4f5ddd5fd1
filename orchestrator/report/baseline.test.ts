import { expect, test } from '@jest/globals';
import type { CriterionResult, Result } from '../model/verdict.ts';
import { compareWithPublished } from './baseline.ts';
import type { PanelData, Panels } from './panels.ts';
import type { Reference } from './reference.ts';
import { syntheticRecord } from './testdata/synthetic.ts';

/** The compared row for a run with these results and 300 µs on the panel. */
function compare(
  results: Readonly<Record<string, Result>>,
  row: Partial<Reference['rows'][number]>,
  more: Partial<CriterionResult> = {},
) {
  const record = syntheticRecord('pass');
  const [like] = record.verdict!.criteria;
  const criteria = Object.entries(results).map(
    ([alert, result]): CriterionResult => ({
      ...like!,
      alert,
      result,
      expect: alert === 'Drilled' ? 'firing' : 'silent',
      ...more,
    }),
  );
  const panel = { title: 'Sync', unit: 's', reduce: 'max', thresholds: [], series: [{ name: '', values: [0.0003] }] };
  const panels = { dashboards: [{ rows: [{ panels: [panel as unknown as PanelData] }] }] } as unknown as Panels;
  const baseline = compareWithPublished({
    record: { ...record, verdict: { ...record.verdict!, criteria } },
    panels,
    load: null,
    runbooks: new Map(),
    reference: {
      rows: [{ test: 'Sync', alerts: ['Slow', 'Wrong'], documented: 0.0001, ...row }],
    },
  });
  return baseline?.rows[0];
}

test('a figure stands beside the published one, with the worst word of the rules on it', () => {
  expect(compare({ Slow: 'pass', Wrong: 'pass' }, { panel: 'Sync' })).toMatchObject({
    result: '300 µs',
    status: 'PASS',
    published: '100 µs',
    ratio: '3',
  });
  expect(compare({ Slow: 'pass', Wrong: 'fail' }, { panel: 'Sync' })?.status).toBe('FAIL');
  expect(compare({ Slow: 'inconclusive', Wrong: 'pass' }, { panel: 'Sync' })?.status).toBe('INCONCLUSIVE');
});

test('a target that counts outside faults only is said to be met there only', () => {
  const found = compare({ Slow: 'pass', Wrong: 'pass' }, { panel: 'Sync' }, { outside: 'faults' });
  expect(found?.status).toBe('PASS outside faults');
});

test('where the rules are the result, only a pass is one', () => {
  const row = { documented: 'Verified', alerts: ['Slow'] };
  expect(compare({ Slow: 'pass' }, row)).toMatchObject({ result: 'verified', ratio: '–' });
  expect(compare({ Slow: 'fail' }, row)).toMatchObject({ result: '–', status: 'FAIL' });
});

test('a run that judged none of it has no such table', () => {
  expect(compare({ Other: 'pass' }, { panel: 'Sync' })).toBeUndefined();
  // One of two is not enough, and an alert that was meant to fire says nothing of a target.
  expect(compare({ Slow: 'pass' }, { panel: 'Sync' })).toBeUndefined();
  expect(compare({ Drilled: 'pass' }, { panel: 'Sync', alerts: ['Drilled'] })).toBeUndefined();
});
