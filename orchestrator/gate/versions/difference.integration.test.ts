import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { testOnLinux } from '../../../basics/testing/needs.ts';
import { type Checkouts, whySameProgram } from './difference.ts';
import { identifyProgram } from './program.ts';
import { servingChain } from './serving.ts';

const SERVER = `const server = require('node:net').createServer().listen(0, '127.0.0.1', () => console.log(String(server.address().port)));`;
const SIDES = ['checkouts/base', 'checkouts/head'];

const root = folderForEachTest();
beforeEach(() => {
  for (const folder of [...SIDES, 'worktree', 'outside']) {
    write(`${folder}/server.cjs`, SERVER);
    write(`${folder}/settings.json`, '{}');
    write(`${folder}/lib/engine.cjs`, '');
  }
});

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

/** `@` stands for the root. */
function doubtOf(line: string, changed = ['server.cjs'], more: Partial<Checkouts> = {}) {
  const [command, ...words] = line.replaceAll('@', root).split(' ');
  const start = { command: command!, arguments: words, environment: {} };
  const [base, head] = SIDES.map((side) => identifyProgram(start, [], join(root, side), join(root, 'data')));
  const trees = { base: join(root, SIDES[0]!), head: join(root, SIDES[1]!) };
  const checkouts = { trees, worktree: join(root, 'worktree'), folder: join(root, 'checkouts'), changed };
  return whySameProgram({ ...checkouts, borrowed: [], building: { from: 0, to: 0 }, ...more }, { base, head });
}

test.each(['node server.cjs', 'node --require @/outside/lib/engine.cjs server.cjs', 'npm start', 'python3 -m lib'])(
  '`%s` runs the checkout',
  (line) => expect(doubtOf(line)).toBeUndefined(),
);

test.each([
  ['node @/outside/server.cjs', 'both sides ran .*outside/server.cjs'],
  ['node @/worktree/server.cjs settings.json', 'both sides ran .*worktree/server.cjs'],
  ['cat settings.json', 'both sides ran /'],
  ['python3 -m http.server', 'both sides ran'],
  ['node server.cjs --config=@/worktree/settings.json', 'both sides use .*settings.json from your worktree'],
])('`%s` is no comparison', (line, text) => {
  expect(doubtOf(line, ['server.cjs', 'settings.json'])).toMatch(new RegExp(text));
});

test('an installed server is compared when only its settings differ', () => {
  expect(doubtOf('cat settings.json', ['settings.json', 'README.md'])).toBeUndefined();
  expect(doubtOf('cat settings.json', [])).toMatch('both sides ran');
});

test('a base that got its program from the worktree is no comparison', () => {
  const borrowed = [join(root, 'checkouts/base/server.cjs')];
  expect(doubtOf('node server.cjs', ['server.cjs'], { borrowed })).toMatch('the base has no server.cjs');
});

test('links are followed: as the program, into the worktree, and to what both builds wrote', () => {
  for (const side of SIDES) {
    symlinkSync(join(root, 'outside/server.cjs'), join(root, side, 'link.cjs'));
    symlinkSync(join(root, 'worktree/lib'), join(root, side, 'shared'));
  }
  expect(doubtOf('node link.cjs')).toMatch('both sides ran');
  expect(doubtOf('node server.cjs')).toBeUndefined();
  expect(doubtOf('node server.cjs', ['lib/engine.cjs'])).toMatch('from your worktree');
  expect(doubtOf('node server.cjs', ['server.cjs'], { building: { from: 0, to: Date.now() + 1000 } })).toMatch(
    'their builds wrote',
  );
});

testOnLinux('behind a wrapper, the program is the one that listens', async () => {
  write('checkouts/head/run.sh', `"${process.execPath}" "$1/server.cjs"\ntrue`);
  const home = join(root, 'checkouts/head');
  const start = { command: 'sh', arguments: ['run.sh', '../../outside'] };
  const child = spawn(start.command, start.arguments, { cwd: home, detached: true });
  try {
    const chain = servingChain(Number(await once(child.stdout, 'data')), child.pid!);
    const { path } = identifyProgram({ ...start, environment: {} }, chain, home, join(root, 'data'));
    expect(path).toBe(join(root, 'outside/server.cjs'));
  } finally {
    process.kill(-child.pid!, 'SIGKILL');
  }
});
