import { describe, expect, test } from '@jest/globals';
import { Agreement, Electorate } from './agreement.ts';
import { LIMITS } from './limits.ts';
import { consensusRules } from './rules.ts';
import { digest } from './testing/content.ts';
import type { Ballot, NodeIndex } from './types.ts';

const electorate = new Electorate([1, 1, 1, 1], consensusRules);

function ballot(voter: NodeIndex, kind: Ballot['kind'], view: number, checkpoint = ''): Ballot {
  const content = { voter, kind, height: 1, view, checkpoint };
  return { ...content, id: digest.ballot(content), signature: new Uint8Array(0) };
}

/** @param cast kind, view and checkpoint, by nodes 0, 1 and 2 */
function agreement(...cast: [kind: Ballot['kind'], view: number, checkpoint?: string][]): Agreement {
  const made = new Agreement(LIMITS, electorate);
  for (const [kind, view, checkpoint] of cast)
    for (const voter of [0, 1, 2]) made.record(ballot(voter, kind, view, checkpoint), 0);
  return made;
}

describe('Agreement', () => {
  test('needs more than two thirds of the stake', () => {
    const made = new Agreement(LIMITS, electorate);
    made.record(ballot(0, 'finalize', 0, 'a'), 0);
    made.record(ballot(1, 'finalize', 0, 'a'), 0);
    made.record(ballot(1, 'finalize', 0, 'a'), 0);
    expect(made.finalized).toBeNull();
    made.record(ballot(2, 'finalize', 0, 'a'), 0);
    expect(made.finalized).toEqual({ view: 0, checkpoint: 'a' });
    // Exactly two thirds are not enough.
    expect(new Electorate([1, 1, 1], consensusRules).isQuorum(2)).toBe(false);
  });

  test('a later view repeats what was notarized, unless it was skipped', () => {
    const notarized = agreement(['notarize', 0, 'a'], ['skip', 1]);
    expect([notarized.toRepeat(2), notarized.mayPropose('a', 2), notarized.mayPropose('b', 2)]).toEqual([
      'a',
      true,
      false,
    ]);
    const both = agreement(['notarize', 0, 'a'], ['skip', 0]);
    expect([both.mayPropose('a', 1), both.mayPropose('b', 1)]).toEqual([true, true]);
    // Nothing is known of view 0: whatever was final there must not be passed over.
    expect(agreement(['skip', 1]).mayPropose('b', 2)).toBe(false);
  });

  test('two ballots that no honest node casts both are evidence', () => {
    const made = agreement(['finalize', 0, 'a']);
    expect(made.record(ballot(0, 'finalize', 0, 'b'), 0)).toMatchObject({ type: 'ballots', culprit: 0 });
    expect(made.record(ballot(1, 'skip', 0), 0)).toMatchObject({ type: 'ballots', culprit: 1 });
    expect(made.record(ballot(2, 'notarize', 0, 'b'), 0)).toBeNull();
  });

  test('leaders come as often as their stake says', () => {
    const uneven = new Electorate([1, 0, 9], consensusRules);
    const leaders = Array.from({ length: 2000 }, (_, height) => uneven.leaderOf(height, 0));
    expect(leaders.filter((leader) => leader === 0).length / 2000).toBeCloseTo(0.1, 1);
    expect(leaders).not.toContain(1);
  });
});

test('a hostile node that has used up its variants here is still counted in a quorum that others have seen', () => {
  const made = new Agreement(LIMITS, electorate);
  for (let variant = 0; variant <= LIMITS.variants; variant++) made.record(ballot(0, 'notarize', 0, `${variant}`), 0);
  expect(made.ballots('notarize', 0, `${LIMITS.variants}`)).toEqual([]);
  for (const voter of [1, 2, 0]) made.record(ballot(voter, 'notarize', 0, 'a'), 0);
  expect(made.notarized(0)).toBe('a');
});
