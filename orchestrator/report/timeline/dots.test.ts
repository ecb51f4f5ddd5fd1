import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { RUN_FILES } from '../../model/record.ts';
import { START, syntheticRecord } from '../testdata/synthetic.ts';
import { readOperationDots } from './dots.ts';
import { Packer } from './packer.ts';

const directory = folderForEachTest();
const record = syntheticRecord('fail');
const timing = (offsetMs: number, ms: number, outcome = 'ok') => ({
  timed: 'write',
  start: START + offsetMs,
  ms,
  outcome,
});
const write = (process: number) =>
  ({
    process,
    operation: 'update',
    key: `k${process}`,
    value: 'v',
    start: START,
    end: START + 3,
    outcome: 'ok',
    node: 1,
  }) as const;

async function dotsOf(history: readonly object[], marked: readonly object[] = []) {
  const text = (lines: readonly object[]) => lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  mkdirSync(join(directory, 'history'));
  writeFileSync(join(directory, 'history/0.ndjson'), text(history));
  writeFileSync(join(directory, RUN_FILES.markedOperations), text(marked));
  return (await readOperationDots({ ...record, checkers: {} } as never, directory, null))!;
}

test('a dot has the operation of its own client, and a failure never has an earlier one', async () => {
  const timed = (process: number, outcome: string) => ({
    timed: 'write',
    start: START,
    ms: process,
    outcome,
    process,
    node: 2,
  });
  const lines = [write(1), write(2), timed(1, 'ok'), timed(2, 'failed')];
  expect((await dotsOf(lines)).data.overview).toEqual([
    [0, 1, 'ok', 'Client 1 at node 1: write k1 = v (ok)'],
    [0, 2, 'failed', 'Client 2 at node 2: write (failed)'],
  ]);
});

test('each operation behind a finding is one red dot, also without a timing', async () => {
  const marked = [1, 1, 2].map((process) => ({ operation: write(process), what: 'lost write', reason: 'gone' }));
  const { data, findings } = await dotsOf([write(1), { ...timing(0, 2.5), process: 1 }], marked);
  expect(data.overview.map(([, ms, kind]) => [ms, kind])).toEqual([
    [2.5, 'wrong'],
    [3, 'wrong'],
  ]);
  expect([...findings]).toEqual([['lost write', 2]]);
});

test('operations after the end that a killed run recorded are counted, not piled on the edge', async () => {
  expect(await dotsOf([timing(100_000, 1)])).toMatchObject({ later: 1, data: { overview: [] } });
});

test('the overview of a long history keeps every failure and the one slow operation, and the packs have all', async () => {
  const usual = Array.from({ length: 20_000 }, (_, place) => timing(place * 3, 2 + (place % 7)));
  const rare = [timing(30_000, 4321), timing(30_000, 3, 'failed'), timing(30_000, 3, 'failed')];
  const { overview, packs } = (await dotsOf([...usual, ...rare])).data;
  expect(overview.length).toBeLessThan(3000);
  expect(overview.filter(([, ms, kind]) => ms === 4321 || kind === 'failed')).toHaveLength(3);
  expect(packs.reduce((sum, { count }) => sum + count, 0)).toBe(20_003);
});

test('a full page keeps the packs near the fault, and those that are preferred', () => {
  const packer = new Packer(55, record, null);
  for (const seconds of [10, 20, 25, 40, 50, 60]) packer.add([[seconds * 1000]], seconds === 60);
  expect(packer.texts.flatMap((text, id) => (text === null ? [] : [id]))).toEqual([1, 2, 5]);
});
