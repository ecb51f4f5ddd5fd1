// @needs time

import { availableParallelism } from 'node:os';
import { expect, test } from '@jest/globals';
import { searchSpaces } from '../../exhaustive/search.ts';
import { avalancheSpaces } from './spaces.ts';

const TIMEOUT_MS = 1_800_000;

const search = (spaces: readonly string[], bug: string | null) =>
  searchSpaces({ system: 'avalanche', bug, spaces, workers: availableParallelism(), keepGoing: false });

test.each([
  ['votes-on-guests', 'guests', expect.stringMatching(/votes|reports/)],
  ['guest-after-start', 'guests', expect.stringMatching(/votes|reports/)],
  ['lock-not-prolonged', 'reversal', expect.stringMatching(/votes|reports/)],
  ['voted-before-certificate', 'inputs', expect.stringMatching(/votes|reports/)],
  ['parents-not-restored', 'parents', 'reports'],
  ['threshold-too-low', 'count', 'strong'],
])(
  '%s is found by the search %s',
  async (bug, space, invariant) => {
    expect(await search([space], bug)).toMatchObject([{ counterexample: { invariant } }]);
  },
  TIMEOUT_MS,
);

test(
  'every state of every search is safe',
  async () => {
    const names = avalancheSpaces({}).map(({ name }) => name);
    expect(await search(names, null)).toMatchObject(
      names.map((name) => ({ name, isComplete: true, counterexample: null })),
    );
  },
  TIMEOUT_MS,
);
