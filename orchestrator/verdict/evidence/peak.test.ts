import { expect, test } from '@jest/globals';
import { type Given, inputOf, objections } from '../testing/evidence.ts';
import { loadFindings } from './load.ts';

const scenario = { load: { durationMs: 6000, ofPeak: 2 } };
const record = { peak: { perSecond: 10, steps: [] } };
const measured = { ...record.peak, speed: 100 };
const metrics = { operations_succeeded: { count: 120 } };

test.each<[Given, unknown[]]>([
  [{ record }, []],
  [
    { record: { capacity: { step: { ratePerSecond: 40, wrongAnswers: 1 } } } },
    [expect.stringContaining('duplicate writes at 40/s')],
  ],
  [
    { record, metrics: { iterations: { count: 110 } } },
    ['k6 could not generate 20/s: it started 110 of 120 operations; give it a dedicated core with `own_core`'],
  ],
  [{ record, metrics }, [expect.stringContaining('100% of the 20/s that were served, instead of 200%')]],
  [{ record: { peak: { perSecond: 18, steps: [] } }, metrics: { operations_succeeded: { count: 118 } } }, []],
  [{ record: { peak: { perSecond: 17, steps: [] } }, metrics }, [expect.stringContaining('170% of the 20/s')]],
  [{ record: { peak: { ...measured, loadSpeed: 55 } } }, [expect.stringContaining('the machine had 55% of the speed')]],
  [{ record: { peak: { ...measured, loadSpeed: 105 } } }, []],
  [
    { record: { peak: { ...measured, loadSpeed: 146 } } },
    [
      "the load went up to 20/s, 137% of the peak of 15/s at the machine's speed during the load, instead of 200%; repeat the run on a quiet machine",
    ],
  ],
  [{ record: { peak: { ...measured, steps: [{ speed: 60 }, { speed: 140 }], loadSpeed: 146 } } }, []],
  [{}, ['no peak was measured, so the load ran at its configured `rate`: `of_peak` needs real processes and k6']],
])('a load beyond the peak, with %j', (given, expected) => {
  expect(objections(loadFindings(inputOf({ scenario, ...given })))).toEqual(expected);
});
