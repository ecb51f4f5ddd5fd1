import { testSieges } from './testing/siege.ts';

testSieges([
  { nodes: 7, hostNodes: 1, sampleSizeMax: 5, failureProbability: 0.33, seeds: 60 },
  { nodes: 7, hostNodes: 2, sampleSizeMax: 5, failureProbability: 0.33, seeds: 60 },
]);
