/** What macOS does differently from Linux, played on any system. */
import { execFileSync } from 'node:child_process';
import { afterEach, expect, jest, test } from '@jest/globals';
import { isOnPath, testWith } from '../../../basics/testing/needs.ts';
import { signalGroup } from './child.ts';
import { isSameProcess } from './process_tree.ts';

/** Above the largest pid of Linux and macOS. */
const ENDED = 2 ** 22 + 1;

afterEach(() => void jest.restoreAllMocks());

test('EPERM means that a group has ended, unless its leader still runs', () => {
  jest.spyOn(process, 'kill').mockImplementation(() => {
    throw Object.assign(new Error('kill EPERM'), { code: 'EPERM' });
  });
  expect(() => signalGroup(ENDED, 'SIGTERM')).not.toThrow();
  expect(() => signalGroup(process.pid, 'SIGTERM')).toThrow('kill EPERM');
});

testWith('ps', isOnPath('ps'))('a start time from ps does not depend on the time zone', () => {
  // Jest's `process.env` is a copy that `ps` would not inherit, so each zone gets a process of its own.
  const script = `
    import { readProcessTable } from './orchestrator/programs/process/process_table.ts';
    import { asOnMacOs } from './orchestrator/programs/process/testing/macos.ts';
    process.stdout.write(asOnMacOs(readProcessTable).rows.find(({ pid }) => pid === ${process.pid}).started);`;
  const starts = ['JST-9', 'EST5'].map((zone) =>
    execFileSync(process.execPath, ['--no-warnings', '--input-type=module', '--eval', script], {
      env: { ...process.env, TZ: zone },
      encoding: 'utf8',
    }),
  );
  expect(starts[0]).toBe(starts[1]);
  expect(Math.abs(Date.parse(starts[0]!) - performance.timeOrigin)).toBeLessThan(30 * 60_000);
});

test('a start time in local time, as older files have it, still names its process', () => {
  const local = 'Tue Dec 1 09:30:05 2026';
  const live = { pid: 7, started: new Date(local).toUTCString().replace('GMT', 'UTC') };
  expect(isSameProcess(live, { pid: 7, started: local })).toBe(true);
  expect(isSameProcess(live, { pid: 7, started: local.replace(':05', ':06') })).toBe(false);
  expect(isSameProcess(live, { pid: 7, started: '' })).toBe(false);
  expect(isSameProcess(live, { pid: 8, started: local })).toBe(false);
});
