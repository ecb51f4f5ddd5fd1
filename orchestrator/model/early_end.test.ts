import { expect, test } from '@jest/globals';
import { wasStoppedUnrecovered } from './early_end.ts';
import type { FaultRecord, RunRecord } from './record.ts';

test.each<[Partial<FaultRecord>, boolean]>([
  [{ injectedAt: 1, healedAt: 5 }, true],
  [{ injectedAt: 1, healedAt: 5, recoveredAt: 6 }, false],
  [{ isPermanent: true, injectedAt: 1 }, true],
  [{ isPermanent: true, injectedAt: 1, recoveredAt: 2 }, false],
  [{ isPermanent: true }, false],
])('a run that is cut short after %j is unrecovered: %s', (fault, expected) => {
  const record = { phases: [], faults: [fault], cutShort: { at: 5 } } as unknown as RunRecord;
  expect(wasStoppedUnrecovered(record)).toBe(expected);
});
