// @needs fast-machine

import { testScenarios } from './testing/scenarios.ts';

testScenarios({ judgeSpeed: true });
