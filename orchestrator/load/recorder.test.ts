import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { timedLine } from '../inputs/history/timings.ts';
import { RequestReader } from '../inputs/requests/file.ts';
import type { PushQueries } from '../inputs/requests/pushed.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { type Batch, nameOf } from '../model/requests/batch.ts';
import { isSelected } from '../model/requests/tags.ts';
import { Recorder, samplesFile } from './recorder.ts';

const folder = temporaryFolder();
let run: string;
beforeEach(() => {
  run = mkdtempSync(join(folder, 'run-'));
  mkdirSync(join(run, 'history'));
});

const append = (file: string, text: string) => appendFileSync(join(run, file), text);
const countOf = (batches: readonly Batch[]) => batches.reduce((sum, { tally }) => sum + tally.count, 0);

function sample(tags: object): string {
  return `${JSON.stringify({ metric: 'http_req_duration', type: 'Point', data: { time: new Date(), value: 20, tags } })}\n`;
}

/** Records as a new orchestrator would, and reads the whole record. */
async function recorded(api?: PushQueries): Promise<Batch[]> {
  const recorder = new Recorder(run, { startedAt: Date.now(), scenario: { load: {} } } as RunRecord, api);
  await recorder.record(() => {});
  recorder.close();
  const batches: Batch[] = [];
  await new RequestReader(run).read((batch) => batches.push(batch));
  return batches;
}

test('stores no credentials, queries, ids or tags of the script, and thresholds still select by them', async () => {
  const url = 'http://me:hunter2@shop:80/carts/88231?key=hunter3';
  append(samplesFile(0), sample({ url, name: url, method: 'GET', session: 'hunter4', error: `Get "${url}": EOF` }));
  const [batch] = await recorded();
  expect(readFileSync(join(run, RUN_FILES.requests), 'utf8')).not.toMatch(/hunter|\/88231/);
  expect(readdirSync(run)).toEqual(['history', RUN_FILES.requests]);
  expect([nameOf(batch!), batch!.tally.statistic('avg')]).toEqual(['GET /carts/#', 0.02]);
  const selects = (name: string, value: string) => isSelected([[name, value]], batch!.tags);
  expect([selects('session', 'hunter4'), selects('name', url), selects('method', 'GET')]).toEqual([true, true, true]);
  expect([selects('session', 'other'), selects('name', `${url}0`)]).toEqual([false, false]);
});

test('a thousand slugs make few series, and leave room for another route', async () => {
  const slug = (place: number) => String(place).replace(/\d/g, (digit) => 'klmnopqrst'[Number(digit)]!);
  const paths = [...Array.from({ length: 1000 }, (_, place) => `items/${slug(place)}`), 'pay'];
  append(samplesFile(0), paths.map((path) => sample({ name: `http://shop/${path}` })).join(''));
  const batches = await recorded();
  expect(new Set(batches.map(({ tags }) => tags)).size).toBeLessThan(200);
  expect([countOf(batches), nameOf(batches.at(-1)!)]).toEqual([1001, '/pay']);
});

test('a resumed run counts each operation once, despite half a line in the history and half a write in the record', async () => {
  const line = `${timedLine('write', 1000, 0.01, 'ok')}\n`;
  append('history/0.ndjson', line + line + line.slice(0, 20));
  expect(countOf(await recorded())).toBe(2);
  append(RUN_FILES.requests, '[0,1010,0,10,1,0,10000]\n[0,10');
  append('history/0.ndjson', line.slice(20));
  append('history/1.ndjson', line);
  expect(countOf(await recorded())).toBe(4);
});

test("the history's operations replace those that k6 pushes", async () => {
  append('history/0.ndjson', `${timedLine('write', 1000, 0.01, 'ok')}\n`);
  const labels = { __name__: 'k6_operations_total', operation: 'write', outcome: 'ok' };
  const samples = async () => [{ labels, points: [[1010, 1] as const], histograms: [] }];
  expect(await recorded({ samples, queryRange: samples })).toMatchObject([
    { isPushed: undefined, tally: { count: 1 } },
  ]);
});

test('a record of a later version is refused', async () => {
  append(RUN_FILES.requests, '{"version":2}\n');
  await expect(recorded()).rejects.toThrow('has version 2: use the Gameday version that wrote it');
});
