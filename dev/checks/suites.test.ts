import { expect, test } from '@jest/globals';
import { canShareContext, groupIntoSuites } from './suites.ts';

test('a large folder is a suite, and the others share one', () => {
  const orchestrator = ['orchestrator/gate/a.test.ts', 'orchestrator/faults/b.test.ts'];
  const others = ['docs/a.test.ts', 'tools/k6/b.test.ts'];
  const suites = groupIntoSuites([...orchestrator, ...others]);
  expect(Object.fromEntries(suites)).toEqual({ orchestrator, others });
});

test.each([
  ['jest.useFakeTimers();', false],
  ["  jest.unstable_mockModule('k6/http', () => ({}));", false],
  ["  process.env.PATH = '';", false],
  ['  delete process.env.CI;', false],
  ['  jest.useFakeTimers();', true],
  ["  if (process.env.REWRITE === '1') rewrite();", true],
])('a file with %j can share its context: %s', (source, expected) => {
  expect(canShareContext(source)).toBe(expected);
});
