import { expect, test } from '@jest/globals';
import type { FaultRecord } from '../model/record.ts';
import { excusedByFaults } from './membership.ts';

const excuses = (fault: Partial<FaultRecord>, giveUpAt = Number.POSITIVE_INFINITY) =>
  excusedByFaults(() => [{ kind: 'kill', injectedAt: 10, ...fault } as FaultRecord], { giveUpAt })(100);

test('a step is excused by a fault that the system had not recovered from when it began', () => {
  expect([excuses({}), excuses({ healedAt: 50 }), excuses({ recoveredAt: 101 })]).toEqual([true, true, true]);
});

test.each<Partial<FaultRecord>>([
  { recoveredAt: 99 },
  { injectedAt: undefined },
  { error: 'could not be injected' },
  { isPermanent: true },
  { kind: 'add' },
])('a step is not excused by %j', (fault) => {
  expect(excuses(fault)).toBe(false);
});

test('no step is excused once the run has given up waiting', () => {
  expect(excuses({}, 0)).toBe(false);
});
