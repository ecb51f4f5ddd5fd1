import { expect, test } from '@jest/globals';
import { Agreement, Electorate } from './agreement.ts';
import { joinMessages, joinStatements } from './joint.ts';
import { consensusRules } from './rules.ts';
import { authorsOf, UNSIGNED } from './statements.ts';
import { digest } from './testing/content.ts';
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

test('only equal ballots with equal receivers are joined', () => {
  const stated = (node: number, checkpoint: string, to?: number[]) =>
    ({ nodes: [node], to, statement: { type: 'ballot', ballot: ballot([node], checkpoint) } }) as const;
  const joined = joinStatements([stated(3, 'a'), stated(1, 'b'), stated(2, 'a', []), stated(0, 'a')], digest);
  expect(joined.map(({ statement }) => authorsOf(statement))).toEqual([[0, 3], [1], [2]]);
});

test('votes for different askers stay apart, even with the same number', () => {
  const votes = (node: number, asker: number) =>
    ({ nodes: [node], to: [asker], message: { type: 'votes', poll: 1, preferred: [1] } }) as const;
  expect(joinMessages([votes(0, 8), votes(1, 9), votes(2, 8)])).toMatchObject([
    { nodes: [0, 2], to: [8] },
    { nodes: [1], to: [9] },
  ]);
});

test('a node in several joint ballots counts once, and is accused if they differ', () => {
  const electorate = new Electorate([1, 1, 1, 1, 1, 1], consensusRules);
  const agreement = new Agreement(electorate);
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
