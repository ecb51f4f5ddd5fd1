import { expect, test } from '@jest/globals';
import { judgeReport } from './jest.ts';

function judge(statuses: Record<string, string>, titles?: string[], without: string[] = []) {
  const assertionResults = Object.entries(statuses).map(([fullName, status]) => ({ fullName, status }));
  const report = { numRuntimeErrorTestSuites: 0, testResults: [{ name: '/project/a.long.test.ts', assertionResults }] };
  return judgeReport(report, { root: '/project', titles, skipPolicy: { strict: true, without } });
}

test('tests that were not asked for do not count as skipped', () => {
  expect(judge({ 'a loss fails': 'passed', 'a soak passes': 'pending' }, ['loss'])).toEqual({
    ok: true,
    notes: [],
    tally: { passed: 1, failed: 0, skipped: 0 },
  });
});

test('a title that no test has any more fails, though the other tests pass', () => {
  expect(judge({ 'a loss fails': 'passed', 'a soak passes': 'pending' }, ['loss', 'partition'])).toMatchObject({
    ok: false,
    notes: ['no test has "partition" in its title'],
  });
});

test('a test that was asked for must not be skipped', () => {
  expect(judge({ 'a loss fails': 'pending' }, ['loss']).ok).toBe(false);
});

test('a group that lacks a need fails, unless --without names the need', () => {
  const statuses = { 'in containers [all of its tests] [needs docker]': 'pending' };
  expect(judge(statuses, ['loss']).ok).toBe(false);
  expect(judge(statuses, ['loss'], ['docker']).ok).toBe(true);
});

test('a single test that lacks a need does not hide a lost title', () => {
  expect(judge({ 'a disk fills [needs root]': 'pending' }, ['loss'], ['root']).ok).toBe(false);
});

test('a failed test fails, and so does a report without tests', () => {
  expect(judge({ 'a loss fails': 'failed' }).ok).toBe(false);
  expect(judge({}).ok).toBe(false);
});
