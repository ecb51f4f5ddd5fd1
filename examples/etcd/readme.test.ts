import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';

test('the README says how long the files are', () => {
  const readme = readFileSync(join(import.meta.dirname, 'README.md'), 'utf8');
  const rows = [...readme.matchAll(/^\| `([\w.]+)` \| (\d+) \|/gm)];
  const linesOf = (file: string) => readFileSync(join(import.meta.dirname, file), 'utf8').split('\n').length - 1;
  expect(rows.length).toBeGreaterThan(0);
  expect(rows.map(([, file, lines]) => [file, Number(lines)])).toEqual(rows.map(([, file]) => [file, linesOf(file!)]));
});
