import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { projectFiles } from '../../dev/checks/project_files.ts';
import { section } from '../../orchestrator/commands/cli/help.ts';
import { commandLine, root } from '../../orchestrator/commands/testing/command_line.ts';
import { VARIABLES, variablesHelp } from '../../orchestrator/model/environment.ts';
import { allDistributions, toolNames, variableOf } from '../../tools/catalogue.ts';

const known = VARIABLES.flatMap(({ names }) => names);
const sources = projectFiles(root, '**/*.{ts,mjs,cjs,sh,yml,yaml}', '**/Dockerfile').filter(
  (path) => !/\.test\.ts$|\/testing\//.test(path) && path !== 'orchestrator/model/environment.ts',
);
const used = new Set(
  sources.flatMap((path) => readFileSync(join(root, path), 'utf8').match(/\bGAMEDAY_[A-Z0-9_]*[A-Z0-9]\b/g) ?? []),
);

/** `parseEndpoint` appends `_TOKEN`, `_USER` and `_PASSWORD` to these. */
const PREFIXES = ['GAMEDAY_PROMETHEUS', 'GAMEDAY_REMOTE_WRITE'];
const composed = [
  ...PREFIXES.flatMap((prefix) => [`${prefix}_TOKEN`, `${prefix}_USER`, `${prefix}_PASSWORD`]),
  ...allDistributions.flatMap(toolNames).map(variableOf),
];

test('every GAMEDAY_ variable of the source is in the table of orchestrator/model/environment.ts', () => {
  expect([...used, ...composed].filter((name) => !known.includes(name) && !PREFIXES.includes(name))).toEqual([]);
});

test('the table has no GAMEDAY_ variable that the source lacks, and none twice', () => {
  const own = known.filter((name) => name.startsWith('GAMEDAY_'));
  expect(own.filter((name) => !used.has(name) && !composed.includes(name))).toEqual([]);
  expect(known).toEqual([...new Set(known)]);
});

test.each([
  ['gameday', []],
  ['run', ['run']],
  ['bombarder', ['bombarder']],
] as const)('the help of %s shows the rows of the table', async (page, words) => {
  const { stdout } = await commandLine([...words, '--help']);
  expect(stdout).toContain(`${section('Environment variables', variablesHelp(page))}\n\n`);
});
