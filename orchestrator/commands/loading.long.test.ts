/** Loading modules is most of the time of a short command, so a command loads only the rooms that it needs. */
import { spawnSync } from 'node:child_process';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';

const root = join(import.meta.dirname, '../..');
const RECORDER = join(import.meta.dirname, 'testing/loaded_modules.mjs');
const OF_RUNS = ['run', 'verdict', 'report', 'bundle'];

function loadedBy(...words: string[]) {
  const { status, output } = spawnSync(process.execPath, ['--import', RECORDER, ...words], {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const urls = output[3]!.split('\n').filter((url) => url.startsWith('file:'));
  const packageOf = (url: string) => /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(url)?.[1];
  const own = urls.filter((url) => packageOf(url) === undefined).map((url) => relative(root, fileURLToPath(url)));
  return { status, packages: [...new Set(urls.flatMap((url) => packageOf(url) ?? []))].sort(), files: own.sort() };
}

const gameday = (...words: string[]) => loadedBy('bin/gameday.mjs', ...words);

/** Returns the rooms of the orchestrator that the files belong to. */
function roomsOf(files: readonly string[]): string[] {
  return [...new Set(files.flatMap((file) => /^orchestrator\/(\w+)\//.exec(file)?.[1] ?? []))];
}

test.each([
  ['--help', 0],
  ['--version', 0],
  ['chek', 2],
])('gameday %s loads no command and no manifest', (word, exitCode) => {
  const { status, packages, files } = gameday(word);
  expect(status).toBe(exitCode);
  expect(packages).toEqual(['commander', 'picocolors']);
  expect(roomsOf(files)).toEqual(['commands', 'model']);
  expect(files.filter((file) => /flags\.ts$|^services\/\w+\//.test(file))).toEqual([]);
});

test.each(['gate', 'scale', 'bombarder', 'simulate', 'history'])('the help of %s loads none of its code', (name) => {
  const { status, files } = gameday(name, '--help');
  expect(status).toBe(0);
  expect(roomsOf(files)).toEqual(['commands', 'model']);
});

test.each(['run --help', 'status', 'plan --nodes 150'])(
  '%s loads nothing that makes, judges or reports a run',
  (command) => {
    const { status, files } = gameday(...command.split(' '));
    expect(status).toBe(0);
    expect(roomsOf(files).filter((room) => OF_RUNS.includes(room))).toEqual([]);
  },
);

test('list --runs loads the history, and not the judge', () => {
  const { status, files } = gameday('list', '--runs');
  expect(status).toBe(0);
  expect(roomsOf(files)).not.toContain('verdict');
});

test('history check loads the checkers, and nothing that knows a run', () => {
  const { status, files } = gameday('history', 'check', 'no-such-history.edn');
  expect(status).toBe(2);
  expect(roomsOf(files)).toEqual(['commands', 'model']);
});

test('check loads one system, no engine, and no package that only a run needs', () => {
  const { status, packages, files } = gameday('check', 'kv/leader-kill');
  expect(status).toBe(0);
  expect(packages.filter((name) => ['fastify', 'protobufjs', 'tar', 'undici'].includes(name))).toEqual([]);
  expect(roomsOf(files).filter((room) => [...OF_RUNS, 'gate', 'search', 'drill', 'init'].includes(room))).toEqual([]);
  const ofOthers = files.filter((file) => /^(services\/(counter|graph|avalanche)|simulator)\//.test(file));
  // Every backend declares its flags and abilities, in a file that loads nothing else of it.
  expect(ofOthers).toEqual(['simulator/backend/backend.ts']);
});
