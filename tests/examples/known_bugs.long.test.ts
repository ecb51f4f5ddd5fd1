// @needs quiet-machine

/** The scenarios of `docs/known-bugs.md`: each shows its bug, and passes on what mends it, if anything does. */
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

const ETCD = 'examples/etcd';
const NATS = 'examples/nats';
const LOST = 'AcknowledgedWriteLost: ';

describe.each([
  ['etcd-skipped-write', ETCD, 'NotConverged: ', 'version=3.5.5'],
  ['etcd-lost-write', ETCD, LOST, 'version=3.5.5'],
  ['nats-power-failure', NATS, LOST, 'sync_interval=always'],
  ['postgres-g2-item', 'examples/postgres', 'IsolationViolated: ', 'version=13.2'],
  ['redis-failover', 'examples/redis', LOST, 'wait=2'],
  ['etcd-lost-rename', ETCD, 'node 0 differs from the majority at index', undefined],
  ['nats-no-leader', NATS, 'catchup aborted, no leader for stream', 'sync_interval=always'],
  ['nats-slow-catch-up', NATS, 'no node has changed for', undefined],
  ['nats-lost-purge', NATS, 'failed to purge stream', undefined],
  ['zookeeper-log-gap', 'benchmarks/search/published/zookeeper', 'Committed proposal cached out of order', undefined],
])('%s', (name, home, symptom, mend) => {
  const scenario = join(import.meta.dirname, 'known_bugs', `${name}.yaml`);
  const manifest = join(import.meta.dirname, '../..', home, 'system.ts');
  const run = (...flags: string[]) => playground.run('run', scenario, '--system', manifest, ...flags);

  testWithDisks(
    `fails with "${symptom}"`,
    async () => {
      let ended = await run();
      for (let runs = 1; runs < RUNS_MAX && ended.code === 0; runs++) ended = await run();
      expect(ended).toMatchObject({ code: 1, stdout: expect.stringContaining(symptom) });
    },
    TEST_MS,
  );

  if (mend === undefined) return;
  testWithDisks(
    `passes with --set ${mend}`,
    async () => {
      expect(await run('--set', mend)).toMatchObject({ code: 0 });
    },
    TEST_MS,
  );
});
