// @needs quiet-machine

/** A short manifest with a set-up and an exporter as its sidecar, by the command line. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { testOnLinux } from '../../basics/testing/needs.ts';
import { until } from '../../basics/until.ts';
import { readRegistry } from '../../orchestrator/programs/process/registry.ts';
import { Homes } from '../../orchestrator/testing/bare/home.ts';
import { Playground, portForUp } from '../../orchestrator/testing/cli.ts';

const manifest = (setUp: string) => `
const serve = (port, text) => [process.execPath, '--eval',
  \`require('http').createServer((_, answer) => answer.end(\${JSON.stringify(text)})).listen(\${port}, '127.0.0.1')\`];
export default {
  version: 1,
  name: 'watched',
  nodes: 2,
  ports: [{ name: 'http', first: 8000 }, { name: 'metrics', first: 9000 }],
  setUp: () => [${setUp}],
  start: ({ ports }) => serve(ports.http, 'ok'),
  sidecars: { exporter: ({ ports }) => serve(ports.metrics, 'watched_up 1\\n') },
  paths: { ready: '/' },
  metrics: { path: '/metrics', port: 'metrics' },
  environment: { BARE_PATH: '/' },
};`;
const SCENARIO =
  'version: 2\nid: watched\ntitle: Watched\nsystem: watched\nload: { script: steady.ts, rate: 10/s, duration: 15s }\nsettle: 5s\n';

const homes = new Homes();
const file = homes.file('watched', manifest(''));
const scenario = join(dirname(file), 'scenarios/watched.yaml');
writeFileSync(scenario, `${SCENARIO}criteria: [{ alert: TargetMissing, expect: silent }]\n`);

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());
afterAll(() => homes.remove());

const pidIn = (folder: string, name: string) =>
  readRegistry(join(folder, 'processes.json'))?.processes.find((process) => process.name === name)?.pid;

/** A file in the folder of the standing cluster. */
const standing = (name: string) =>
  globSync(`homes/*/up/watched/${name}`, { cwd: playground.directory, absolute: true })[0];

async function runUnderLoad() {
  const run = playground.start('run', '--system', file, scenario);
  await run.says('nodes ready');
  await until(() => playground.record().load !== null);
  return run;
}

test('an exporter that dies under load is named, and the run fails', async () => {
  const run = await runUnderLoad();
  process.kill(pidIn(playground.runDirectory, 'exporter of node 1')!, 'SIGKILL');
  expect((await run.ended).code).toBe(1);
  expect(run.said).toContain('exporter of node 1 was unexpectedly killed by SIGKILL');
  expect(playground.record().verdict!.reasons.join()).toContain('TargetMissing');
}, 180_000);

testOnLinux(
  'a node and a sidecar that die after `resume` has taken them over fail the run',
  async () => {
    const run = await runUnderLoad();
    await until(() => existsSync(join(playground.runDirectory, 'resume.json')));
    run.signal('SIGKILL');
    await run.ended;
    const resumed = playground.start('resume', playground.runDirectory);
    await resumed.says('running for');
    const names = ['exporter of node 0', 'node 1'];
    for (const name of names) process.kill(pidIn(playground.runDirectory, name)!, 'SIGKILL');
    expect((await resumed.ended).code).toBe(1);
    const { exits = [] } = playground.record();
    expect(exits.map(({ name }) => name).sort()).toEqual(names);
  },
  180_000,
);

testOnLinux(
  '`resume` takes the sidecars over, and ends them',
  async () => {
    const run = await runUnderLoad();
    await until(() => existsSync(join(playground.runDirectory, 'resume.json')));
    run.signal('SIGKILL');
    await run.ended;
    const resumed = await playground.run('resume', playground.runDirectory);
    expect(resumed.stdout + resumed.stderr).toContain('2 of 2 nodes ready');
    expect(playground.record().verdict).toMatchObject({ result: expect.not.stringMatching('fail') });
    expect(playground.processes()).toEqual([]);
  },
  180_000,
);

test('`status` shows the sidecars, and a node that has lost one is not ready', async () => {
  expect((await playground.run('up', '--system', file, '--port', String(portForUp()))).code).toBe(0);
  process.kill(pidIn(dirname(standing('processes.json')!), 'exporter of node 1')!, 'SIGKILL');
  const { stdout } = await playground.run('status', 'watched');
  expect(stdout).toMatch(/node 0 .* \d+ +ready\n {2}exporter +\d+ +ready\nnode 1 .* not ready\n {2}exporter +– +gone/);
}, 180_000);

testOnLinux.each(['SIGINT', 'SIGKILL'] as const)(
  'no set-up outlives %s and `down --all`',
  async (signal) => {
    const hanging = homes.file(signal, manifest("['sh', '-c', 'echo waiting; sleep 600']"));
    const up = playground.start('up', '--system', hanging, '--port', String(portForUp()));
    const log = await until(() => standing('logs/node_0.log'), { what: () => `the set-up after "${up.said}"` });
    await until(() => readFileSync(log, 'utf8').includes('waiting'));
    up.signal(signal);
    const { code } = await up.ended;
    expect([code, playground.processes().length > 0]).toEqual(signal === 'SIGINT' ? [130, false] : [null, true]);
    await playground.run('down', '--all');
    expect(playground.processes()).toEqual([]);
  },
  180_000,
);
