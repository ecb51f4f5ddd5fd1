import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parseYaml, YAML_LIMITS } from '../../orchestrator/files/yaml_limits.ts';
import { Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import { PROJECT_ROOT, scenarioLoader } from '../../orchestrator/inputs/project.ts';
import { whyUnjudged } from '../../orchestrator/inputs/rules/catalogue.ts';
import { readRuleFile } from '../../orchestrator/inputs/rules/file.ts';
import { parseRules, readRuleSources, ruleSpan } from '../../orchestrator/inputs/rules/rule_set.ts';
import { formatProblem } from '../../orchestrator/model/problems.ts';
import { readRoutes } from '../../orchestrator/programs/alertmanager/routes.ts';
import { folderForAllTests } from '../../tools/testing/folders.ts';

const directory = folderForAllTests();

function written(text: string): string {
  const file = join(directory, 'given.yml');
  writeFileSync(file, text);
  return file;
}

const lines = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');
const flow = (levels: number) => '['.repeat(levels) + ']'.repeat(levels);
const block = (levels: number) => `${lines(levels, (index) => `${' '.repeat(index)}a:`)} 1`;
const doubling = (levels: number) => `- &a0 x\n${lines(levels, (i) => `- &a${i + 1} [*a${i}, *a${i}]`)}`;
const parsed = (text: string) => parseYaml(text, { bytes: 2 ** 20, values: 12_000, entries: 13_000 }, {});

test.each([
  ['brackets', flow(64), flow(65), /nested more than 64 levels/],
  ['far too many brackets', flow(1), flow(100_000), /nested more than 64 levels/],
  ['indentation', block(64), block(65), /nested more than 64 levels/],
  ['levels by an alias', `- &a ${flow(62)}\n- [*a]`, `- &a ${flow(62)}\n- [[*a]]`, /aliases expanded, lists/],
  ['values', lines(11_999, () => '- a'), lines(12_000, () => '- a'), /more than 12000 values/],
  ['values by aliases', doubling(10), doubling(40), /aliases expanded, the file has more than 12000 values/],
  ['an alias in itself', '[&a [b], *a]', '&a [b, *a]', /\*a refers to a value that contains it/],
  ['entries', '[a]', `[${'a,'.repeat(13_002)}]`, /more than 13000 entries/],
  ['punctuation', '[a]', ']'.repeat(20_000), /more than 12000 values/],
  ['documents', '---\n'.repeat(100), '---\n'.repeat(10_001), /more than 10000 documents/],
  ['fields', lines(100, (i) => `f${i}: 1`), lines(5002, (i) => `f${i}: 1`), /more than 5000 fields/],
  [
    'text by aliases',
    `- &a ${'x'.repeat(100_000)}\n${lines(19, () => '- *a')}`,
    `- &a ${'x'.repeat(100_000)}\n${lines(21, () => '- *a')}`,
    /larger than 2 MiB/,
  ],
])('the limit of %s', (_, within, past, message) => {
  expect(parsed(within).documents[0]!.errors).toEqual([]);
  expect(() => parsed(past)).toThrow(message);
});

test('a scenario past a limit is refused with its place', async () => {
  const loader = scenarioLoader(PROJECT_ROOT, new Systems({}, directory));
  const load = (text: string) => loader.load(written(text), { ci: false, timeScale: 1 });
  await expect(load('#'.repeat(2 ** 20 + 1))).rejects.toThrow(/given.yml:1:1: the file is larger than 1 MiB/);
  await expect(load(`version: 2\nid: ${flow(5000)}`)).rejects.toThrow(/given.yml:2:1: lists and mappings are nested/);
});

test('so are routes and rule files, but not the rules that a run has stored', async () => {
  expect(() => readRoutes(written(`route: ${flow(5000)}`))).toThrow(/given.yml:1: lists and mappings are nested/);
  const file = written(`groups: []\n#${'x'.repeat(YAML_LIMITS.rules.bytes)}`);
  expect(() => readRoutes(file)).toThrow('larger than 4 MiB');
  const given = await readRuleSources([file]);
  const stored = await readRuleSources([file], { isStored: true });
  expect(() => parseRules(given, 1000)).toThrow('given.yml:1:1: the file is larger than 4 MiB');
  expect(() => parseRules(stored, 1000)).not.toThrow();
});

const rules = (text: string) => ({ name: 'x.yml', text: `groups:\n- name: g\n  rules:\n${text}` });

test.each([
  ['parentheses', (levels: number) => `${'('.repeat(levels - 1)}a${')'.repeat(levels - 1)}`],
  ['calls', (levels: number) => `${'abs('.repeat(levels - 1)}a${')'.repeat(levels - 1)}`],
  ['a row of `or`', (levels: number) => Array.from({ length: levels }, () => 'a').join(' or ')],
])('an expression has at most 500 levels of %s', (_, expression) => {
  const source = (levels: number) => rules(`  - { alert: A, expr: '${expression(levels)}' }`);
  const within = parseRules([source(500)], 1000);
  expect(whyUnjudged(within.alerts.get('A')![0]!, within)).toBeNull();
  for (const levels of [501, 15_000])
    expect(readRuleFile(source(levels)).problems.map(formatProblem)).toEqual([
      expect.stringMatching(/^x.yml:4:5: A: the expression is nested more than 500 levels deep/),
    ]);
});

test('recording rules that each read the one before twice take no time, up to a chain of 100', () => {
  const chain = (length: number) => {
    const records = lines(length, (i) => `  - { record: r${i + 1}, expr: 'r${i} + r${i} offset 1s' }`);
    const set = parseRules([rules(`${records}\n  - { alert: A, expr: r${length} }`)], 1000);
    return [set.alerts.get('A')![0]!, set] as const;
  };
  expect(ruleSpan(...chain(100))).toBe(100_000);
  expect(whyUnjudged(...chain(101))).toContain('a chain of more than 100 recording rules');
});
