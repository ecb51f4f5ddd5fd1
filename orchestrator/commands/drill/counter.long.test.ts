// @needs quiet-machine

import { testDrills } from './testing/drills.ts';

testDrills('counter', 'CounterNatsAway');
