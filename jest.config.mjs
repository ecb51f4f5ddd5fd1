// Tests sit beside what they test; CONTRIBUTING.md says what their endings mean.
export default {
  // dev/checks/suites.ts writes the suites into node_modules/.cache.
  testMatch: ['**/*.test.ts', '**/*.suite.mjs'],
  testPathIgnorePatterns: ['/node_modules/(?!\\.cache/)'],
  modulePathIgnorePatterns: ['<rootDir>/.gameday/', '<rootDir>/dist/'],
  testEnvironment: '<rootDir>/dev/checks/environment.cjs',
  testSequencer: '<rootDir>/dev/checks/sequencer.cjs',
  extensionsToTreatAsEsm: ['.ts'],
  transform: {
    '^.+\\.ts$': [
      '@swc/jest',
      { jsc: { target: 'esnext', parser: { syntax: 'typescript' }, experimental: { keepImportAttributes: true } } },
    ],
  },
  // Ends only what hangs: no test judges by it how fast something is.
  testTimeout: 300_000,
  // Of `test.concurrent`: more runs at once leave each other too little of two cores.
  maxConcurrency: 3,
};
