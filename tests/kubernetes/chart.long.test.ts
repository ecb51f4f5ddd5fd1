// @needs kubernetes helm

/** A team's chart, from `init` to a verdict, in a cluster that has nothing of Gameday. */
import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { ClusterPlayground, context } from '../../orchestrator/backends/kubernetes/testing/cluster.ts';

/** The scenario that `init` writes ends with its criteria. */
const MORE = `  - { alert: ShopSlow, not_judged: the machine may be busy }
faults:
  - { name: far, at: 3s, latency: shop-database, delay: 30ms, heal_after: 4s }
`;

const playground = new ClusterPlayground();
afterAll(() => playground.remove());

test('the chart runs as it is, withstands a slow database, and leaves nothing behind', async () => {
  const home = join(playground.directory, 'shop');
  const scenario = join(home, 'scenarios/orders.yaml');
  cpSync(join(import.meta.dirname, 'testing/shop'), home, { recursive: true });
  playground.environment.GAMEDAY_IMAGE = '';
  expect(await playground.run('init', home)).toMatchObject({ code: 0 });
  appendFileSync(scenario, MORE);

  const flags = ['--system', join(home, 'system.ts'), '--context', context, '--duration', '14s'];
  const { stdout, stderr } = await playground.runScenario(scenario, ...flags);
  expect(stdout + stderr).toContain('✔ PASS');
  expect(stdout + stderr).toContain('the seal holds');
  // The shop calls its database by a ClusterIP.
  expect(stdout).toMatch(/far: \d+ packets were delayed/);
  expect(await playground.left()).toEqual([]);
});
