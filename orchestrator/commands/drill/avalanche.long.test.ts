// @needs quiet-machine

import { testDrills } from './testing/drills.ts';

testDrills('avalanche', 'AvalancheFinalityStalled');
