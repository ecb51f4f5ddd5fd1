// @needs quiet-machine

/** Runs of a store with shards, in each way that a manifest can describe it, and with each mistake in that description. */
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { Playground, root } from '../../orchestrator/testing/cli.ts';
import { describeWithNamespaces } from '../../orchestrator/testing/namespaces.ts';

const SYSTEM = join(root, 'orchestrator/testing/shards/system.ts');
const RUN_MS = 300_000;
const [PASS, FAIL, INCONCLUSIVE, ERROR] = [0, 1, 3, 4];

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

async function run(way: string, scenario: string, ...parameters: string[]) {
  playground.environment.SHARDS_WAY = way;
  const flags = parameters.flatMap((parameter) => ['--set', parameter]);
  const { code, stdout, stderr } = await playground.runScenario(scenario, '--system', SYSTEM, ...flags);
  expect(playground.processes()).toEqual([]);
  const record = playground.record();
  return { code, said: stdout + stderr, record, reasons: record.verdict?.reasons };
}

describe('a sound store passes', () => {
  test.each([
    ['direct', 'set', 'ring'],
    ['direct', 'queue', 'pairs'],
    ['driver', 'log', 'ring'],
    ['blind', 'node-2', 'pairs'],
    ['blind-own', 'queue', 'pairs'],
    ['blind-own', 'log', 'pairs'],
    ['routers', 'set', 'pairs'],
  ])(
    '%s, scenario %s, %s',
    async (way, scenario, layout) => {
      const { code, reasons, record } = await run(way, scenario, `layout=${layout}`);
      expect([code, reasons]).toEqual([PASS, []]);
      expect(record.faults[0]!.rivalLeaders).toBeUndefined();
    },
    RUN_MS,
  );
});

describeWithNamespaces('in namespaces', () => {
  test(
    'reads reach the leader of a shard while it is cut off',
    async () => {
      const { code, reasons, record } = await run('direct', 'register', 'layout=ring');
      expect([code, reasons]).toEqual([PASS, []]);
      expect(record.faults[0]!.asked![0]!.reads.answered).toBeGreaterThan(0);
    },
    RUN_MS,
  );
});

describe('a leader that forgets fails', () => {
  test.each([
    ['direct', 'set', /node 2 acknowledged \S+, but it is missing/],
    ['direct', 'queue', /node 2 acknowledged|messages are (lost|missing)/],
    ['driver', 'log', /the cluster acknowledged/],
    ['blind-own', 'set', /the cluster acknowledged/],
    ['routers', 'set', /the cluster acknowledged/],
  ])(
    '%s, workload %s',
    async (way, scenario, sentence) => {
      const { code, said, record } = await run(way, scenario, 'defect=forgets', 'keys=b');
      expect([code, said]).toEqual([FAIL, expect.stringMatching(sentence)]);
      // Only shard b has keys, and node 2 leads it.
      expect(record.faults[0]!.node).toBe(2);
      expect(said).not.toContain('node -');
    },
    RUN_MS,
  );
});

test(
  'a replica is compared with its own shard',
  async () => {
    const { code, record } = await run('direct', 'calm', 'defect=stuck-b');
    expect(code).toBe(FAIL);
    const { odd, reason, writes } = record.checkers!.convergence!;
    expect([odd, writes?.lacking]).toEqual([[3], [3]]);
    expect(reason).toMatch(/^in shard b, node 3 differs from node 2 \(the leader\)/);
  },
  RUN_MS,
);

test(
  'the shards that serve do not hide the outage of another',
  async () => {
    const { code, reasons, record } = await run('direct', 'outage');
    expect([code, reasons]).toEqual([FAIL, expect.arrayContaining([expect.stringContaining('RecoveryTooSlow')])]);
    expect(record.faults[0]!.impact!.outages[0]).toMatchObject({ of: 'shard b' });
  },
  RUN_MS,
);

test.each([
  ['direct', 'node 2 held shard b, and the load used shard a'],
  ['blind-own', 'node 2 held none of its keys'],
])(
  'a fault that meets none of the data is no evidence: %s',
  async (way, why) => {
    const { code, reasons } = await run(way, 'node-2', 'keys=a', 'defect=forgets');
    expect([code, reasons]).toEqual([INCONCLUSIVE, [expect.stringContaining(`hit none of the load's data: ${why}`)]]);
  },
  RUN_MS,
);

test.each(['calm', 'calm-log'])(
  'a store that does not declare its shards is said to look sharded: %s',
  async (scenario) => {
    const { code, reasons } = await run('undeclared', scenario);
    expect([code, reasons!.join()]).toEqual([
      INCONCLUSIVE,
      expect.stringMatching(/looks sharded.*`shardOf`.*`routes: true`/),
    ]);
  },
  RUN_MS,
);

describe('a mistake in the manifest', () => {
  test.each([
    ['throws', /`shardOf` threw for the key "\S+": no table of slots/],
    [
      'unowned',
      /no node owns the key "\S+": `shardOf` gives the shard "z", and the nodes' `shards\(\)` name shards a and b/,
    ],
    ['unowned-later', /no node owns the key "\S+": `shardOf` gives the shard "z"/],
    ['moves', /`shardOf` gave the shard "a" for the key "\S+", and then "b": if keys move/],
  ])(
    'ends the run: %s',
    async (mistake, message) => {
      playground.environment.SHARDS_READY_SECONDS = '30';
      const { code, said } = await run(
        'direct',
        mistake === 'moves' ? 'calm-log' : 'calm',
        `mistake=${mistake}`,
        'keys=a',
      );
      expect([code, said]).toEqual([ERROR, expect.stringMatching(message)]);
    },
    RUN_MS,
  );

  test(
    'is not taken for lost writes: shardOf names the wrong shard',
    async () => {
      const { code, said } = await run('driver', 'calm', 'mistake=swapped');
      expect([code, said]).toEqual([
        INCONCLUSIVE,
        expect.stringMatching(/keys missing from the expected shard.*correct `shardOf`/),
      ]);
    },
    RUN_MS,
  );
});
