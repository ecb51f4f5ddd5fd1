import { expect, test } from '@jest/globals';
import type { AvalancheNodeApi, Submission } from '../api.ts';
import { isAmong } from './fault_set.ts';
import { misbehaving } from './misbehaving_node.ts';

test.each([
  [100, 0.33, 33],
  [100, 0.34, 34],
  [20, 0.35, 7],
  [50, 0.1, 5],
  [4, 0.2, 0],
  [3, 1, 3],
])('of %d nodes, a share of %d are %d, as many in each part', (nodes, share, count) => {
  const among = Array.from({ length: nodes }, (_, index) => isAmong(index, share));
  const countIn = (part: readonly boolean[]) => part.filter(Boolean).length;
  expect(countIn(among)).toBe(count);
  const half = nodes / 2;
  expect(Math.abs(countIn(among.slice(0, half)) - countIn(among.slice(half)))).toBeLessThanOrEqual(1);
});

test('a process that claims finality says so of what was rejected, and only then', async () => {
  const transaction = { id: 'x', status: 'rejected' } as const;
  const submission: Submission = { repeated: true, transaction };
  const honest = { transaction: () => transaction, submit: async () => submission } as Partial<AvalancheNodeApi>;
  let lies = false;
  const node = misbehaving(honest as AvalancheNodeApi, (how) => lies && how === 'claim_final');
  const said = async () => [node.transaction('x').status, (await node.submit({} as never)).transaction.status];
  expect(await said()).toEqual(['rejected', 'rejected']);
  lies = true;
  expect(await said()).toEqual(['final', 'final']);
});
