import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import { createTerminal } from './cli/terminal.ts';
import { listScenariosCommand } from './list.ts';
import { commandLine } from './testing/command_line.ts';

const home = temporaryFolder();

async function listed(folder: string, files: Readonly<Record<string, string>>, columns = Infinity): Promise<string[]> {
  for (const [name, text] of Object.entries(files)) {
    const file = join(home, folder, 'scenarios', `${name}.yaml`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  let out = '';
  const stdout = { isTTY: true, columns, write: (text: string) => (out += text) };
  const terminal = createTerminal(stdout, stdout, { NO_COLOR: '1' });
  const catalogue = new ScenarioCatalogue(join(home, folder));
  const context = { root: home, workingDirectory: home, terminal, catalogue, systems: { names: () => [] } };
  await listScenariosCommand(context as never, { drills: true, runs: false, json: false });
  return out.split('\n').slice(0, -1);
}

test('each folder is a table, with the length of each load', async () => {
  expect(
    await listed('lengths', {
      soak: '{ id: a, title: A day, load: { duration: 1d }, ci: { load: { duration: 90 s } } }',
      'writes/flood': '{ id: b, title: Flood, load: { count: 6000 }, ci: { load: { count: 100 } } }',
      'writes/bursts': '{ id: c, title: Bursts, load: { size: 50, bursts: 4 } }',
    }),
  ).toEqual([
    '1 scenario',
    'scenario  id  load  with --ci  title',
    'soak      a   24h   1m30s      A day',
    '',
    'writes: 2 scenarios',
    'scenario       id  load       with --ci  title',
    'writes/bursts  c   200 ops    200 ops    Bursts',
    'writes/flood   b   6,000 ops  100 ops    Flood',
  ]);
});

test('a file with mistakes is listed, without a length', async () => {
  const files = { a: '[', b: 'load: 5', c: 'load: { duration: soon, count: 5 }', d: '{ load: , ci: x }', e: 'text' };
  const rows = (await listed('mistakes', files)).slice(2);
  expect(rows.map((row) => row.replace(/ +/g, ' '))).toEqual(Object.keys(files).map((name) => `${name} ${name} – –`));
});

test('a narrow terminal has no ids, and each title is one line of text that fits', async () => {
  const title = `\\e]0;x\\a\\n${'long '.repeat(30)}`;
  const lines = await listed('narrow', { 'leader-kill': `{ id: my-store-leader-kill, title: "${title}" }` }, 80);
  expect(lines.slice(1)).toEqual([
    'scenario     load  with --ci  title',
    'leader-kill  –     –          \\u001b]0;x\\u0007 long long long long long long l…',
  ]);
  expect((await listed('narrow', {}, 55))[1]).toBe('scenario     load  title');
});

test("the user's scenario files come first, then kv", async () => {
  writeFileSync(join(home, 'mine.yaml'), '{ id: mine, system: graph, load: { duration: 5s } }');
  writeFileSync(join(home, 'compose.yaml'), 'services: {}');
  const { stdout } = await commandLine(['list'], { workingDirectory: home });
  expect(stdout).toMatch(/^1 scenario\n.*\nmine\.yaml .*\n\nkv: /);
});

test("a system's name chooses its scenarios, in JSON too", async () => {
  const { stdout } = await commandLine(['list', 'graph', '--json']);
  const { scenarios } = JSON.parse(stdout) as { scenarios: { system: string }[] };
  expect(new Set(scenarios.map(({ system }) => system))).toEqual(new Set(['graph']));
});

test.each([
  [['grahp'], 'did you mean "graph"?'],
  [['kv', '--system', 'graph'], 'name one system'],
])('list %j is refused', async (words, message) => {
  expect(await commandLine(['list', ...words])).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});
