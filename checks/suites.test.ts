import { expect, test } from '@jest/globals';
import { canShareContext, groupIntoSuites } from './suites.ts';

test('files are grouped by room, by system, or by top-level folder', () => {
  const run = ['orchestrator/run/a.test.ts', 'orchestrator/run/faults/b.test.ts'];
  const tools = ['tools/a.test.ts', 'tools/k6/b.test.ts'];
  const suites = groupIntoSuites([...run, 'orchestrator/gate/only.test.ts', ...tools]);
  expect(Object.fromEntries(suites)).toEqual({ 'orchestrator/run': run, tools });
});

test.each([
  ['jest.useFakeTimers();', false],
  ["  jest.unstable_mockModule('k6/http', () => ({}));", false],
  ["  process.env.PATH = '';", false],
  ['  jest.useFakeTimers();', true],
  ["  if (process.env.REWRITE === '1') rewrite();", true],
])('a file with %j can share its context: %s', (source, expected) => {
  expect(canShareContext(source)).toBe(expected);
});
