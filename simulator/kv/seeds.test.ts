import { testSeeds } from '../testing/seeds.ts';

// The first of the seeds of many_seeds.long.test.ts: what a person waits for before a commit.
testSeeds('kv', { 'checked.writes': 80, 'checked.reads': 80 });
