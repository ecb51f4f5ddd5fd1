import { expect, test } from '@jest/globals';
import type { FaultRecord } from '../../model/record.ts';
import { convergenceTerms, type TermsInput } from './terms.ts';

const nodes = [0, 1, 2].map((index) => ({ index, url: '', isReady: async () => true }));
const terms = (change: Partial<TermsInput>) =>
  convergenceTerms({ nodes, claims: {}, equalWithinMs: 30_000, ...change });
const fault = (kind: FaultRecord['kind'], more: Partial<FaultRecord>) =>
  ({ name: 'it', kind, target: 'any', injectedAt: 1000, ...more }) as FaultRecord;

test.each<[Partial<TermsInput>, number]>([
  [{}, 30],
  [{ claims: { convergesWithinSeconds: 90 } }, 90],
  [{ faults: [fault('kill', { healedAt: 61_000 })] }, 30],
  [{ faults: [fault('partition', { healedAt: 9000 })] }, 30],
  [{ faults: [fault('partition', { healedAt: 61_000 })] }, 70],
  [{ faults: [fault('packet_loss', { healedAt: 900_000 })] }, 130],
])('with %j nothing may change for %d s', (change, seconds) => {
  expect(terms(change).stuckAfterMs).toBe(seconds * 1000);
});

test('a fault that still holds the replicas up excuses them, and a node that misbehaves does not', () => {
  const excuse = (record: FaultRecord) => terms({ faults: [record] }).excuse([0, 1, 2], [0]);
  expect(excuse(fault('bandwidth', { isPermanent: true }))).toBe('the fault it is never healed');
  expect(excuse(fault('kill', { isPermanent: true, lost: [3] }))).toBe('a backing server is gone for good');
  expect(excuse(fault('misbehave', { isPermanent: true }))).toBeUndefined();
});

test('where nodes are missing, the others have to converge only as a majority with a leader', () => {
  expect(terms({}).excuse([0, 1, 2], [])).toBeUndefined();
  expect(terms({}).excuse([1, 2], [1])).toBeUndefined();
  expect(terms({}).excuse([1, 2], [])).toBe('only 2 of 3 nodes answer, and none of them is known to be the leader');
  expect(terms({ clusterSize: 4 }).excuse([1, 2], [1])).toBe('only 2 of 4 nodes answer');
});
