/** Commands of root with the variables of sudo, and of a user who has root's files in the data directory. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chownSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { describeWith } from '../../basics/testing/needs.ts';

const root = join(import.meta.dirname, '../..');
const USER = 4711;

describeWith('root', process.platform === 'linux' && process.getuid?.() === 0)('sudo', () => {
  let home: string;
  beforeEach(() => {
    home = mkdtempSync(join(tmpdir(), 'gameday-sudo-'));
    chownSync(home, USER, USER);
  });
  afterEach(() => rmSync(home, { recursive: true }));

  const foreign = () => String(execFileSync('find', [home, '!', '-uid', String(USER)]));
  function sudo(folder: string, ...words: string[]) {
    const env = { ...process.env, GAMEDAY_DIRECTORY: undefined, SUDO_UID: String(USER), SUDO_GID: String(USER) };
    return spawnSync(process.execPath, [join(root, 'bin/gameday.mjs'), ...words], {
      cwd: join(home, folder),
      env,
      encoding: 'utf8',
    });
  }

  test("what init and the exports write is the user's", () => {
    expect(sudo('', 'init', 'new/shop').status).toBe(0);
    expect(sudo('new/shop', 'rules', 'export', '--format', 'prometheus', '--output', '../../rules.yml').status).toBe(0);
    expect(sudo('', 'dashboards', 'export', '--system', 'kv', '--output', 'a/b').status).toBe(0);
    expect([readdirSync(home), foreign()]).toEqual([['a', 'new', 'rules.yml'], '']);
  });

  test("a run that fails is the user's, with the files of its node's account", () => {
    const manifest =
      "{ version: 1, name: 'shop', ports: ['http'], user: 'nobody', start: (node) => ['touch', node.dataDirectory + '/data'] }";
    const scenario = 'version: 2\nid: smoke\ntitle: Smoke\nsystem: shop\nload: { script: load.js }\n';
    const script = "export const options = { vus: 1, duration: '5s' };\nexport default function () {}\n";
    for (const folder of ['scenarios', 'loadtests']) mkdirSync(join(home, folder));
    writeFileSync(join(home, 'system.ts'), `export default ${manifest};\n`);
    writeFileSync(join(home, 'scenarios/smoke.yaml'), scenario);
    writeFileSync(join(home, 'loadtests/load.js'), script);
    execFileSync('chown', ['-R', String(USER), home]);
    expect(sudo('', 'run', 'smoke')).toMatchObject({ status: 4 });
    expect(String(execFileSync('find', [home, '-name', 'data']))).toContain('nodes/node_');
    expect(foreign()).toBe('');
  });

  test('down --all gives back what a killed command has left', () => {
    mkdirSync(join(home, '.gameday/runs/20200101T000000Z-killed-0000/logs'), { recursive: true });
    expect(sudo('', 'down', '--all').status).toBe(0);
    expect(foreign()).toBe('');
  });

  test("a user's pruning leaves root's old runs with one warning, and deletes the others", () => {
    const runs = join(home, 'runs');
    const ids = Array.from({ length: 33 }, (_, index) => `20200101T0000${10 + index}Z-smoke-0000`);
    for (const id of ids) mkdirSync(join(runs, id, 'logs'), { recursive: true });
    execFileSync('chown', ['-R', String(USER), home]);
    for (const id of ids.slice(1, 3)) chownSync(join(runs, id), 0, 0);
    const script = `
      const { RunDirectories } = await import('./orchestrator/context/directory.ts');
      (await import('./orchestrator/files/housekeeping.ts')).onHousekeepingWarning(console.log);
      process.setuid(${USER});
      new RunDirectories(process.argv[1]).prune();`;
    const said = String(execFileSync(process.execPath, ['--input-type=module', '--eval', script, home], { cwd: root }));
    expect(said).toMatch(/^could not delete \S+ and 1 more \(E\w+\): .*gameday down --all.*\n$/);
    expect(readdirSync(runs)).toEqual(ids.slice(1));
  });
});
