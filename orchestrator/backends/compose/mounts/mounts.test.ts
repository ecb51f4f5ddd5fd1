import { once } from 'node:events';
import * as fs from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../../basics/testing/folders.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { copySources } from './host_copies.ts';
import { copiesIn, OwnMounts } from './own_mounts.ts';

const parent = temporaryFolder();
let home: string;
let folder: string;

beforeEach(() => {
  home = fs.mkdtempSync(join(parent, '$'));
  folder = join(home, 'run');
  fs.mkdirSync(folder);
});

const inCopy = (path: string) => join(copiesIn(folder), home, path);
const written = (path: string) => path.split('$').join('$$');
const listed = (path: string) => fs.readdirSync(inCopy(path), { recursive: true }).sort();
const writes = (path: string, target = '/mount') => ({ type: 'bind', source: written(join(home, path)), target });
const reads = (path: string, target?: string) => ({ ...writes(path, target), read_only: true });

function create(...paths: string[]): void {
  for (const path of paths) {
    fs.mkdirSync(dirname(join(home, path)), { recursive: true });
    fs.writeFileSync(join(home, path), path);
  }
}

async function copy(byService: Record<string, object[]>, volumes = {}, allow: string[] = []) {
  const services = Object.fromEntries(Object.entries(byService).map(([name, each]) => [name, { volumes: each }]));
  const started = Object.keys(services).filter((name) => name !== 'stopped');
  const layout = { project: { services, volumes }, started, nodes: [], servers: [], entry: {} } as unknown as Layout;
  const mounts = new OwnMounts(layout, folder, allow);
  const emptied = await copySources(mounts, { name: 'copy', folder }, new AbortController().signal);
  return { mounts, emptied, api: mounts.replace(layout.project.services.api!.volumes!) };
}

test('a copy has the modes, times and links of its source, and neither Git, itself, nor what is covered', async () => {
  create('bin/start', '.git/HEAD', '.gameday/run.json', 'node_modules/a.js');
  fs.symlinkSync('start', join(home, 'bin/link'));
  fs.chmodSync(join(home, 'bin'), 0o1777);
  fs.utimesSync(join(home, 'bin/start'), 1000, 2000);
  const { api } = await copy({ api: [writes('.', '/app'), { type: 'volume', target: '/app/node_modules' }] });
  expect(api[0]).toEqual({ type: 'bind', source: written(inCopy('.')), target: '/app' });
  expect(listed('.')).toEqual(['bin', 'bin/link', 'bin/start', 'node_modules', 'run']);
  expect(fs.statSync(inCopy('bin')).mode & 0o7777).toBe(0o1777);
  expect(fs.statSync(inCopy('bin/start')).mtimeMs).toBe(2_000_000);
  expect(fs.readlinkSync(inCopy('bin/link'))).toBe('start');
});

test('a service that reads a folder sees what others write above it or below it', async () => {
  create('site/uploads/new/a', 'other/a');
  const own = [reads('site', '/site'), reads('site/uploads/new', '/new'), reads('other')];
  const { api } = await copy({ api: own, worker: [writes('site/uploads')] });
  expect(api).toEqual(
    expect.arrayContaining([
      own[0],
      { ...own[0], source: written(inCopy('site/uploads')), target: '/site/uploads' },
      { ...own[1], source: written(inCopy('site/uploads/new')) },
      own[2],
    ]),
  );
});

test.each<[string, () => object, string]>([
  ['is a file', () => writes('real/a'), 'real/a'],
  ['Docker would create', () => reads('missing'), 'missing'],
  ['Docker would relabel', () => ({ ...reads('real'), bind: { selinux: 'Z' } }), 'real'],
  ['is a link', () => writes('link'), 'real'],
  ['lies behind a link that leads nowhere', () => writes('broken/logs'), 'real/missing/logs'],
])('a source that %s is replaced', async (_, mount, expected) => {
  create('real/a');
  fs.symlinkSync(join(home, 'real'), join(home, 'link'));
  fs.symlinkSync(join(home, 'real/missing'), join(home, 'broken'));
  const { api } = await copy({ api: [mount()] });
  expect(api).toMatchObject([{ type: 'bind', source: written(inCopy(expected)) }]);
});

test("a database starts empty, also within another source, and an application's data are copied", async () => {
  create('pg/base', 'data/products.json', 'seed/rows.csv');
  const { emptied } = await copy({
    api: [writes('.', '/app'), writes('data', '/data')],
    db: [writes('pg', '/var/lib/postgresql/data')],
    'db-seed': [writes('seed', '/data')],
  });
  expect(emptied).toEqual([join(home, 'pg')]);
  expect(listed('.')).toEqual(['data', 'data/products.json', 'pg', 'run', 'seed', 'seed/rows.csv']);
});

test('a volume that is bound to a folder is bound to its copy', async () => {
  create('real/a');
  const bound = { driver_opts: { type: 'none', o: 'bind', device: written(join(home, 'real')) } };
  const { mounts } = await copy({ api: [{ type: 'volume', source: 'bound', target: '/x' }] }, { bound });
  expect(mounts.deviceOf('bound')).toBe(written(inCopy('real')));
  expect(listed('real')).toEqual(['a']);
});

test('a folder that a database shares keeps its files, unless they are its own', async () => {
  create('shared/products.json', 'pg/PG_VERSION');
  const api = [writes('shared'), reads('pg', '/backup')];
  const { emptied } = await copy({ api, redis: [writes('shared', '/data')], store: [writes('pg')] });
  expect(emptied).toEqual([join(home, 'pg')]);
  expect(listed('shared')).toEqual(['products.json']);
});

test('a missing data folder is made for any user, and the folder above it is not copied for that', async () => {
  const { api } = await copy({ api: [reads('.')], db: [writes('pg', '/bitnami/postgresql')] });
  expect(api).toEqual([reads('.')]);
  expect(fs.statSync(inCopy('pg')).mode & 0o777).toBe(0o777);
});

test('a folder that is too large is refused before anything is copied, unless it is a data folder', async () => {
  create('large/sparse');
  fs.truncateSync(join(home, 'large/sparse'), 3 * 2 ** 30);
  await expect(copy({ api: [writes('large')] })).rejects.toThrow(/more than 2 GB.*mount it with `:ro`/);
  expect(fs.existsSync(copiesIn(folder))).toBe(false);
  expect((await copy({ api: [writes('large', '/data')] })).emptied).toEqual([join(home, 'large')]);
});

test('a socket is refused if it may be of the original, and else hidden unless it is allowed', async () => {
  create('s/a');
  await using server = createServer().listen(join(home, 's/db'));
  await once(server, 'listening');
  const sources = async (path: string, allow?: string[]) =>
    (await copy({ api: [reads(path, '/app')] }, {}, allow)).api.map(({ source, target }) => `${source} ${target}`);
  expect((await sources('.')).slice(1)).toEqual(['/dev/null /app/s/db']);
  expect(await sources('s/db')).toEqual(['/dev/null /app']);
  expect(await sources('.', [join(home, 's/db')])).toHaveLength(1);
  await expect(copy({ api: [reads('s')], stopped: [writes('s')] })).rejects.toThrow('socket of your running stack');
  await expect(copy({ api: [reads('s/db')], db: [writes('s')] })).rejects.toThrow('cannot be copied');
  expect((await copy({ api: [reads('s')], db: [writes('s')] })).mounts.hidden).toEqual([]);
  expect(listed('s')).toEqual(['a']);
});
