import { testScenarios } from '../../orchestrator/testing/scenarios.ts';

testScenarios({ judgeSpeed: false });
