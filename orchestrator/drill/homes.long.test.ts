import { afterAll, expect, test } from '@jest/globals';
import { Playground } from '../testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

test.each([
  [[], true],
  [['--system', 'kv'], false],
  [['--backend', 'kubernetes'], false],
])('with the flags %j, the drills of `lines` are among all: %s', async (flags, isAmong) => {
  const { stdout } = await playground.run('drill', '--all', '--list', ...flags);
  expect(stdout).toContain('KvNoLeader');
  expect(/^MessageLost +messages\/drills\/lost /m.test(stdout)).toBe(isAmong);
});

test.each([
  ['RegressionOver10Percent', 'gate'],
  ['ScaleFitPoor', 'scale'],
])('%s has no drill, and the message says why', async (alert, command) => {
  const { code, stderr } = await playground.run('drill', alert);
  expect(stderr).toContain(`gameday ${command}\`, so no scenario can make it fire`);
  expect(code).toBe(2);
});
