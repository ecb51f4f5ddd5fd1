import { afterAll, expect, test } from '@jest/globals';
import { Playground } from '../../testing/cli.ts';
import type { DrillOutcome } from '../outcome.ts';

/**
 * Defines the test that every alert of a system fires under its fault, and goes through Alertmanager. That all of them are silent without a
 * fault needs a fast machine: some judge speed.
 * @param paging one of its alerts that has to reach the pager
 */
export function testDrills(system: string, paging: string): void {
  const playground = new Playground();
  afterAll(() => playground.remove());

  test(`drill --all --system ${system}`, async () => {
    const words = ['--all', '--system', system, '--no-healthy', '--page', '--json'];
    const { code, stdout } = await playground.run('drill', ...words);
    const { drills } = JSON.parse(stdout) as { drills: DrillOutcome[] };
    const listed = JSON.parse((await playground.run('drill', '--list', '--json')).stdout) as { drills: DrillOutcome[] };
    const ofSystem = listed.drills.filter(({ scenario }) => scenario.startsWith(`${system}/`));
    expect(drills.map(({ alert }) => alert)).toEqual(ofSystem.map(({ alert }) => alert));
    const unproven = drills.filter(({ result }) => result !== 'pass');
    expect(unproven.map(({ alert, result, reason }) => `${alert} ${result}: ${reason}`)).toEqual([]);
    expect(drills.find(({ alert }) => alert === paging)?.paged?.notified).toEqual(['pager']);
    expect(code).toBe(0);
  }, 3_600_000);
}
