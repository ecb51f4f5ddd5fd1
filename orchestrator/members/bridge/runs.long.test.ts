// @needs quiet-machine

/** Whole runs and standing clusters of a system with `connect`. */
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { Playground, portForUp } from '../../testing/cli.ts';
import { linesHome } from '../../testing/lines/home.ts';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

/** The flags for a system whose only scenario has these lines. */
function system(connection: string, lines = ''): string[] {
  const head = 'version: 2\nid: only\ntitle: A test\nsystem: lines\nload: { workload: set, rate: 20/s, duration: 14s }';
  return ['--system', linesHome(join(playground.directory, 'home'), connection, { only: `${head}\n${lines}\n` })];
}

/** A connection that does this before the hundredth write of the load. */
function atWrite100(action: string): string {
  const counted = `(globalThis.writes = (globalThis.writes ?? 0) + Number(!key.startsWith('gameday-probe-')))`;
  return `{ ...good, write(key, value) { if (${counted} === 100) ${action}; return good.write(key, value); } }`;
}

const block = (ms: number) => `Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${ms})`;
const resultOf = (alert: string) => playground.record().verdict!.criteria.find((each) => each.alert === alert)?.result;

test('a promotion beside a leader that stays fails the run, and its fault never recovers', async () => {
  const fault = 'faults: [{ name: split, at: 2s, operate: follower, as: promote }]';
  const { code } = await playground.run('run', 'only', ...system('good', fault));
  expect([code, resultOf('TwoLeaders')]).toEqual([1, 'fail']);
  expect(playground.record().faults[0]).toMatchObject({ node: 1, healthAfter: '2/2', rivalLeaders: [0, 1] });
  expect(playground.record().faults[0]!.error).toMatch(
    /not recovered .*: node 0 and node 1 each claim to be the leader$/,
  );
});

test('after the death of the leader, the service has recovered with the first write of its successor', async () => {
  const faults = `faults:
  - { name: dies, at: 3s, kill: leader, heal_after: never }
  - { name: promote, after: dies, wait: 2s, operate: any, as: promote }`;
  await playground.run('run', 'only', ...system('good', faults));
  const [dies, promote] = playground.record().faults;
  expect(dies).toMatchObject({ node: 0 });
  expect(dies!.serviceRecoveredAt).toBeGreaterThan(promote!.injectedAt!);
  expect([resultOf('TwoLeaders'), resultOf('ImpossibleRead')]).toEqual(['pass', 'pass']);
});

test('an operation that the connection lacks ends the run before its load', async () => {
  const fault = 'faults: [{ name: x, at: 2s, operate: any, as: promot }]';
  const { code, stdout, stderr } = await playground.run('run', 'only', ...system('good', fault));
  expect([code, playground.record().load]).toEqual([4, null]);
  expect(stdout + stderr).toContain('the fault "x" runs "promot", but the operations are promote');
});

test.each([
  ['ends the process', 'process.exit(0)', 'exited with code 0'],
  ['blocks for good', block(Number.POSITIVE_INFINITY), 'no longer answers'],
])('a driver that %s under load ends the run without a verdict', async (_, action, message) => {
  const { code, stdout, stderr } = await playground.run('run', 'only', ...system(atWrite100(action)));
  expect(stdout + stderr).toContain(`${message}. This says nothing about the system`);
  expect(playground.record()).toMatchObject({ error: { code: 'BRIDGE_FAILED' } });
  expect([code, playground.record().verdict, playground.processes()]).toEqual([4, undefined, []]);
});

test('a driver that blocks for 7 s makes the run inconclusive, although an objective is missed', async () => {
  const objectives = 'objectives: { availability: 100%, write_p99: 500ms }';
  const { code } = await playground.run('run', 'only', ...system(atWrite100(block(7000)), objectives));
  const { reasons, failures } = playground.record().verdict!;
  expect([code, failures]).toEqual([3, 0]);
  expect(reasons).toContainEqual(expect.stringMatching(/^the bridge's event loop was blocked for/));
  expect(reasons).toContainEqual(expect.stringMatching(/; but the bridge's event loop was blocked/));
});

test('too few connections for a slow node make the run inconclusive, although operations fail', async () => {
  playground.environment.GAMEDAY_BRIDGE_CONNECTIONS = '1';
  const slow =
    '{ ...good, write: (...entry) => new Promise((go) => setTimeout(go, 200)).then(() => good.write(...entry)) }';
  const { code } = await playground.run('run', 'only', ...system(slow, 'objectives: { availability: 100% }'));
  const { reasons, failures } = playground.record().verdict!;
  expect([code, failures]).toEqual([3, 0]);
  expect(reasons).toContainEqual(expect.stringMatching(/; but .*the bridge/));
  expect(playground.record().bridge!.bottleneck).toMatch(/GAMEDAY_BRIDGE_CONNECTIONS \(now 1\)|event loop/);
});

test('a killed run is resumed with its bridge', async () => {
  const run = playground.start('run', 'only', ...system('good'));
  await run.says('running for');
  await until(() => playground.record().load !== null);
  const { bridge, id } = playground.record();
  run.signal('SIGKILL');
  await run.ended;
  await playground.run('resume', id);
  expect(playground.record()).toMatchObject({ bridge, pauses: [expect.anything()] });
  expect([resultOf('TwoLeaders'), resultOf('AcknowledgedWriteLost')]).toEqual(['pass', 'pass']);
  expect(playground.processes()).toEqual([]);
});

test('a standing cluster has roles, takes faults and runs, and says when its bridge is gone', async () => {
  const flags = system('good');
  const port = portForUp();
  const status = async () => JSON.parse((await playground.run('status', ...flags, '--json')).stdout).systems[0];
  expect(await playground.run('up', ...flags, '--port', String(port))).toMatchObject({ code: 0 });
  expect(await status()).toMatchObject({ nodes: [{ roles: ['leader'] }, { roles: [] }], bridge: { ready: true } });

  await playground.run('run', 'only', ...flags, '--targets', `http://127.0.0.1:${port},http://127.0.0.1:${port + 1}`);
  expect([resultOf('TwoLeaders'), resultOf('AcknowledgedWriteLost')]).toEqual(['pass', 'pass']);

  const promote = ['fault', 'inject', 'operate', 'follower', '--as', 'promote', ...flags];
  expect(await playground.run(...promote)).toMatchObject({ code: 0 });
  expect(await status()).toMatchObject({ nodes: [{ roles: ['leader'] }, { roles: ['leader'] }] });

  expect((await playground.run('status', ...flags)).stdout).toContain('node 0 and node 1 each claim to be the leader');

  process.kill((await status()).bridge.pid, 'SIGKILL');
  await until(async () => (await status()).bridge.pid === null);
  expect((await playground.run('status', ...flags)).stdout).toContain('the nodes cannot be queried without the bridge');
  expect(await playground.run(...promote)).toMatchObject({
    code: 4,
    stderr: expect.stringContaining('is not running'),
  });
  await playground.run('down', ...flags);
  expect(playground.processes()).toEqual([]);
});
