import { testSeeds } from '../testing/seeds.ts';

// The first of the seeds of many_seeds.long.test.ts: what a person waits for before a commit.
testSeeds('avalanche', { 'checked.final': 100, 'checked.accepted': 25 });
