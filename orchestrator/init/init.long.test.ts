/** What `gameday init` writes is valid as it is. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { obtain } from '../../tools/obtain.ts';

const root = resolve(import.meta.dirname, '../..');
const directory = folderForEachTest();

function gameday(...words: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, 'bin/gameday.mjs'), ...words], {
    cwd: directory,
    encoding: 'utf8',
    env: { ...process.env, GAMEDAY_DIRECTORY: join(directory, '.gameday') },
  });
  return { code: status, stdout, stderr };
}

/** As where a user has installed what the README of a home says. The type of a manifest is that of the source: a clone has no build. */
function installTypes(home: string): void {
  const modules = join(home, 'node_modules');
  mkdirSync(join(modules, 'gameday'), { recursive: true });
  symlinkSync(join(root, 'node_modules/@types'), join(modules, '@types'));
  writeFileSync(join(modules, 'gameday/index.d.ts'), `export * from '${join(root, 'api/system.ts')}';\n`);
}

/** Rejects with what the program said when it fails. */
const run = (command: string, ...words: string[]) => promisify(execFile)(command, words, { cwd: root });

describe('what it writes is valid as it is', () => {
  test.each<[string, string[]]>([
    ['with nothing said', []],
    ['with a command', ['--command', 'node "my server.mjs" --fast']],
    ['with addresses', ['--targets', 'http://127.0.0.1:9,http://127.0.0.1:10']],
  ])('%s', async (_, words) => {
    const { code, stdout, stderr } = gameday('init', 'my-store', ...words);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    // No terminal, no colours.
    expect(stdout).toMatch(/^✔ my-store: created in my-store\n {2}README\.md\n/);
    expect(stdout).toMatch(/ {2}gameday run --system my-store\/system\.ts\n/);

    const checked = gameday('check', '--system', 'my-store/system.ts');
    expect(checked).toMatchObject({ code: 0, stderr: '5 scenarios checked: 0 errors, 0 warnings\n' });

    const home = join(directory, 'my-store');
    installTypes(home);
    const promtool = (await obtain(['promtool'])).get('promtool')!.path;
    await Promise.all([
      run(join(root, 'node_modules/.bin/tsc'), '-p', home),
      run(promtool, 'check', 'rules', '--lint=all', '--lint-fatal', join(home, 'rules/my-store.rules.yml')),
      run(promtool, 'test', 'rules', join(home, 'rules/my-store.test.yml')),
    ]);
  });
});
