/** A project is read as `docker compose up` reads it. The tests need Compose, but no daemon. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { describeWith } from '../../../basics/testing/needs.ts';
import { readLayout } from './layout.ts';

type Files = Readonly<Record<string, string>>;

const PATH = process.env.PATH;
const API = 'api: { image: shop, ports: [3000] }';
let folder: string;

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'reading-')));
});
afterEach(() => {
  process.env.PATH = PATH;
  rmSync(folder, { recursive: true });
});

function write(files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

const servicesOf = (...services: string[]) => `services:\n${services.map((each) => `  ${each}\n`).join('')}`;
const layoutFor = (services = ['api'], file = 'compose.yaml') => readLayout({ compose: { file, services } }, folder);

/** Each row has the files, the file of the manifest, and the services that start. */
type Row = [string, Files, string, string[]];

const PLAIN: Row[] = [
  [
    'COMPOSE_PROFILES',
    {
      'compose.yaml': servicesOf(API, 'a: { image: a, profiles: [on] }', 'b: { image: b, profiles: [off] }'),
      '.env': 'COMPOSE_PROFILES=other,on',
    },
    'compose.yaml',
    ['a', 'api'],
  ],
  [
    'COMPOSE_FILE, which replaces the override',
    {
      'compose.yaml': servicesOf(API),
      'compose.override.yaml': servicesOf('a: { image: a }'),
      'more.yaml': servicesOf('b: { image: b }'),
      '.env': 'COMPOSE_FILE=compose.yaml:more.yaml',
    },
    'compose.yaml',
    ['api', 'b'],
  ],
  [
    'COMPOSE_FILE and the variables of a folder above',
    {
      'ops/stack.yml': servicesOf(API, 'a: { image: a, profiles: [on] }'),
      '.env': 'COMPOSE_FILE=ops/stack.yml\nCOMPOSE_PROFILES=on',
    },
    'ops/stack.yml',
    ['a', 'api'],
  ],
  [
    'two overrides',
    {
      'compose.yaml': servicesOf(API),
      'compose.override.yaml': servicesOf('a: { image: a }'),
      'compose.override.yml': servicesOf('b: { image: b }'),
    },
    'compose.yaml',
    ['api', 'b'],
  ],
];

const OF_COMPOSE: Row[] = [
  [
    'profiles that exclude each other',
    {
      'compose.yaml': servicesOf(
        API,
        'a: { image: a, container_name: mail, profiles: [on] }',
        'b: { image: b, container_name: mail, profiles: [off] }',
      ),
      '.env': 'COMPOSE_PROFILES=on',
    },
    'compose.yaml',
    ['a', 'api'],
  ],
  [
    'an optional dependency of another profile',
    {
      'compose.yaml': servicesOf(
        'api: { image: shop, ports: [3000], depends_on: { a: { condition: service_started, required: false } } }',
        'a: { image: a, profiles: [off] }',
      ),
    },
    'compose.yaml',
    ['api'],
  ],
  [
    'include and extends',
    {
      'compose.yaml': `include: [data/stack.yml]\n${servicesOf('api: { extends: { file: base.yml, service: api } }')}`,
      'base.yml': servicesOf(API),
      'data/stack.yml': servicesOf('db: { image: postgres }'),
    },
    'compose.yaml',
    ['api', 'db'],
  ],
  [
    'a file whose services are in its second document',
    { 'compose.yaml': `name: shop\n---\n${servicesOf(API)}` },
    'compose.yaml',
    ['api'],
  ],
];

test.each(PLAIN)('without Compose: %s', async (_, files, file, started) => {
  write(files);
  process.env.PATH = folder;
  expect((await layoutFor(['api'], file)).started.toSorted()).toEqual(started);
});

describeWith('compose', spawnSync('docker', ['compose', 'version'], { env: process.env }).status === 0)(
  'with Compose',
  () => {
    const UNUSED = servicesOf(
      API,
      'dump: { image: dump, env_file: live.env, ports: [80], profiles: [live] }',
      'admin: { image: admin, ports: [80], volumes: ["pages:/pages"], profiles: [admin] }',
      'k6: { image: grafana/k6, environment: [USERS=3], depends_on: [lost], profiles: [test] }',
    ).concat('volumes: { pages: {} }');

    test.each([...PLAIN, ...OF_COMPOSE])('%s', async (_, files, file, started) => {
      write(files);
      const options = { cwd: folder, env: process.env, encoding: 'utf8', stdio: 'pipe' } as const;
      const ofCompose = execFileSync('docker', ['compose', 'config', '--services'], options).trim().split('\n');
      expect(ofCompose.sort()).toEqual(started);
      expect((await layoutFor(['api'], file)).started.toSorted()).toEqual(started);
    });

    test('a profile that Compose refuses hides neither a named service nor the k6 of another', async () => {
      write({ 'compose.yaml': UNUSED });
      const { started, project } = await layoutFor(['admin']);
      expect(started).toEqual(['admin', 'api']);
      expect(project.services.k6?.environment).toEqual({ USERS: '3' });
      expect(project.volumes).toHaveProperty('pages');
    });

    test('a named service of such a profile is refused for what it lacks', async () => {
      write({ 'compose.yaml': UNUSED });
      await expect(layoutFor(['dump:80'])).rejects.toThrow(`Set the variables in ${join(folder, 'live.env')}`);
    });

    test('a missing variable leads to the sample of .env', async () => {
      write({
        // biome-ignore lint/suspicious/noTemplateCurlyInString: This is a variable of Compose.
        'compose.yaml': servicesOf('api: { image: "${SHOP_IMAGE:?}:${SHOP_TAG:?}" }'),
        '.env.example': 'SHOP_IMAGE=shop',
      });
      await expect(layoutFor()).rejects.toThrow(
        /Copy \S+\.env\.example to \S+\.env, set SHOP_IMAGE and SHOP_TAG there/,
      );
    });

    test('a service gets the build of one that exists only to build its image', async () => {
      write({ 'compose.yaml': servicesOf(API, 'base: { image: shop, build: src, scale: 0 }') });
      expect((await layoutFor()).project.services.api?.build?.context).toBe(join(folder, 'src'));
    });

    test('a mistake in the YAML has its place', async () => {
      write({ 'compose.yaml': 'services:\n  api: [' });
      await expect(layoutFor()).rejects.toThrow('compose.yaml:2:9: not valid YAML');
    });
  },
);
