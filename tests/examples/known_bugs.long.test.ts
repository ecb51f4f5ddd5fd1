// @needs quiet-machine

/** The scenarios that `gameday search` has shrunk for `docs/known-bugs.md`: each shows its bug, and passes on what mends it. */
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect } from '@jest/globals';
import { testWithDisks } from '../../orchestrator/programs/disk/testing/needs.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

/** The bugs are races. One that shows in half of the runs is missed by all of these once in a thousand times. */
const RUNS_MAX = 10;
const TEST_MS = 1_800_000;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

describe.each([
  ['etcd-skipped-write', 'etcd', 'NotConverged', 'version=3.5.5'],
  ['etcd-lost-write', 'etcd', 'AcknowledgedWriteLost', 'version=3.5.5'],
  ['nats-power-failure', 'nats', 'AcknowledgedWriteLost', 'sync_interval=always'],
  ['postgres-g2-item', 'postgres', 'IsolationViolated', 'version=13.2'],
  ['redis-failover', 'redis', 'AcknowledgedWriteLost', 'wait=2'],
])('%s', (name, example, alert, mend) => {
  const scenario = join(import.meta.dirname, 'known_bugs', `${name}.yaml`);
  const manifest = join(import.meta.dirname, '../../examples', example, 'system.ts');
  const run = (...flags: string[]) => playground.run('run', scenario, '--system', manifest, ...flags);

  testWithDisks(
    `fails by ${alert}`,
    async () => {
      let ended = await run();
      for (let runs = 1; runs < RUNS_MAX && ended.code === 0; runs++) ended = await run();
      expect(ended).toMatchObject({ code: 1, stdout: expect.stringContaining(`${alert}: `) });
    },
    TEST_MS,
  );

  testWithDisks(
    `passes with --set ${mend}`,
    async () => {
      expect(await run('--set', mend)).toMatchObject({ code: 0 });
    },
    TEST_MS,
  );
});
