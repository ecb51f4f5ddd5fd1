/** What the commands load. Loading is most of the time of a short command, and a list does not depend on the machine. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import { codeOf } from '../files/code_digest.ts';

const root = join(import.meta.dirname, '../..');
const RECORDER = join(import.meta.dirname, 'testing/loaded_modules.mjs');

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

const FOR_HELP = [
  'bin/gameday.mjs',
  'bin/handover.mjs',
  'basics/installation.ts',
  'basics/printable.ts',
  'basics/text_stream.ts',
  'basics/version.ts',
  'orchestrator/commands/cli/context.ts',
  'orchestrator/commands/cli/help.ts',
  'orchestrator/commands/cli/terminal.ts',
  'orchestrator/commands/command_line.ts',
  'orchestrator/commands/command_list.ts',
  'orchestrator/commands/main.ts',
  'orchestrator/commands/program.ts',
  'orchestrator/model/environment.ts',
  'orchestrator/model/exit_code.ts',
  'orchestrator/model/shell_word.ts',
];

test.each(['--help', '--version'])('gameday %s loads the list of commands, and no command', (flag) => {
  expect(gameday(flag)).toEqual({ status: 0, packages: ['commander', 'picocolors'], files: FOR_HELP });
});

test('a mistyped command loads only what shows an error besides', () => {
  const { status, files } = gameday('chek');
  expect(status).toBe(2);
  expect(files.filter((file) => !FOR_HELP.includes(file))).toEqual([
    'services/kit/errors.ts',
    'orchestrator/commands/cli/error_document.ts',
    'orchestrator/commands/cli/exit_code.ts',
    'orchestrator/model/error.ts',
    'orchestrator/model/problems.ts',
  ]);
});

test("no command's flags and help load its code or the context", () => {
  const declareAll = `
    const { COMMANDS } = await import('./orchestrator/commands/command_list.ts');
    for (const { load } of Object.values(COMMANDS).flatMap(Object.values)) await load();`;
  const { status, packages, files } = loadedBy('--input-type=module', '--eval', declareAll);
  expect(status).toBe(0);
  // The PromQL parser reads the value of --match.
  expect(packages).toEqual([
    '@lezer/common',
    '@lezer/highlight',
    '@lezer/lr',
    '@prometheus-io/lezer-promql',
    'commander',
    'fastest-levenshtein',
  ]);
  expect(files.filter((file) => /\/(command|open_context|live_run)\.ts$|\/report\//.test(file))).toEqual([]);
  expect(files.length).toBeLessThan(130);
});

test('history check needs no context', () => {
  const { status, packages, files } = gameday('history', 'check', 'no-such-history.edn');
  expect(status).toBe(2);
  expect(packages).toEqual(['commander', 'fastest-levenshtein', 'picocolors']);
  expect(files).not.toContain('orchestrator/commands/cli/open_context.ts');
});

test('check loads what reads scenarios and rules, one system, and nothing that runs or judges', () => {
  const { status, packages, files } = gameday('check', 'kv/leader-kill');
  expect(status).toBe(0);
  // semver is needed for a promtool of another version than the pinned one. Of Ajv, the compiled schema needs one function.
  expect(packages.filter((name) => name !== 'semver')).toEqual([
    ...['@lezer/common', '@lezer/highlight', '@lezer/lr', '@prometheus-io/lezer-promql', 'ajv', 'commander'],
    ...['fastest-levenshtein', 'picocolors', 'yaml'],
  ]);
  const UNNEEDED =
    /^(services\/(?!kv\/|index)|simulator\/|orchestrator\/(report\/|run\/\w+\/|home\/(checkers\/\w+|init|compose)\/))/;
  expect(files.filter((file) => UNNEEDED.test(file))).toEqual([]);
  expect(files.length).toBeLessThan(220);
});

test('a run starts its nodes before it loads what queries, judges and reports', () => {
  const untilNodes = `
    await import('./orchestrator/commands/run/command.ts');
    await import('./orchestrator/backends/processes/source.ts');`;
  const { status, packages, files } = loadedBy('--input-type=module', '--eval', untilNodes);
  expect(status).toBe(0);
  expect(packages.filter((name) => ['undici', 'protobufjs'].includes(name))).toEqual([]);
  expect(files.filter((file) => /\/(verdict\/judge|report\/write|observe\/\w+)\.ts$/.test(file))).toEqual([]);
});

test('the key of a kept analysis covers every file and package that the analysis loads', () => {
  const analysis = 'orchestrator/inputs/rules/analysis.ts';
  const { packages, files } = loadedBy(analysis);
  const covered = [...codeOf(join(root, analysis)).keys()];
  expect(files).toContain('orchestrator/inputs/rules/expression.ts');
  expect(files.filter((file) => !covered.includes(join(root, file)))).toEqual([]);
  expect(packages.filter((name) => !covered.some((file) => file.endsWith(`/${name}/package.json`)))).toEqual([]);
  // A module that is loaded later would be in neither list.
  expect(files.filter((file) => /\bimport\(/.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
});
