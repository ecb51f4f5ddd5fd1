// @needs quiet-machine alertmanager

import { testDrills } from '../../drill/testing/drills.ts';

await testDrills('avalanche', 'AvalancheFinalityStalled');
