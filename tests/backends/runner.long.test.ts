// @needs kubernetes

/** What has to cross the link between the command and the runner's pod, with a user's own system. */
import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { DEFECTS, type Defect } from './testing/defects.ts';
import { type Place, storeIn, writeHome } from './testing/home.ts';
import { kubernetes } from './testing/kubernetes.ts';

const START_MS = 300_000;
let playground: Playground;
let home: string;
beforeEach(() => {
  playground = new Playground();
  home = join(playground.directory, 'store');
});
afterEach(() => playground.remove());

/** Plants the defect, and returns the arguments of `run`. `fields` are added to the manifest. */
async function planted(name: string, change: Partial<Defect> = {}, fields = ''): Promise<string[]> {
  const defect = { ...DEFECTS.find((each) => each.name === name)!, ...change };
  const place: Place = { ...kubernetes, prepare: async (store) => fields + (await kubernetes.prepare(store)) };
  return [...(await writeHome(place, storeIn(home, defect, true))), ...kubernetes.flags!];
}

test('the live page and `watch` show the run, and Ctrl-C gives a verdict', async () => {
  const run = playground.start('run', ...(await planted('dead-worker', { seconds: 600 })));
  await run.says('WorkerDead', START_MS);
  const [, url] = /live +(http\S+)/.exec(run.said)!;
  let page = '';
  const events = await fetch(new URL('/events', url), { signal: AbortSignal.timeout(60_000) });
  for await (const piece of events.body!.pipeThrough(new TextDecoderStream())) {
    page += piece;
    if (page.includes('A node has no worker')) break;
  }
  expect(page).toContain('A node has no worker');
  const watch = playground.start('watch');
  await watch.says('node 0 ready');
  await watch.says('WorkerDead');
  watch.signal('SIGINT');
  run.signal('SIGINT');
  expect((await run.ended).code).toBe(130);
  const { verdict, kubernetes: left } = playground.record();
  expect(verdict).toMatchObject({
    result: 'fail',
    reasons: expect.arrayContaining([expect.stringContaining('WorkerDead')]),
  });
  expect(left!.cleanUp).toBeUndefined();
});

test('--fail-fast ends the load at the first forbidden alert', async () => {
  const { code } = await playground.run('run', ...(await planted('dead-worker', { seconds: 600 })), '--fail-fast');
  const { cutShort, load } = playground.record();
  expect({ code, cutShort }).toMatchObject({ code: 1, cutShort: { alert: 'WorkerDead' } });
  expect(load!.to! - load!.from).toBeLessThan(300_000);
});

test('a driver from a package, a variable, and a `setUpCluster` without which no pod gets ready', async () => {
  const script = `cat "$DATA_DIR/greeting" && touch /data/set-up`;
  const command = `{ command: 'sh', arguments: ['-c', '${script}'], environment: { DATA_DIR: plan.sharedDirectory + '/set-up' }, files: { greeting: process.env.STORE_GREETING } }`;
  const words = await planted('lost-writes', {}, `setUpCluster: (plan) => [${command}],`);
  const driver = join(playground.directory, 'node_modules/store-driver');
  mkdirSync(driver, { recursive: true });
  renameSync(join(home, 'connect.mjs'), join(driver, 'index.mjs'));
  writeFileSync(join(driver, 'package.json'), '{ "main": "index.mjs" }');
  writeFileSync(join(home, 'connect.mjs'), "export { connect } from 'store-driver';");
  const value = { exec: { command: ['test', '-e', '/data/set-up'] } };
  const patch = JSON.stringify([{ op: 'add', path: '/spec/template/spec/containers/0/readinessProbe', value }]);
  const patches = JSON.stringify([{ target: { kind: 'StatefulSet' }, patch }]);
  appendFileSync(join(home, 'deploy/kubernetes/systems/store/kustomization.yaml'), `patches: ${patches}\n`);
  playground.environment.STORE_GREETING = "it's set up";
  const { stdout, stderr } = await playground.run('run', ...words);
  expect(stdout + stderr).toMatch(/3 of \d+ acknowledged writes/);
  expect(readFileSync(join(playground.runDirectory, 'logs/set-up.log'), 'utf8')).toContain("it's set up");
});

test('--dependencies finds the node that never connects to its database again', async () => {
  const words = [...(await planted('no-reconnect')), '--dependencies', '--fail-fast', '--json'];
  const { code, stdout, stderr } = await playground.run('run', ...words);
  expect(code === 1 || stderr).toBe(true);
  expect(JSON.parse(stdout).dependencies[0]).toMatchObject({ service: 'db', fault: 'pause', result: 'fail' });
});

test('a new pod during a partition keeps the run from passing', async () => {
  const faults = [
    { name: 'cut', at: '3s', partition: 'db', heal_after: '30s' },
    { name: 'again', at: '6s', restart: 'node:0', heal_after: '1s' },
  ];
  const words = await planted('lost-writes', { name: 'none', hasDatabase: true, seconds: 35, faults });
  const { stdout, stderr } = await playground.run('run', ...words, '--rate', '3/s');
  expect(stdout + stderr).toContain('node 0 restarted and was briefly not cut off');
  expect(playground.record().verdict!.result).toBe('inconclusive');
});

test('`clients: true` cuts the runner off, too', async () => {
  const faults = [{ name: 'cut', at: '5s', partition: 'node:0', clients: true, heal_after: '6s' }];
  const { stdout, stderr } = await playground.runScenario(...(await planted('stale-alone', { name: 'none', faults })));
  expect(stdout + stderr).toMatch(/TargetMissing fires/);
  expect(stdout).toContain('✔ PASS');
});
