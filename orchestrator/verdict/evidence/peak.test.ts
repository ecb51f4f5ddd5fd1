import { expect, test } from '@jest/globals';
import { type Given, inputOf, objections } from '../testing/evidence.ts';
import { loadFindings } from './load.ts';

const scenario = { load: { durationMs: 6000, ofPeak: 2 } };
const record = { peak: { perSecond: 10, steps: [] } };
const metrics = { operations_succeeded: { count: 120 } };

test.each<[Given, unknown[]]>([
  [{ record }, []],
  [
    { record, metrics: { iterations: { count: 110 } } },
    [
      'k6 could not offer 200% of the measured peak of 10/s: it started 110 of 120 operations; give it a core of its own with `own_core`',
    ],
  ],
  [{ record, metrics }, [expect.stringContaining('but 20/s were served')]],
  [{ record: { peak: { perSecond: 18, steps: [] } }, metrics }, [expect.stringContaining('but 20/s were served')]],
  [{ record: { peak: { perSecond: 18, steps: [], speed: 100, loadSpeed: 110 } }, metrics }, []],
  [{}, ['no peak was measured, so the load had its `rate` as written: `of_peak` needs real processes and k6']],
])('a load beyond the peak, with %j', (given, expected) => {
  expect(objections(loadFindings(inputOf({ scenario, ...given })))).toEqual(expected);
});
