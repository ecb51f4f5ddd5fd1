// @needs kubernetes

/** The four systems and one of a user in a real cluster: loaded, broken and judged. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { Homes } from '../../testing/bare/home.ts';
import { type Gameday, root } from '../../testing/cli.ts';
import { ClusterPlayground, context } from './testing/cluster.ts';

const START_MS = 300_000;
let playground: ClusterPlayground;
beforeEach(() => {
  playground = new ClusterPlayground();
});
afterEach(() => playground.remove());

const scenario = (system: string, text: string) =>
  playground.file('scenario.yaml', `version: 2\nid: test\ntitle: Test\nsystem: ${system}\n${text}`);

async function passes(run: Gameday) {
  const { code, stdout, stderr } = await run.ended;
  expect(`${stderr}${stdout}`).toContain('✔ PASS');
  expect(code).toBe(0);
  expect(await playground.left()).toEqual([]);
  return playground.record();
}

test('kv: the leader is killed under load, stays down, and comes back with its data', async () => {
  const namespace = await playground.makeNamespace();
  const pods = async () =>
    (await playground.kubectl.list<Pod>(['pods', '--selector=gameday/role=node'])).map(
      ({ status }) => status!.containerStatuses![0]!.containerID,
    );
  const run = playground.deploy('kv/leader-kill', '--namespace', namespace);
  await run.says('running for', START_MS);
  const before = await pods();
  await run.says('nodes ready after');
  const after = await pods();
  const record = await passes(run);

  const { node } = record.faults[0]!;
  expect(before.map((uid, index) => uid !== after[index])).toEqual([0, 1, 2].map((index) => index === node));
  expect(record.verdict?.criteria.find(({ alert }) => alert === 'TargetMissing')).toMatchObject({
    result: 'pass',
    expect: 'firing',
  });
  expect(record.checkers?.durability?.writes).toBeGreaterThan(1000);
  // Both lives are in the log, and the first had no time to stop in order.
  const log = readFileSync(join(playground.runDirectory, `logs/node_${node}.log`), 'utf8');
  expect(log.match(/"msg":"listening"/g)).toHaveLength(2);
  expect(log).not.toContain('SIGTERM');
  expect(readFileSync(join(playground.runDirectory, 'kubernetes.yaml'), 'utf8')).not.toContain('GAMEDAY_SECRET');
  // A namespace that was there before stays.
  expect((await playground.kubectl.get('namespace', namespace))!.metadata.deletionTimestamp).toBeUndefined();
  expect((await playground.run('recheck')).code).toBe(0);
});

test('avalanche: a pod with a fifth of the nodes is killed under load', async () => {
  const file = scenario(
    'avalanche',
    `nodes: 25
host_nodes: 5
load: { script: avalanche/transactions.ts, rate: 10/s, duration: 45s, deadline: 20s }
settle: 15s
objectives: { availability: 99%, recovery: 30s }
faults: [{ name: dies, at: 10s, kill: node:1, heal_after: 10s }]
criteria:
  - { alert: TargetMissing, expect: firing, during: dies }
  - { alert: AvalanchePeersAway, expect: firing, during: dies }
  - { alert: AvalancheLagging, expect: silent, outside: faults }
  - { alert: AvalancheOverloaded, expect: silent, outside: faults }
`,
  );
  const { nodes, kubernetes } = await passes(playground.deploy(file));
  expect(nodes).toHaveLength(5);
  expect(kubernetes!.cleanUp).toBeUndefined();
});

test('counter: one of three NATS servers is killed', async () => {
  const file = scenario(
    'counter',
    `groups: { nats: 3 }
load: { script: counter/steady.ts, rate: 20/s, duration: 35s, deadline: 15s }
objectives: { availability: 99%, recovery: 30s }
faults: [{ name: dies, at: 5s, kill: nats:1, heal_after: 8s }]
criteria: [{ alert: others, expect: silent, outside: faults }]
`,
  );
  await passes(playground.deploy(file));
});

test('graph: a node is paused, and the relay restarted', async () => {
  const file = scenario(
    'graph',
    `load: { script: graph/steady.ts, rate: 20/s, duration: 40s, deadline: 15s }
objectives: { availability: 99%, recovery: 30s }
faults:
  - { name: sleeps, at: 3s, pause: node:0, heal_after: 10s }
  - { name: again, at: 20s, restart: relay, heal_after: 2s }
criteria:
  - { alert: TargetMissing, expect: firing, during: sleeps }
  - { alert: others, expect: silent, outside: faults }
`,
  );
  await passes(playground.deploy(file));
});

test('a node that loses writes fails the run', async () => {
  const file = scenario(
    'kv',
    `load: { script: kv/steady.ts, rate: 50/s, duration: 12s }
faults: [{ name: loses, at: 2s, misbehave: all, as: lose-writes, heal_after: 5s }]
`,
  );
  expect((await playground.deploy(file).ended).code).toBe(1);
  expect(playground.record().verdict?.criteria.find(({ alert }) => alert === 'AcknowledgedWriteLost')?.result).toBe(
    'fail',
  );
});

test.each([
  ['unexpectedly lost its pod', 3, 'delete pod kv-2'.split(' ')],
  ['exited with code 137', 1, ['exec', 'kv-2', '--', 'sh', '-c', 'kill -KILL -1']],
])('a node that %s comes back, and the run ends with code %d', async (how, code, words) => {
  const namespace = await playground.makeNamespace();
  const file = scenario(
    'kv',
    // Only a pod that a fault may strike shares its processes, and so has a program that is not process 1.
    'load: { script: kv/steady.ts, rate: 20/s, duration: 25s }\nfaults: [{ name: naps, at: 22s, pause: node:0, heal_after: 1s }]\ncriteria: [{ alert: NotLinearizable, expect: silent }, { alert: others, not_judged: they may fire or not }]',
  );
  const run = playground.deploy(file, '--namespace', namespace);
  await run.says('running for', START_MS);
  // The shell may end with its container.
  await playground.kubectl.run(words).catch(() => undefined);
  expect((await run.ended).code).toBe(code);
  expect(playground.record().verdict!.reasons).toContainEqual(expect.stringContaining(`node 2 ${how}`));
  expect(run.said).toContain('3 nodes have the same state');
});

test('the filter cuts the leader off', async () => {
  const file = scenario(
    'kv',
    `load: { script: kv/steady.ts, rate: 50/s, duration: 35s }
objectives: { availability: 99%, recovery: 30s }
faults: [{ name: cut, at: 5s, partition: leader, heal_after: 15s }]
criteria:
  - { alert: KvFollowerLagging, expect: firing, during: cut }
  - { alert: TargetMissing, expect: silent }
  - { alert: others, expect: silent, outside: faults }
`,
  );
  await passes(playground.deploy(file));
});

test('the filter delays the packets between all nodes', async () => {
  const file = scenario(
    'kv',
    `load: { script: kv/steady.ts, rate: 20/s, duration: 25s }
faults: [{ name: slow, at: 2s, latency: all, delay: 20ms, heal_after: 8s }]
`,
  );
  await passes(playground.deploy(file));
});

test("a user's system that has pods and no `start`", async () => {
  const homes = new Homes();
  const manifest = homes.file(
    'own',
    `export default { version: 1, name: 'bare', title: 'Answers', nodes: { default: 2, min: 1, max: 3 }, ports: [{ name: 'http', first: 8000 }],
      paths: { ready: '/ready' }, faults: ['kill'], environment: { BARE_PATH: '/' }, defaultScenario: 'dies', files: { rules: [] } };`,
  );
  const home = dirname(manifest);
  const folder = join(home, 'deploy/kubernetes/systems/bare');
  mkdirSync(folder, { recursive: true });
  const nodes = readFileSync(join(root, 'deploy/kubernetes/systems/counter/nodes.yaml'), 'utf8')
    .replace(
      /command: .*/,
      `command: [node, --eval, "http.createServer((_, response) => response.end('ok')).listen(8000)"]`,
    )
    .replaceAll('counter', 'bare')
    .replaceAll('7100', '8000');
  writeFileSync(join(folder, 'nodes.yaml'), nodes);
  writeFileSync(join(folder, 'pod.yaml'), readFileSync(join(root, 'deploy/kubernetes/pod/stateful_set.yaml')));
  writeFileSync(
    join(folder, 'kustomization.yaml'),
    'resources: [nodes.yaml]\npatches: [{ path: pod.yaml, target: { kind: StatefulSet } }]\n',
  );
  writeFileSync(
    join(home, 'scenarios/dies.yaml'),
    `version: 2
id: dies
title: Dies
system: bare
load: { script: steady.ts, rate: 5/s, duration: 20s }
objectives: { recovery: 20s }
faults: [{ name: dies, at: 2s, kill: any, heal_after: 3s }]
`,
  );
  await passes(playground.deploy('--system', manifest)).finally(() => homes.remove());
});

test('a drill runs in pods', async () => {
  const flags = ['--no-healthy', '--backend', 'kubernetes', '--context', context];
  const { code, stdout, stderr } = await playground.run('drill', 'TargetMissing', ...flags);
  expect({ code, said: `${stderr}${stdout}` }).toMatchObject({ code: 0 });
  const { backend, verdict } = playground.record();
  expect(backend).toBe('kubernetes');
  expect(verdict!.criteria.find(({ alert }) => alert === 'TargetMissing')).toMatchObject({
    expect: 'firing',
    result: 'pass',
  });
});
