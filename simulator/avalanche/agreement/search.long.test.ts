import { expect, test } from '@jest/globals';
import { searchSpaces } from '../../exhaustive/search.ts';

const search = (space: string, bug: string | null) =>
  searchSpaces({ system: 'avalanche', bug, spaces: [space], workers: 1, keepGoing: false });

// The counts show that a search does not pass because the voter refuses everything. ../search/ tests the larger ones.
test.each([
  ['proposals', 25],
  ['leader', 775],
  ['agreement-quick', 285],
])('every state of the search %s is safe', async (space, states) => {
  expect(await search(space, null)).toMatchObject([{ isComplete: true, counterexample: null, states }]);
});

test.each([
  ['finalized-after-skip', 'agreement-quick', 'agreement'],
  ['signed-and-forgotten', 'agreement-quick', 'agreement'],
  ['old-reports', 'agreement-quick', 'validity'],
  ['old-reports', 'proposals', 'validity'],
  ['one-view-back', 'agreement', 'agreement'],
  ['later-ballots-forgotten', 'ballot-heights', 'evidence'],
])('%s is found by the search %s', async (bug, space, invariant) => {
  expect(await search(space, bug)).toMatchObject([{ counterexample: { invariant } }]);
});
