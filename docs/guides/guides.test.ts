/** The guides stay short, and have the form that `tutorials.long.test.ts` can carry out. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { projectFiles } from '../../dev/checks/project_files.ts';
import { blocksOf, missingLine } from '../testing/reader.ts';

const read = (page: string) => readFileSync(join(import.meta.dirname, page), 'utf8');
const words = (text: string) => text.trim().split(/\s+/).length;
const guides = projectFiles(import.meta.dirname, '*.md');

describe.each(guides)('%s', (page) => {
  const guide = read(page);

  test('can be read in ten minutes, and has a picture', () => {
    expect(words(guide)).toBeLessThanOrEqual(1200);
    expect(guide).toMatch(/^!\[.+\]\(\.\.\/images\/.+\)$/m);
  });

  test('names the file of each change', () => {
    expect(blocksOf(guide).filter(({ language, title }) => language === 'diff' && title === undefined)).toEqual([]);
  });
});

test('the README has at most 900 words', () => expect(words(read('../../README.md'))).toBeLessThanOrEqual(900));

test.each([
  ['Soak a service', 'soak.md'],
  ['Gate a pull request', 'gate.md'],
])('the output under "%s" in the README is that of %s', (heading, page) => {
  const section = read('../../README.md')
    .split(/^## /m)
    .find((text) => text.startsWith(`${heading}\n`))!;
  const shown = blocksOf(section).flatMap((block) => block.shown);
  expect(shown).not.toEqual([]);
  expect(missingLine(read(page), shown)).toBeUndefined();
});

test('output may differ in its figures, but not in its result', () => {
  const output = 'check      3 of 1,200 writes are lost\n✘ FAIL  a: took 1 min 2 s';
  expect(missingLine(output, ['check  5 of 90 writes are lost', '✘ FAIL  a: took 300 ms'])).toBeUndefined();
  for (const line of ['check  0 of 90 writes are lost', '✔ PASS  a: …', 'check  5 of 90 reads are lost'])
    expect(missingLine(output, [line])).toBe(line);
});
