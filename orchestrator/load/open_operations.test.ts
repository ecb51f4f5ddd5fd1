import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { closeHistories } from './open_operations.ts';

const folder = mkdtempSync(join(tmpdir(), 'gameday-open-'));
afterAll(() => rmSync(folder, { recursive: true }));

const HEADER = { header: { announces: true } };
const write = (process: number, key: string) => ({ process, operation: 'delete', key });

/** Returns the lines that were added, or false. */
async function close(...lines: object[]) {
  const file = join(folder, '0.ndjson');
  writeFileSync(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  if (!(await closeHistories([file], new AbortController().signal))) return false;
  const added = readFileSync(file, 'utf8').split('\n').slice(lines.length, -1);
  return added.map((line) => JSON.parse(line));
}

test('a write that was announced and not closed gets an unknown outcome', async () => {
  const open = [write(3, 'threw'), write(3, 'cut off')];
  const begun = [write(1, 'answered'), write(2, 'refused'), ...open].map((each) => ({ begun: each }));
  expect(await close(HEADER, ...begun, write(1, 'answered'), { noEffect: 2 })).toEqual(
    open.map((each) => ({ ...each, end: null, outcome: 'unknown' })),
  );
});

test('a history stays open if its script does not say what was under way', async () => {
  expect(await close({ header: {} })).toBe(false);
  expect(await close(HEADER, { begun: { process: 1 } })).toBe(false);
});
