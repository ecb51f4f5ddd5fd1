import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { errorDocument } from '../../orchestrator/commands/cli/error_document.ts';
import { commandLine } from '../../orchestrator/commands/testing/command_line.ts';
import { GamedayError, problemsError } from '../../orchestrator/model/error.ts';
import { jsonSchemaFile, SHARED } from './json_schema.ts';
import { PUBLISHED_SCHEMA, schemaProblems } from './testing/schema.ts';

/** Written by `gameday run kv/leader-kill --ci`. */
const stored = join(import.meta.dirname, 'testdata/run.json');
const record = JSON.parse(readFileSync(stored, 'utf8'));
const base = temporaryFolder();
cpSync(stored, join(base, 'runs', record.id, 'run.json'));

test('the schema is what the types give: `node docs/generate.ts` writes it', () => {
  expect(PUBLISHED_SCHEMA).toEqual(JSON.parse(jsonSchemaFile()));
}, 120_000);

test('a stored run fits the schema, field by field', () => {
  expect(schemaProblems('record', record)).toEqual([]);
});

test('the published schema allows new fields, and refuses a missing one and another type', () => {
  expect(schemaProblems('record', { ...record, added: 1 }, PUBLISHED_SCHEMA)).toEqual([]);
  expect(schemaProblems('record', { ...record, added: 1 })).toHaveLength(1);
  expect(schemaProblems('record', { ...record, id: undefined, seed: '7' }, PUBLISHED_SCHEMA)).toHaveLength(2);
});

test('the published schema accepts a run that lacks newer fields, or has a kind of fault that it does not know', () => {
  const older = { ...record, scenario: { ...record.scenario, version: undefined } };
  const later = { ...record, faults: [{ name: 'a', kind: 'flood', target: 'any' }] };
  expect(schemaProblems('record', older, PUBLISHED_SCHEMA)).toEqual([]);
  expect(schemaProblems('record', later, PUBLISHED_SCHEMA)).toEqual([]);
});

test.each([
  ['scenarios', 'list'],
  ['runs', 'list --runs'],
  ['check', 'check kv/smoke'],
  ['drills', 'drill --list'],
  ['explain', 'explain KvNoLeader'],
  ['status', 'status'],
  ['benches', 'bench'],
  ['plan', 'plan'],
  ['histories', 'history check orchestrator/commands/history/testdata/stale_read.edn README.md none'],
  ['simulate', 'simulate kv --seed 1'],
  ['simulate', 'simulate kv --bug retry-applied-twice --seeds 20 --workers 1'],
] as const)(
  'the document %s is what `%s --json` prints',
  async (name, words) => {
    const { stdout } = await commandLine([...words.split(' '), '--json'], { base });
    expect(schemaProblems(name, JSON.parse(stdout))).toEqual([]);
  },
  60_000,
);

test('json.md names every document, and every command that takes --json', () => {
  const page = readFileSync(join(import.meta.dirname, '../reference/json.md'), 'utf8');
  // A command has a heading, or one line in the list of the bundled systems.
  const sections = readFileSync(join(import.meta.dirname, '../reference/commands.md'), 'utf8').split(
    /^(?:#+ |- `)gameday /m,
  );
  const commands = sections
    .slice(1)
    .filter((section) => section.includes('`--json`'))
    .map((section) => section.split(/[\n`]/)[0]);
  expect(commands).toContain('bombarder cluster start');
  const rows = page
    .split('\n')
    .filter((line) => line.startsWith('| `'))
    .map((line) => line.split('|'));
  const documentColumn = rows.map((cells) => cells[1]).join();
  const commandColumn = rows
    .map((cells) => cells[2])
    .join()
    .replaceAll(/ --\w+/g, '');
  expect(commands.filter((command) => !commandColumn.includes(`\`${command}\``))).toEqual([]);
  const documents = Object.keys(PUBLISHED_SCHEMA.$defs).filter((name) => name === 'record' || !SHARED.includes(name));
  expect(documents.filter((name) => !documentColumn.includes(`\`${name}\``))).toEqual([]);
});

test.each([
  new GamedayError('USAGE', 'wrong', { hint: 'try again' }),
  problemsError('SCENARIO_INVALID', [{ severity: 'error', file: 'x.yaml', line: 1, column: 1, message: 'wrong' }]),
  new TypeError('a bug'),
])('the error document of "%s" fits the schema', (error) => {
  expect(schemaProblems('error', JSON.parse(JSON.stringify(errorDocument(error, 2))))).toEqual([]);
});
