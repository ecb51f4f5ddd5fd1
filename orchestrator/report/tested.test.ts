import { expect, test } from '@jest/globals';
import type { Evidence } from '../model/evidence.ts';
import type { RunRecord } from '../model/record.ts';
import { syntheticRecord } from './testdata/synthetic.ts';
import { checkedText, metText, whatWasTested } from './tested.ts';
import { markdownOf } from './testing/printed.ts';

const found = (kind: Evidence['kind'], text: string): Evidence => ({
  kind,
  result: 'pass',
  findings: [{ result: 'pass', text }],
});

const passed = syntheticRecord('pass');
const record: RunRecord = {
  ...passed,
  verdict: {
    ...passed.verdict!,
    evidence: [
      found('load', '10 operations'),
      found('faults', 'the scenario has no faults'),
      found('changes', 'nothing'),
    ],
    notJudged: [
      { alert: 'SlowBurn', reason: 'it needs 1 h' },
      { alert: 'MessageLost', reason: 'it is for queues', applies: false },
    ],
  },
};

test('evidence that says nothing is left out', () => {
  expect(whatWasTested(record).map(({ kind }) => kind)).toEqual(['load']);
});

test('a pass names its faults and counts its blind spots', () => {
  expect(metText(record)).toBe('All 3 criteria were met, with 1 fault injected (kill).');
  expect(checkedText(record)).toBe('1 alert was not judged.');
  expect(metText({ ...passed, faults: [] })).toBe('All 3 criteria were met, with no faults injected.');
});

test('a report lists blind spots, but no alert that does not apply', () => {
  const text = markdownOf({ record, panels: null, load: null, runbooks: new Map() });
  expect(text).toContain('- SlowBurn: it needs 1 h');
  expect(text).not.toContain('MessageLost');
});
