import { expect, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { renderCriteria } from './criteria.ts';
import { renderTimeline } from './timeline.ts';

test('an alert that fires only on lengthened data is not drawn as firing', () => {
  const record = syntheticRecord('fail');
  const criteria = record.verdict!.criteria.map((each) => ({ ...each, ifLasted: { firesAfterMs: 1 } }));
  const supposed = { ...record, verdict: { ...record.verdict!, criteria } };
  const { text } = renderTimeline({ record: supposed, panels: null, load: null, runbooks: new Map() });
  expect(text).toContain('<title>would fire (forbidden) +');
  expect(text).not.toContain('<title>firing');
});

test('the times of an existing system are not those of a load', () => {
  const textOf = (record: RunRecord) => {
    const input = { record, panels: null, load: null, runbooks: new Map() };
    return renderTimeline(input).text + renderCriteria(input).text;
  };
  const ofLoad = /since load start|>under load<|relative to the start of the load/g;
  const record = syntheticRecord('fail');
  expect(textOf(record).match(ofLoad)).toHaveLength(3);
  expect(textOf({ ...record, load: null, observed: {} } as RunRecord)).not.toMatch(ofLoad);
});
