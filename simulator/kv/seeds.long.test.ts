import { testSeeds } from '../testing/seeds.ts';

// The first of the seeds of many_seeds.long.test.ts. Every pull request runs them.
testSeeds('kv', { 'checked.writes': 80, 'checked.reads': 80 });
