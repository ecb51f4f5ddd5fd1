/** Every alert red under its fault, and through Alertmanager. That all of them are silent without one is a timed test: some judge speed. */
import { afterAll, expect, test } from '@jest/globals';
import type { DrillOutcome } from './drill/outcome.ts';
import { Playground } from './testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

test('drill --all', async () => {
  const { code, stdout } = await playground.run('drill', '--all', '--no-healthy', '--page', '--json');
  const { drills } = JSON.parse(stdout) as { drills: DrillOutcome[] };
  expect(drills.length).toBeGreaterThan(30);
  const unproven = drills.filter(({ result }) => result !== 'pass');
  expect(unproven.map(({ alert, result, reason }) => `${alert} ${result}: ${reason}`)).toEqual([]);
  expect(drills.find(({ alert }) => alert === 'KvNoLeader')?.paged?.notified).toEqual(['pager']);
  expect(code).toBe(0);
  // Half an hour on an idle machine.
}, 3_600_000);
