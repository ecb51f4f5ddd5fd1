import { expect, test } from '@jest/globals';
import type { LogRow } from './data.ts';
import { findLines, type LogQuery } from './log_search.ts';

const ROWS: LogRow[][] = [
  [
    [1, 1, 0, 'a one'],
    [5, 2, 0, 'a two'],
  ],
  [
    [5, 3, 1, 'a -down'],
    [9, 4, 0, 'a four'],
  ],
  [
    [2, 1, 0, 'b one'],
    [7, 2, 1, 'b two'],
  ],
];
const packs = ROWS.map((rows, id) => ({ id, from: rows[0]![0], to: rows[1]![0], count: 2 }));
const sources = [
  { name: 'a', file: 'logs/a.log', packs: packs.slice(0, 2), newPatterns: [1] },
  { name: 'b', file: 'logs/b.log', packs: packs.slice(2), newPatterns: [] },
];

async function found(direction: 1 | -1, change: Partial<LogQuery> = {}, lacking?: number) {
  const query = { filter: '', source: '', isOnlyNew: false, ...change };
  const unpack = async ({ id }: { id: number }) => (id === lacking ? null : ROWS[id]!);
  return (await findLines({ sources, query, unpack }, { at: 5, source: 0, line: 3 }, direction, 2)).map(
    ({ text }) => text,
  );
}

test('merges the nearest lines of all logs, and splits those of one moment at the chosen line', async () => {
  expect(await found(1)).toEqual(['a -down', 'b two']);
  expect(await found(-1)).toEqual(['a two', 'b one']);
});

test.each([
  [{ filter: 'FOUR a' }, ['a four']],
  [{ filter: '-down' }, ['b two', 'a four']],
  [{ filter: '"-down"' }, ['a -down']],
  [{ source: 'b' }, ['b two']],
  [{ isOnlyNew: true }, ['a -down']],
])('filters by %j', async (query, texts) => {
  expect(await found(1, query)).toEqual(texts);
});

test('says where it could not look', async () => {
  expect(await found(1, { filter: 'nothing' }, 2)).toEqual([expect.stringContaining('see logs/b.log')]);
});
