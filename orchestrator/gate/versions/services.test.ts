import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { Ingredients } from '../../members/types.ts';
import { compareServices } from './services.ts';

const folder = mkdtempSync(join(tmpdir(), 'checkouts-'));
afterAll(() => rmSync(folder, { recursive: true }));

const TREES = { base: join(folder, 'base'), head: join(folder, 'head') };
const API = {
  service: 'api',
  image: 'shop:1',
  imageContent: 'same',
  builtFrom: [],
  mounted: [],
  settings: {},
};

type Own = (tree: string) => Partial<Ingredients>;

function write(path: string, text: string, mode = 0o644): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

/** Compares a tested service `api`, and perhaps another one. */
function inspect(changed: string[], own: Own, other?: Own) {
  const [base, head] = Object.values(TREES).map((tree) => [
    { ...API, ...own(tree) },
    ...(other ? [{ ...API, service: 'other', ...other(tree) }] : []),
  ]);
  const checkouts = {
    worktree: '/mine',
    folder,
    trees: TREES,
    changed,
    borrowed: [],
    building: { from: 0, to: 0 },
  };
  return compareServices(base, head!, ['api'], checkouts);
}

test('a changed tag or setting is a difference, and the path of a checkout is none', () => {
  const own = (tree: string) => {
    const version = tree === TREES.head ? '2' : '1';
    return {
      image: `shop:${version}`,
      imageContent: version,
      settings: { command: [version], volumes: [`${tree}/a`] },
    };
  };
  expect(inspect(['compose.yaml'], own)).toEqual({ differences: ['api: image shop:1 → shop:2; other command'] });
});

test('a change of code does not reach a ready image that only mounts its settings', () => {
  const own = (tree: string) => ({ mounted: [`${tree}/api.toml`] });
  expect(inspect(['api.toml', 'README.md'], own)).toEqual({ differences: ['api: mounts api.toml'] });
  expect(inspect(['api.toml', 'main.go'], own).doubt).toContain('the change to main.go was not measured');
});

test('sources that both sides take from the worktree are no comparison', () => {
  expect(inspect(['api/main.go'], () => ({ image: undefined, builtFrom: ['/mine/api'] })).doubt).toContain(
    '/mine/api from your worktree',
  );
});

test('uploads are no program, so a changed migration does not hide that changed code never ran', () => {
  for (const tree of Object.values(TREES)) write(`${tree}/uploads/2027/logo.png`, '');
  const { doubt } = inspect(
    ['src/orders.js', 'db/2.sql'],
    (tree) => ({ mounted: [`${tree}/uploads`] }),
    (tree) => ({ mounted: [`${tree}/db`] }),
  );
  expect(doubt).toContain('the change to src/orders.js was not measured');
});

test('changed code that only another service is built from has not run in the tested one', () => {
  const builtFromApi = (tree: string) => ({ image: undefined, imageContent: tree, builtFrom: [`${tree}/api`] });
  const beside = (file: string) => inspect([file], () => ({}), builtFromApi);
  expect(beside('api/orders.js').doubt).toMatch(/the change to api\/orders.js was not measured in api.*compose.tested/);
  expect(beside('api/2.sql')).toEqual({ differences: ['other: a different image, after changes to api/2.sql'] });
  expect(inspect(['api/orders.js'], builtFromApi, () => ({})).doubt).toBeUndefined();
});

test.each([
  ['dist', 'dist/lib/orders.js', 0o644],
  ['app.jar', 'app.jar', 0o644],
  ['bin', 'bin/server', 0o755],
])(
  'a ready image that mounts %s from the build runs the change, unless that came out the same',
  (mount, file, mode) => {
    const own = (tree: string) => ({ mounted: [join(tree, mount)] });
    for (const tree of Object.values(TREES)) write(join(tree, file), 'old', mode);
    expect(inspect(['src/orders.ts'], own).doubt).toContain('was not measured');
    write(join(TREES.head, file), 'new');
    const { differences, doubt } = inspect(['src/orders.ts'], own);
    expect([differences, doubt]).toEqual([[`api: mounts ${file}`], undefined]);
  },
);
