// @needs time one-piece

import { testManySeeds } from '../testing/seeds.ts';

testManySeeds('graph', { 'checked.writes': 80, 'checked.reads': 20 }, ['clients.refused', 'clients.unknown']);
