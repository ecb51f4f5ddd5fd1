// @needs quiet-machine

import { testDrills } from './testing/drills.ts';

testDrills('kv', 'KvNoLeader');
