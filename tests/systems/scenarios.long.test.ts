// @needs quiet-machine

import { testScenarios } from './testing/scenarios.ts';

testScenarios({ judgeSpeed: false });
