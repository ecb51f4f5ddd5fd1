// @needs quiet-machine
/** Groups, upgrades by image and sidecars as targets, with the store that all backends are tested on. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { parse, stringify } from 'yaml';
import { testWith } from '../../basics/testing/needs.ts';
import { describeWithDocker, docker, works } from '../../orchestrator/backends/compose/testing/docker.ts';
import { namespaceAvailable } from '../../orchestrator/programs/namespaces/availability.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { IMAGE, writeComposeFile } from '../backends/testing/compose.ts';
import type { Defect } from '../backends/testing/defects.ts';
import { type Place, storeIn, writeHome } from '../backends/testing/home.ts';
import { processes } from '../backends/testing/processes.ts';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

async function run(place: Place, expectedCode: number, given: Partial<Defect>) {
  const defect = { name: 'members', title: 'Members', nodes: 1, seconds: 12, ...given } as Defect;
  const words = await writeHome(place, storeIn(join(playground.directory, 'store'), defect, false));
  const { code, stdout, stderr } = await playground.runScenario(...words);
  if (code !== expectedCode) throw new Error(`the run ended with code ${code}:\n${stdout}${stderr}`);
  return { ...playground.record(), stdout };
}

const logOf = (name: string) => readFileSync(join(playground.runDirectory, 'logs', name), 'utf8');

test('a fault strikes a sidecar, and spares its node', async () => {
  const sidecars = "sidecars: { agent: () => ['sh', '-c', 'echo started; exec sleep 600'] }";
  const place: Place = { ...processes, prepare: (store) => `${sidecars}, ${processes.prepare(store)}` };
  const faults = [{ name: 'fault', at: '3s', kill: 'agent:1', heal_after: '1s' }];
  const { members } = await run(place, 0, { nodes: 2, faults });
  expect([logOf('node_0.agent.log'), logOf('node_1.agent.log')]).toEqual(['started\n', 'started\nstarted\n']);
  expect(members![1]!.states.map(({ state }) => state)).toEqual(['running']);
});

testWith('namespaces', namespaceAvailable('network') === true)('a partition cuts a pair of groups', async () => {
  const faults = [{ name: 'fault', at: '3s', partition: ['store', 'db'], heal_after: '2s' }];
  const record = await run(processes, 0, { hasDatabase: true, seconds: 14, faults });
  expect(record.faults[0]!.effect).toContain('dropped');
  expect(record.stdout).toContain('requests failed with 500');
});

describeWithDocker('groups in a Compose project', () => {
  const versions = ['1', '2', 'broken'];
  beforeAll(() => {
    for (const version of versions)
      docker(['import', '--change', `ENV VERSION=${version}`, '-', `${IMAGE}:${version}`], Buffer.alloc(1024));
    docker(['tag', `${IMAGE}:1`, `${IMAGE}:alias`]);
  });
  afterAll(() => void works('image', 'rm', ...[...versions, 'alias'].map((version) => `${IMAGE}:${version}`)));

  const start = `const { VERSION } = process.env;
    if (VERSION === 'broken') throw new Error('unknown format of the data');
    console.log('version ' + VERSION);
    import('/server.mjs');`;
  const place: Place = {
    backend: 'compose',
    prepare(store) {
      writeComposeFile(store);
      const file = join(store.home, 'compose.yaml');
      const { services } = parse(readFileSync(file, 'utf8'));
      for (const service of [services.store, services.db]) {
        const volumes = [...service.volumes, '/data'];
        Object.assign(service, { volumes, pull_policy: 'never', command: ['/node', '--eval', start] });
      }
      writeFileSync(file, stringify({ services }));
      const images = `({ version }) => ({ store: '${IMAGE}:' + version, db: '${IMAGE}:' + version })`;
      return `parameters: { version: '1' },
        groups: { db: { nodes: 1, ports: ['http'], paths: { ready: '/ready' } }, store: { nodes: 1, ports: ['http'] } },
        compose: { file: 'compose.yaml', services: ['db', 'store'], images: ${images} }`;
    },
  };
  const upgrade = (version: string) => ({ name: 'up', at: '3s', upgrade: 'all', to: { version } });

  test('an upgrade moves each group to its new image, keeps the data, and goes on following the logs', async () => {
    const onLine = {
      name: 'line',
      at: '1s',
      when: { log: '^version 2' },
      within: '25s',
      pause: 'db',
      heal_after: '1s',
    };
    const faults = [upgrade('2'), onLine];
    const record = await run(place, 0, { hasDatabase: true, isWorkload: true, seconds: 35, faults });
    const change = `runs ${IMAGE}:2 instead of ${IMAGE}:1`;
    expect(record.faults.flatMap(({ upgraded = [] }) => upgraded)).toEqual([
      { node: 'db 0', change },
      { node: 'node 0', change },
    ]);
    expect(record.faults.find(({ name }) => name === 'line')!.event!.text).toBe('node 0 logged "version 2"');
    expect(logOf('container-db.log')).toBe('version 1\nversion 2\n');
  });

  test.each([
    ['broken', 1, /^the roll stopped before node 0: db 0 exited with code 1 .*unknown format of the data/],
    ['alias', 3, /db 0 was not upgraded: it runs the same as before/],
  ])('an upgrade to the image "%s" stops at its first step', async (version, code, error) => {
    const { faults } = await run(place, code, { hasDatabase: true, seconds: 18, faults: [upgrade(version)] });
    expect(faults).toMatchObject([{ error: expect.stringMatching(error) }]);
  });

  test('an image that is missing ends the run before its load', async () => {
    const { stdout, load } = await run(place, 4, { hasDatabase: true, faults: [upgrade('3')] });
    expect(stdout).toContain(`Docker has no image ${IMAGE}:3`);
    expect(load).toBeNull();
  });
});
