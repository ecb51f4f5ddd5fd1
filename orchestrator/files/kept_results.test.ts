import { mkdtempSync, readdirSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { KeptResults, keptFolder } from './kept_results.ts';

let root: string;
let kept: KeptResults;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'gameday-kept-'));
  kept = new KeptResults(keptFolder(root));
});
afterEach(() => rmSync(root, { recursive: true }));

test('a result is read with its key only, and the next one of its name replaces it', () => {
  kept.write(['a'], 'first', 1);
  kept.write(['a'], 'second', Number.POSITIVE_INFINITY);
  expect([kept.read(['a'], 'first'), kept.read(['b'], 'second')]).toEqual([undefined, undefined]);
  expect(kept.read(['a'], 'second')).toBe(Number.POSITIVE_INFINITY);
  expect(readdirSync(keptFolder(root))).toHaveLength(1);
});

test('the folder is closed to other users, and the one above it is not', () => {
  kept.write(['a'], 'key', 1);
  expect(statSync(keptFolder(root)).mode & 0o777).toBe(0o700);
  expect(statSync(dirname(keptFolder(root))).mode & 0o777).toBe(0o777 & ~process.umask());
});

test('a file that was cut short counts as not kept', () => {
  kept.write(['a'], 'key', 'a long result');
  const file = join(keptFolder(root), readdirSync(keptFolder(root))[0]!);
  truncateSync(file, statSync(file).size - 5);
  expect(kept.read(['a'], 'key')).toBeUndefined();
});

test('a folder that cannot be written is done without', () => {
  writeFileSync(join(root, 'node_modules'), '');
  kept.write(['a'], 'key', 1);
  expect(kept.read(['a'], 'key')).toBeUndefined();
});
