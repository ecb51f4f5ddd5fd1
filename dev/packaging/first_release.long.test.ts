// @needs quiet-machine

/** What the first stored formats hold opens whole: stores of the four systems, standing clusters, run directories. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { Gameday, Playground, portForUp, root } from '../../orchestrator/testing/cli.ts';
import { Account, AvalancheClient } from '../../services/avalanche/client/client.ts';
import { obtainPreviousVersion } from '../../services/kit/previous_version.ts';
import { obtain } from '../../tools/obtain.ts';

/** The commit that docs/compatibility.md calls version 1. */
const FIRST = '2277e33';

const playground = new Playground();
const present = (...words: string[]) => playground.run(...words);
let program: string;
/** That release would build k6 from source. */
let environment: Record<string, string>;
const first = (...words: string[]) => new Gameday([program, ...words], playground.directory, environment).ended;

beforeAll(async () => {
  program = join((await obtainPreviousVersion(root, join(root, '.gameday/versions'), FIRST)).root, 'bin/gameday.mjs');
  environment = { GAMEDAY_K6: (await obtain(['k6'])).get('k6')!.path };
});

afterAll(() => playground.remove());

async function ask(url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, {
    ...(body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  });
  if (!response.ok) throw new Error(`${url} answered ${response.status}: ${await response.text()}`);
  return response.json();
}

/** Of each system: what is written through one node, and how it is read from another. */
const STORES: Readonly<Record<string, (url: string) => Promise<(url: string) => Promise<unknown>>>> = {
  async kv(url) {
    for (let i = 0; i < 40; i += 1) await ask(`${url}/api/kv`, { key: `key ${i}`, value: `värde ${i}` });
    return (other) => ask(`${other}/api/kv?limit=100&consistency=linearizable`);
  },
  async counter(url) {
    for (let by = 1; by <= 40; by += 1) await ask(`${url}/counters/visits/increment`, { by });
    return (other) => ask(`${other}/counters/visits`);
  },
  async graph(url) {
    for (let i = 0; i < 40; i += 1)
      await ask(`${url}/nodes`, { id: `agent-${i}`, type: 'agent', properties: { name: `Agent ${i}` } });
    return (other) => ask(`${other}/nodes?limit=100`);
  },
  async avalanche(url) {
    const client = new AvalancheClient(url);
    const account = new Account();
    const ids: string[] = [];
    for (let i = 0; i < 10; i += 1)
      ids.push((await client.submit(await account.transaction([i], Buffer.from(`payment ${i}`)))).id);
    for (const id of ids) await client.reached(id, ['final'], 120_000);
    return async (other) =>
      Promise.all(ids.map(async (id) => (await new AvalancheClient(other).transaction(id))?.status));
  },
};

describe('data of the first release', () => {
  test.each(Object.keys(STORES))(
    '%s: a cluster that it started is seen and ended, and its data open whole',
    async (system) => {
      const up = ['up', system, '--port', String(portForUp(system))];
      const started = await first(...up);
      expect(started).toMatchObject({ code: 0 });
      const [one, two] = [...started.stdout.matchAll(/http:\/\/\S+/g)].map(([url]) => url);
      const read = await STORES[system]!(one!);
      const before = await read(one!);

      expect((await present('status', '--system', system)).stdout).toMatch(/^node 1 .* ready/m);
      expect(await present('down', system)).toMatchObject({ code: 0 });
      expect(await present(...up)).toMatchObject({ code: 0 });
      expect(await read(two!)).toEqual(before);
      expect(await present('down', system, '--delete-data')).toMatchObject({ code: 0 });
    },
  );

  test('a run can be judged again, reported and opened', async () => {
    // On a busy machine the run may fail; then it does so again.
    const { code } = await first('run', 'kv/smoke', '--ci');
    expect([0, 1, 3]).toContain(code);
    expect(await present('recheck')).toMatchObject({ code });
    expect(await present('report')).toMatchObject({ code: 0 });
    expect((await present('list', '--runs')).stdout).toMatch(/^(pass|fail|inconclusive) .*kv-smoke$/m);
    const opened = playground.start('open');
    await opened.says('Press Ctrl-C');
    opened.signal('SIGINT');
    expect(await opened.ended).toMatchObject({ code: 0 });
  });
});
