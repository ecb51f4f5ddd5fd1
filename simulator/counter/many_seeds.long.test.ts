// @needs time one-piece

import { testManySeeds } from '../testing/seeds.ts';

testManySeeds('counter', { 'checked.writes': 80, 'checked.reads': 80 }, [
  'clients.repeated',
  'clients.unknown',
  'rare.deposed',
]);
