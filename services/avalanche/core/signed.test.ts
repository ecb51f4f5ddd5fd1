import { expect, test } from '@jest/globals';
import { Agreement, Electorate } from './agreement.ts';
import { LIMITS } from './limits.ts';
import { consensusRules } from './rules.ts';
import { Signed } from './signed.ts';
import { UNSIGNED } from './statements.ts';
import type { Ballot } from './types.ts';

function ballot(signers: number[], checkpoint = 'a'): Ballot {
  const content = { voter: signers[0]!, kind: 'finalize', height: 1, view: 0, checkpoint } as const;
  return {
    ...content,
    signers: signers.length > 1 ? signers : undefined,
    id: `${signers}${checkpoint}`,
    signature: UNSIGNED,
  };
}

test('a node in several joint ballots counts once, and is accused if they differ', () => {
  const electorate = new Electorate([1, 1, 1, 1, 1, 1], consensusRules);
  const agreement = new Agreement(LIMITS, electorate);
  const ballots = [ballot([0, 1, 2]), ballot([1, 2, 3]), ballot([2])];
  for (const each of ballots) expect(agreement.record(each, 0)).toBeNull();
  expect(agreement.finalized).toBeNull();
  expect(electorate.isCertified({ checkpoint: { id: 'a', height: 1, previous: '', reports: [] }, ballots })).toBe(
    false,
  );
  agreement.record(ballot([5]), 0);
  expect(agreement.finalized).toEqual({ view: 0, checkpoint: 'a' });
  expect(agreement.record(ballot([4, 5], 'b'), 0)).toMatchObject({ culprit: 5 });
});

test('a view is split when no proposal can be notarized any more, which less than a third cannot bring about', () => {
  const isSplitBy = (...votes: [number[], string][]) => {
    const agreement = new Agreement(LIMITS, new Electorate([1, 1, 1, 1, 1, 1, 1], consensusRules));
    for (const [signers, checkpoint] of votes)
      agreement.record({ ...ballot(signers, checkpoint), kind: 'notarize' }, 0);
    return agreement.isSplit(0);
  };
  expect(isSplitBy([[0], 'a'], [[5, 6], 'b'], [[5, 6], 'c'])).toBe(false);
  expect(isSplitBy([[0, 1, 2], 'a'], [[5, 6], 'b'])).toBe(false);
  expect(isSplitBy([[0, 1, 2], 'a'], [[4, 5, 6], 'b'])).toBe(true);
});

test('signers with the same past are examined once, and an item counts only for those that pass', () => {
  const signed = new Signed<Ballot>([1, 2, 4, 8, 16]);
  const examined: string[] = [];
  const add = (signers: number[], checkpoint: string, counts: boolean) =>
    signed.add(ballot(signers, checkpoint), (earlier, signer) => {
      examined.push(`${signer} after ${earlier.map((each) => each.checkpoint)}`);
      return counts;
    });
  const stakes = [add([0, 1], 'a', false), add([0, 1, 2], 'b', false), add([1, 3], 'c', true), add([0, 1], 'd', true)];
  expect(stakes).toEqual([3, 4, 10, 3]);
  expect(examined).toEqual(['0 after a', '1 after a', '0 after a', '1 after a,c']);
  expect([signed.stake, signed.has(2), signed.has(4)]).toEqual([15, true, false]);
  expect(() => add([5], 'a', true)).toThrow('5 is not a validator');
});
