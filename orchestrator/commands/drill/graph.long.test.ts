// @needs quiet-machine alertmanager

import { testDrills } from '../../drill/testing/drills.ts';

testDrills('graph', 'GraphRelayAway');
