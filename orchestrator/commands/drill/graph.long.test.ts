// @needs quiet-machine

import { testDrills } from './testing/drills.ts';

testDrills('graph', 'GraphRelayAway');
