import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { readDurations } from './durations.ts';
import { plan } from './plan.ts';
import { turnOf } from './turns.ts';

const root = join(import.meta.dirname, '../..');
const ofPullRequest = plan(root, ['ci', '--turn', '0']).files.filter(({ stage }) => stage !== 'turn');
const stagesOf = (...words: string[]) =>
  plan(root, words)
    .phases.flat()
    .map((lane) => lane.map(({ name }) => name))
    .filter((lane) => lane.length > 0);

test('`npm test` begins with what needs no program, ends with the runs, and has no long test', () => {
  expect(stagesOf('test')).toEqual([['lint', 'types'], ['unit'], ['integration', 'tools', 'rules'], ['runs']]);
});

test('no other stage works beside the smoke run', () => {
  const phase = plan(root, ['test']).phases.find((lanes) => lanes.flat().some(({ name }) => name === 'runs'));
  expect(phase).toHaveLength(1);
  expect(stagesOf('test', join(root, 'tests/runs/smoke.integration.test.ts'))).toEqual([['tools'], ['runs']]);
});

test('`npm run check` obtains no program', () => {
  expect(stagesOf('check')).toEqual([['lint', 'types'], ['unit']]);
});

test('a file that needs no program gets none', () => {
  expect(stagesOf('test', join(root, 'services/kv/node.integration.test.ts'))).toEqual([['integration']]);
});

test('a word chooses the quick tests that have it in their path', () => {
  const paths = plan(root, ['test', 'counter']).files.map(({ path }) => path);
  expect(paths).toContain('services/counter/app.test.ts');
  expect(paths.filter((path) => !path.includes('counter') || path.includes('.long.'))).toEqual([]);
});

test('tests that need a quiet machine run after all others', () => {
  expect(stagesOf('ci').at(-1)).toEqual(['runs', 'long', 'guards', 'alone', 'turn']);
  expect(stagesOf('test', join(root, 'tests/runs/sabotage.long.test.ts'))).toEqual([['tools'], ['alone']]);
});

test.each([
  ['examples/etcd/member', undefined],
  ['orchestrator/backends/processes/regions', undefined],
  ['orchestrator/backends/processes/network/traffic', undefined],
  ['orchestrator/backends/processes/network/proxies', undefined],
  ['services/counter/node', undefined],
  ['services/kv/core/raft/random', undefined],
  ['services/avalanche/model/modes', undefined],
  ['benchmarks/gate/resample', undefined],
  ['simulator/kv/seeds', undefined],
  ['tests/runs/interruption', expect.arrayContaining(['SIGTERM while a link is cut'])],
  // Packing checks the types of dev/packaging/tsconfig.json.
  ['dev/packaging/install', expect.arrayContaining(['packing'])],
])('a pull request runs %s, for which `npm test` has no substitute', (name, titles) => {
  const runs = ofPullRequest.filter(({ path }) => path === `${name}.long.test.ts`);
  expect(runs.map((file) => file.titles)).toEqual([titles]);
});

test('one round of turns has every file that a pull request does not run whole, except those on Kubernetes', () => {
  const planOf = (turn: number) => plan(root, ['ci', '--only', 'turn', '--turn', String(turn)]);
  const count = Number(/^A round has (\d+) turns/.exec(planOf(0).notes[0]!)![1]);
  const whole = ofPullRequest.filter(({ titles }) => titles === undefined).map(({ path }) => path);
  const others = plan(root, ['full']).files.filter(({ path }) => !whole.includes(path));
  const { files, turns } = turnOf(others, readDurations(), 1);
  const pathsOf = (some: readonly { path: string }[]) => some.map(({ path }) => path);
  expect(turns).toBe(count);
  expect(pathsOf(planOf(count + 1).files)).toEqual(pathsOf(files));
});

test('--without leaves out the files that have the need, and says so', () => {
  const { files, notes } = plan(root, ['full', '--without', 'fast-machine']);
  expect(files.filter(({ machine }) => machine === 'fast-machine')).toEqual([]);
  expect(notes).toEqual([expect.stringMatching(/^left out by --without fast-machine: \d+ files$/)]);
});

test('a name without tests is a mistake, also beside one that has some', () => {
  expect(() => plan(root, ['test', 'counter', 'basics/gone.test.ts'])).toThrow('no tests in basics/gone.test.ts');
});

test('each file that takes turns has a duration, and so a budget', () => {
  const stored = readDurations();
  const files = plan(root, ['full']).files.filter(({ machine }) => machine !== undefined);
  expect(files.map(({ path }) => path).filter((path) => !(path in stored))).toEqual([]);
});
