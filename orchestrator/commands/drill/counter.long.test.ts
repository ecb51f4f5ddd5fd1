// @needs quiet-machine alertmanager

import { testDrills } from './testing/drills.ts';

testDrills('counter', 'CounterNatsAway');
