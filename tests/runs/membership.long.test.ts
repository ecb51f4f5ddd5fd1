// @needs quiet-machine

/** Whole runs that add, remove and replace nodes of a small store, with sound and with broken hooks. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { Playground, portForUp } from '../../orchestrator/testing/cli.ts';
import { clubHome } from '../../orchestrator/testing/club/home.ts';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

const loadOf = (seconds: number) => `load: { workload: set, rate: 10/s, duration: ${seconds}s, send_to: any }`;
const safely = (seconds: number, ...faults: string[]) =>
  `judge: safety\n${loadOf(seconds)}\nfaults: [${faults.join(', ')}]`;
const system = (lines: string, fields?: string) => [
  '--system',
  clubHome(join(playground.directory, 'home'), lines, fields),
];
const withHooks = (hooks: string) => `...servers, connect, membership: { ...membership, ${hooks} }`;
const logOf = (name: string) => readFileSync(join(playground.runDirectory, 'logs', `${name}.log`), 'utf8');
const reasons = () => playground.record().verdict!.reasons.join('\n');

test('nodes come and go under load: none is missed, and only members are written to and read', async () => {
  const lines = `${loadOf(40)}
faults:
  - { name: grows, at: 2s, add: node }
  - { name: shrinks, after: grows, remove: node:0 }
  - { name: dies, after: shrinks, replace: node:1, as: dead }
criteria: [{ alert: TargetMissing, expect: silent }]`;
  const { code } = await playground.runScenario('only', ...system(lines));
  const { verdict, checkers, nodes, exits, faults } = playground.record();
  expect([verdict!.reasons, code, exits]).toEqual([[], 0, undefined]);
  expect(faults.map(({ node, healthAfter }) => [node, healthAfter?.replace(/^(\d)\/\1$/, 'all')])).toEqual([
    [3, 'all'],
    [0, 'all'],
    [1, 'all'],
  ]);
  expect(nodes.map(({ isOutside }) => isOutside)).toEqual([true, undefined, undefined, undefined]);
  expect(checkers!.convergence).toMatchObject({ converged: true, nodes: [1, 2, 3] });
  expect(logOf('node_3')).toContain('as a member');
  expect(logOf('node_3') + logOf('node_1')).not.toMatch(/write (?!gameday-probe)\S+ as a stranger/);
  expect(readdirSync(join(playground.runDirectory, 'nodes'))).toContain('node_1.replaced-1');
});

test.each(['add: node', 'replace: any'])('%s fails the run if the new node lacks the data', async (change) => {
  const flags = system(
    safely(15, `{ name: joins, at: 3s, ${change} }`),
    '...servers, connect, claims: { convergesWithinSeconds: 3 }',
  );
  const { code } = await playground.run('run', 'only', ...flags, '--set', 'forgetful=yes');
  const { checkers, faults } = playground.record();
  expect([code, checkers!.convergence]).toMatchObject([1, { converged: false, odd: [faults[0]!.node] }]);
});

test('a new node that cannot be read keeps the run from passing', async () => {
  const unreadable = `connect: (node) => ({ ...connect(node), ...(node.index === 3 && { readAll: () => Promise.reject(new Error('no')) }) })`;
  const flags = system(safely(15, '{ name: grows, at: 2s, add: node }'), `...servers, ${unreadable}`);
  expect(await playground.run('run', 'only', ...flags)).toMatchObject({ code: 3 });
  expect(reasons()).toContain('the data of the new node 3 was not compared');
});

test('the servers of a group change by commands, in namespaces', async () => {
  const call = (name: string) =>
    `(node, _, [other]) => [[process.execPath, '-e', 'fetch(process.argv[1])', 'http://' + addressOf(other) + '/${name}/' + addressOf(node)]]`;
  const clerks = `{ ...servers, nodes: 2, membership: { ...membership, join: ${call('add')}, leave: ${call('remove')} } }`;
  const fields = `network: 'isolated', groups: { clerk: ${clerks}, store: { ...servers, nodes: 2, connect } }`;
  const faults = [
    '{ name: grows, at: 1s, add: clerk }',
    '{ name: shrinks, after: grows, remove: clerk:0 }',
    '{ name: more, after: shrinks, add: store }',
  ];
  const { code } = await playground.runScenario('only', ...system(safely(40, ...faults), fields));
  const { verdict, faults: records, checkers } = playground.record();
  expect([verdict!.reasons, code]).toEqual([[], 0]);
  expect(records.map(({ effect }) => effect)).toEqual([
    'clerk 2 started empty and became ready, and the other members list it',
    expect.stringMatching(/^clerk 0 left .*, and the other members no longer list it$/),
    'node 2 started empty and became ready, and the other members list it',
  ]);
  expect(checkers!.convergence!.nodes).toEqual([0, 1, 2]);
});

describe('a change that fails leaves the run inconclusive, and nothing behind', () => {
  test.each([
    [
      'add: node',
      `join: async () => { throw new Error('it is full'); }`,
      /`membership.join` failed for node 3: it is full/,
    ],
    [
      'add: node',
      `beforeJoin: () => [['false']]`,
      /`membership.beforeJoin` failed for node 3: false exited with code 1/,
    ],
    [
      'remove: node:1',
      'withinSeconds: 5, leave: () => new Promise(() => {})',
      /`membership.leave` failed for node 1: it did not finish within 5 s/,
    ],
    [
      'replace: node:1',
      `withinSeconds: 5, join: () => [['sleep', '600']]`,
      /`membership.join` failed for node 1: sleep did not finish within 5 s/,
    ],
    [
      'remove: node:1',
      'withinSeconds: 5, leave: async () => {}',
      /`membership.isMember` did not return false for node 1 after it had left/,
    ],
    [
      'add: node',
      'withinSeconds: 5, isMember: async () => true',
      /`membership.isMember` did not return false for node 3 before the change/,
    ],
  ])('%s with %s', async (change, hooks, message) => {
    const { code } = await playground.run(
      'run',
      'only',
      ...system(safely(6, `{ name: x, at: 1s, ${change} }`), withHooks(hooks)),
    );
    expect(reasons()).toMatch(message);
    expect([code, playground.processes()]).toEqual([3, []]);
  });

  test('the last member that runs is not removed', async () => {
    const faults = [
      '{ name: dies, at: 1s, kill: node:0, heal_after: never }',
      '{ name: x, after: dies, remove: node:1 }',
    ];
    const { code } = await playground.run('run', 'only', ...system(`nodes: 2\n${safely(6, ...faults)}`));
    expect(reasons()).toContain('node 1 is the last running member');
    expect([code, playground.record().nodes[1]!.isOutside, playground.processes()]).toEqual([3, undefined, []]);
  });
});

test.each([
  ['add: node', 'join'],
  ['remove: any', 'leave'],
  ['replace: any', 'beforeJoin'],
])('Ctrl-C during %s ends its `%s`, and leaves nothing behind', async (change, hook) => {
  const hooks = `withinSeconds: 3600, ${hook}: () => { console.log('hanging'); return new Promise(() => {}); }`;
  const run = playground.start(
    'run',
    'only',
    ...system(safely(600, `{ name: x, at: 1s, ${change} }`), withHooks(hooks)),
  );
  await run.says('x: ', 120_000);
  await until(() => logOf('membership').includes('hanging'), { withinMs: 120_000 });
  run.signal('SIGINT');
  const { code } = await run.ended;
  expect(playground.record().faults[0]!.error).toContain('the run was stopped before the change was complete');
  expect([code, playground.processes()]).toEqual([130, []]);
});

test('a node of a standing cluster is replaced, running or stopped', async () => {
  const flags = system(safely(5));
  const port = portForUp();
  const members = async (index: number) => (await fetch(`http://127.0.0.1:${port + index}/members`)).json();
  expect(await playground.run('up', ...flags, '--port', String(port))).toMatchObject({ code: 0 });
  expect(await playground.run('fault', 'inject', 'replace', 'node:0', ...flags)).toMatchObject({ code: 0 });
  expect(await members(0)).toEqual([1, 2, 0].map((index) => `127.0.0.1:${port + index}`));
  await playground.run('fault', 'inject', 'kill', 'node:1', ...flags);
  expect(await playground.run('up', ...flags, '--replace', '1')).toMatchObject({ code: 0 });
  expect(await members(1)).toEqual([2, 0, 1].map((index) => `127.0.0.1:${port + index}`));
});
