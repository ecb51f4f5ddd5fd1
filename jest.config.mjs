// Tests sit beside what they test; CONTRIBUTING.md says what their endings mean.
const transform = { '^.+\\.ts$': ['@swc/jest', { jsc: { target: 'esnext', parser: { syntax: 'typescript' } } }] };
const base = {
  testEnvironment: '<rootDir>/checks/environment.cjs',
  extensionsToTreatAsEsm: ['.ts'],
  transform,
  modulePathIgnorePatterns: ['<rootDir>/.gameday/', '<rootDir>/dist/'],
};
export default {
  // Ends only what hangs: no test judges by it how fast something is.
  testTimeout: 300_000,
  // Of `test.concurrent`: more runs at once leave each other too little of two cores.
  maxConcurrency: 3,
  testSequencer: '<rootDir>/checks/sequencer.cjs',
  projects: [
    {
      ...base,
      displayName: 'unit',
      testMatch: ['**/*.test.ts'],
      testPathIgnorePatterns: ['/node_modules/', '\\.(integration|long)\\.test\\.ts$'],
    },
    { ...base, displayName: 'integration', testMatch: ['**/*.integration.test.ts'] },
    { ...base, displayName: 'long', testMatch: ['**/*.long.test.ts'] },
  ],
};
