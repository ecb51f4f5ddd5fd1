import { spawnSync } from 'node:child_process';
import { describe, expect, test } from '@jest/globals';
import { testWith } from '../../basics/testing/needs.ts';
import { parseBusy, parseResident, usageIsKnown, watchUsage } from './process_usage.ts';

describe('what /proc says', () => {
  test('resident memory; none of a process that has ended', () => {
    expect(parseResident('Name:\tnode\nVmPeak:\t 9 kB\nVmRSS:\t   81920 kB\nThreads:\t11\n')).toBe(83_886_080);
    expect(() => parseResident('Name:\tnode\nState:\tZ (zombie)\n')).toThrow('has ended');
  });

  test('busy time leaves idle and waiting for disks out, and guests, which are in user time', () => {
    expect(parseBusy('cpu  100 20 300 99999 88888 7 50 23 4444 5555\ncpu0 1 1 1 1\n')).toBe(5);
  });
});

testWith('linux', usageIsKnown)('a child that burns CPU is counted as client once it has ended', () => {
  const usageSince = watchUsage([process.pid]);
  spawnSync(process.execPath, ['-e', 'while (process.cpuUsage().user < 300_000) for (let i = 0; i < 1e5; i++);']);
  const { client, others } = usageSince();
  expect(client).toBeGreaterThan(0.1);
  expect(client).toBeLessThan(5);
  expect(others).toBeGreaterThanOrEqual(0);
});
