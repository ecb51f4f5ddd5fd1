/** Which systems a command means: in the folder of a manifest, and elsewhere. One process of Node answers all: Jest has a loader of its own. */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { homeFiles, writeHome } from '../../init/home.ts';

const top = temporaryFolder();
const store = join(top, 'project/store');
const broken = join(top, 'project/broken');
const named = join(top, 'project/named');
const foreign = join(top, 'project/foreign');

type Answer = { readonly code: number; readonly stdout: string; readonly stderr: string };
const QUESTIONS: readonly (readonly [folder: string, command: string])[] = [
  ...['list', 'check', 'drill --list', 'explain StoreNodeDown', 'status', 'rules export --format prometheus'].map(
    (command) => [store, command] as const,
  ),
  ...['check kv/smoke', 'explain KvNoLeader', 'status kv', 'run smok', 'verify'].map(
    (command) => [store, command] as const,
  ),
  ...['check kv/smoke', 'status kv', 'check'].map((command) => [broken, command] as const),
  [named, 'check'],
  [foreign, 'list'],
  ...['list', 'status --system store/system.ts'].map((command) => [join(top, 'project'), command] as const),
];
const answers = new Map<string, Answer>();

beforeAll(async () => {
  mkdirSync(join(top, 'project/.git'), { recursive: true });
  writeHome(store, homeFiles({ name: 'store' }));
  mkdirSync(broken);
  writeFileSync(join(broken, 'system.ts'), 'export default {{;\n');
  mkdirSync(named);
  writeFileSync(join(named, 'system.ts'), "export const store = { version: 1, name: 'store' };\n");
  mkdirSync(foreign);
  writeFileSync(join(foreign, 'system.ts'), 'export const platform = process.platform;\n');
  const script = `import { commandLine } from ${JSON.stringify(join(import.meta.dirname, '../testing/command_line.ts'))};
    const answers = [];
    for (const [workingDirectory, command] of ${JSON.stringify(QUESTIONS)})
      answers.push(await commandLine(command.split(' '), { workingDirectory, base: ${JSON.stringify(join(top, 'data'))} }));
    console.log(JSON.stringify(answers));`;
  const words = ['--no-warnings', '--input-type=module', '--eval', script];
  const { stdout } = await promisify(execFile)(process.execPath, words, { maxBuffer: 1e8 });
  for (const [index, answer] of (JSON.parse(stdout) as Answer[]).entries()) {
    const [folder, command] = QUESTIONS[index]!;
    answers.set(`${folder} ${command}`, answer);
  }
});

const answer = (folder: string, command: string) => answers.get(`${folder} ${command}`)!;

test('in the folder of a manifest no command needs --system', () => {
  expect(answer(store, 'list').stdout).toMatch(/^smoke +store-smoke/m);
  expect(answer(store, 'check')).toMatchObject({ code: 0, stderr: '5 scenarios checked: 0 errors, 0 warnings\n' });
  expect(answer(store, 'drill --list').stdout).toMatch(/^StoreNodeDown +drills\/node-down/m);
  expect(answer(store, 'explain StoreNodeDown').stdout).toContain('A node does not answer Prometheus.');
  expect(answer(store, 'status').stdout).toMatch(/^store is not running/);
  expect(answer(store, 'verify').stderr).toMatch(/^store is not running/);
  expect(answer(store, 'rules export --format prometheus').stdout).toContain('alert: StoreNodeDown');
});

test("names of Gameday's own systems mean the same there, whatever the manifest is", () => {
  expect(answer(store, 'check kv/smoke').stderr).toBe('1 scenario checked: 0 errors, 0 warnings\n');
  expect(answer(store, 'explain KvNoLeader')).toMatchObject({ code: 0 });
  for (const folder of [store, broken]) expect(answer(folder, 'status kv').stdout).toMatch(/^kv is not running/);
  expect(answer(broken, 'check kv/smoke')).toMatchObject({ code: 0 });
});

test('a mistake is about the system of the manifest', () => {
  expect(answer(store, 'run smok')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('did you mean "smoke"?'),
  });
  expect(answer(broken, 'check')).toMatchObject({ code: 2, stderr: expect.stringContaining('at system.ts:1') });
  expect(answer(named, 'check')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('has no default export (it exports store)'),
  });
});

test("elsewhere a command is about Gameday's own systems", () => {
  expect(answer(join(top, 'project'), 'list').stdout).toMatch(/^kv\/smoke/m);
  expect(answer(join(top, 'project'), 'status --system store/system.ts').stdout).toMatch(/^store is not running/);
});

test("another program's system.ts is not run", () => {
  expect(answer(foreign, 'list').stdout).toMatch(/^kv\/smoke /m);
});
