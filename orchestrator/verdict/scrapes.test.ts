import { expect, test } from '@jest/globals';
import { gapsOf, slowGaps } from './scrapes.ts';
import { conclude, during, FIRING_DURING, gap, OUTSIDE, type Row, SILENT } from './testing/judgement.ts';

const API = { job: 'api', instance: 'api:80' };
const slow = (from: number, to: number) => ({ run: { scrapeGaps: slowGaps([{ ...API, ...gap(from, to) }]) } });

test.each<Row>([
  ['silence', SILENT, slow(5, 11), 'inconclusive', 'no scrape of api:80 from +5 s to +11 s: its metrics page was slow'],
  ['silence outside the faults, if it is in one', OUTSIDE, slow(21, 29), 'pass', 'silent'],
  ['a firing that did not come', FIRING_DURING, slow(21, 29), 'inconclusive', 'no scrape of api:80'],
  ['a firing that did not come at another time', FIRING_DURING, slow(50, 58), 'fail', 'stayed silent'],
  ['a forbidden firing', SILENT, { ...slow(5, 11), firing: [during(40, 52)] }, 'fail', 'fired for 12 s'],
])('a slow page and %s', (_, criterion, given, result, reason) =>
  expect(conclude(criterion, given)).toMatchObject({ result, reason: expect.stringContaining(reason) }),
);

test("a slow page concerns only the rules that read its target's series, and any other gap concerns all", () => {
  const [ofApi] = slow(5, 11).run.scrapeGaps;
  const ofAll = { ...gap(1, 9), target: 'the orchestrator' };
  expect(gapsOf([ofApi!, ofAll], [{ ...API, __name__: 'pool_waiting' }])).toEqual([ofApi, ofAll]);
  expect(gapsOf([ofApi!, ofAll], [{ ...API, instance: 'api:81' }, { __name__: 'k6_vus' }])).toEqual([ofAll]);
});
