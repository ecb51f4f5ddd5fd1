import { afterAll, expect, test } from '@jest/globals';
import { Playground } from '../../testing/cli.ts';
import type { DrillOutcome } from '../outcome.ts';

/**
 * Defines the tests that every alert of a system fires under its fault, and goes through Alertmanager. That all of them are silent without a
 * fault needs a fast machine: some judge speed. Each scenario is a test of its own, so that it fits into a turn of CI.
 * @param paging one of its alerts that has to reach the pager
 */
export async function testDrills(system: string, paging: string): Promise<void> {
  const playground = new Playground();
  afterAll(() => playground.remove());
  const listed = JSON.parse((await playground.run('drill', '--list', '--json')).stdout) as { drills: DrillOutcome[] };
  const ofSystem = listed.drills.filter(({ scenario }) => scenario.startsWith(`${system}/`));
  if (!ofSystem.some(({ alert }) => alert === paging)) throw new Error(`${system} has no drill of ${paging}`);

  test.each([...Map.groupBy(ofSystem, ({ scenario }) => scenario)])(
    '%s',
    async (_, ofScenario) => {
      const alerts = ofScenario.map(({ alert }) => alert);
      const words = [...alerts, '--system', system, '--no-healthy', '--page', '--json'];
      const { code, stdout } = await playground.run('drill', ...words);
      const { drills } = JSON.parse(stdout) as { drills: DrillOutcome[] };
      expect(drills.map(({ alert }) => alert)).toEqual(alerts);
      const unproven = drills.filter(({ result }) => result !== 'pass');
      expect(unproven.map(({ alert, result, reason }) => `${alert} ${result}: ${reason}`)).toEqual([]);
      for (const { paged } of drills.filter(({ alert }) => alert === paging))
        expect(paged?.notified).toEqual(['pager']);
      expect(code).toBe(0);
    },
    900_000,
  );
}
