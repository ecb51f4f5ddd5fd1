import { existsSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { entryAt, idAt, served, storeEntry } from '../../report/testing/entries.ts';
import { commandLine } from '../testing/command_line.ts';

const base = folderForEachTest();

function compare(...words: string[]) {
  storeEntry(base, entryAt(0));
  storeEntry(base, entryAt(1, { served: served(0.06) }));
  return commandLine(['report', ...words], { base });
}

test('two pruned runs compare by their records', async () => {
  const { code, stdout } = await compare('20260304T0301', '--against', idAt(0));
  expect(code).toBe(0);
  expect(stdout).toMatch(/^p50 +20 ms +60 ms +\+200 % +✘ worse$/m);
  expect(stdout).toContain('A is 3 times slower: the median went from 20 ms to 60 ms.');
  expect(stdout).not.toContain('Seed');
});

test('--json has the figures, the seed and the page', async () => {
  const { a, b, figures, setup, page } = JSON.parse((await compare('--against', idAt(0), '--json')).stdout);
  expect([a, b, setup]).toEqual([idAt(1), idAt(0), [{ name: 'Seed', a: '1', b: '0' }]]);
  expect(figures[0]).toMatchObject({ name: 'p50', a: '60 ms', b: '20 ms', difference: '+200 %', trend: 'worse' });
  expect(existsSync(page)).toBe(true);
});

test.each([
  ['20260304T03', 'matches 2 runs'],
  ['2025', 'there is no run "2025"'],
  [idAt(1), 'both are the run'],
])('--against %s is refused', async (word, reason) => {
  expect(await compare(idAt(1), '--against', word)).toMatchObject({ code: 2, stderr: expect.stringContaining(reason) });
});
