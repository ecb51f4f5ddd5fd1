// @needs quiet-machine

/** The key-value store through a whole run with a fault. */
import { afterAll, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

test('a leader that is cut off is replaced, and the history stays linearizable', async () => {
  const { code } = await playground.runScenario('kv/leader-partition', '--ci');
  const { verdict, checkers, faults } = playground.record();
  expect(verdict).toMatchObject({ result: 'pass', reasons: [] });
  expect(faults).toHaveLength(1);
  expect(checkers!.linearizability).toMatchObject({ linearizable: true });
  expect(code).toBe(0);
  expect(playground.processes()).toEqual([]);
});

test('the short soak passes through a kill, a pause and a partition, and no alert is called forbidden', async () => {
  const { code, stderr } = await playground.runScenario('kv/soak', '--ci');
  const { verdict, faults, load } = playground.record();
  expect(verdict).toMatchObject({ result: 'pass', reasons: [] });
  expect(faults.map(({ kind }) => kind)).toEqual(['kill', 'pause', 'partition']);
  expect(load!.segmentEnds).toHaveLength(2);
  expect(stderr).toMatch(/TargetMissing fires, allowed: it may fire during kills.*TargetMissing is resolved/s);
  expect(stderr).not.toContain('FORBIDDEN');
  expect(code).toBe(0);
}, 600_000);
