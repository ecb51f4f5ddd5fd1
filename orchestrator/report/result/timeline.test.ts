import { expect, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { htmlOf, inputOf, pageOf } from '../testing/printed.ts';
import { timelineBlock } from './timeline.ts';

test('an alert that fires only on lengthened data is not drawn as firing', () => {
  const record = syntheticRecord('fail');
  const criteria = record.verdict!.criteria.map((each) => ({ ...each, ifLasted: { firesAfterMs: 1 } }));
  const supposed = { ...record, verdict: { ...record.verdict!, criteria } };
  const text = htmlOf([timelineBlock(inputOf({ record: supposed }))]);
  expect(text).toContain('<title>would fire (forbidden) +');
  expect(text).not.toContain('<title>firing');
});

test('the times of an existing system are not those of a load', () => {
  const textOf = (record: RunRecord) => pageOf({ record });
  const ofLoad = /since load start|>under load<|relative to the start of the load/g;
  const record = syntheticRecord('fail');
  expect(textOf(record).match(ofLoad)).toHaveLength(3);
  expect(
    textOf({
      ...record,
      load: null,
      observed: { match: [], standIns: [], renamed: [], notJudged: [], intervalMs: 1 },
    } as unknown as RunRecord),
  ).not.toMatch(ofLoad);
});
