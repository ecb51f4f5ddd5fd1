import { testSieges } from './testing/siege.ts';

// One node of the adversary's, and three.
testSieges([
  { nodes: 7, hostNodes: 1, sampleSizeMax: 5, failureProbability: 0.33, seeds: 1000 },
  { nodes: 13, hostNodes: 1, sampleSizeMax: 10, failureProbability: 0.33, seeds: 300 },
  { nodes: 22, hostNodes: 1, sampleSizeMax: 12, failureProbability: 0.2, seeds: 150 },
  { nodes: 13, hostNodes: 4, sampleSizeMax: 10, failureProbability: 0.33, seeds: 300 },
]);
