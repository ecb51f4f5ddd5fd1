// @needs quiet-machine alertmanager

import { testDrills } from './testing/drills.ts';

testDrills('graph', 'GraphRelayAway');
