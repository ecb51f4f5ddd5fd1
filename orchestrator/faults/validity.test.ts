import { expect, test } from '@jest/globals';
import type { FaultRecord } from '../model/record.ts';
import { whyInvalid } from './scheduler.ts';

test('an earlier fault explains an unready node if it had not recovered when the nodes were asked', () => {
  const earlier = { kind: 'pause', injectedAt: 1000, healedAt: 4000, recoveredAt: 5500 } as FaultRecord;
  const whenAskedAt = (healthAskedAt: number) => {
    const times = { healthAskedAt, injectedAt: 6000, healedAt: 8000, recoveredAt: 9000 };
    const later = { ...earlier, ...times, healthBefore: '2/3' };
    return whyInvalid(later, [earlier, later]);
  };
  expect(whenAskedAt(5000)).toBeUndefined();
  expect(whenAskedAt(5600)).toBe('it was injected when only 2/3 nodes were ready');
});
