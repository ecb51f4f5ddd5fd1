import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { until } from '../../basics/until.ts';
import { appendLogMarks, appendStampedLog, readLogMarks } from '../files/log_marks.ts';
import { readLogLines } from '../inputs/logs/lines.ts';
import { LogClock } from './log_clock.ts';

const directory = folderForEachTest();
const NAME = 'node_0.log';

async function linesIn(directory: string) {
  return (await Array.fromAsync(readLogLines(join(directory, NAME), readLogMarks(directory).get(NAME) ?? []))).flat();
}

test('a line has the time at which it arrived, whatever it says, and none after the last mark', async () => {
  const clock = new LogClock(directory);
  const before = Date.now();
  clock.start();
  appendFileSync(join(directory, NAME), '1999-01-01T00:00:00Z größer\nhalf ');
  await until(() => readLogMarks(directory).size > 0, { withinMs: 60_000, everyMs: 10 });
  const between = Date.now();
  clock.mark();
  appendFileSync(join(directory, NAME), 'and whole\n');
  clock.stop();
  appendFileSync(join(directory, NAME), 'bye');
  const [first, second, third] = await linesIn(directory);
  expect(first!.at).toBeGreaterThanOrEqual(before);
  expect(first!.at).toBeLessThanOrEqual(between);
  expect(second!.at).toBeGreaterThanOrEqual(between);
  expect(second!.at).toBeLessThanOrEqual(Date.now());
  expect(third).toEqual({ at: Number.POSITIVE_INFINITY, number: 3, text: 'bye' });
});

test("a container's lines keep the times of its runtime, also if the file was marked when it was saved", async () => {
  const output = ['1970-01-01T00:00:01.500000001Z één\n1970-01-01T01:', '00:02.000+01:00 two'];
  await appendStampedLog(join(directory, NAME), Readable.from(output));
  appendLogMarks(directory, [[9000, NAME, 5]]);
  appendFileSync(join(directory, 'marks.ndjson'), 'null\n[12,"node');
  expect(readFileSync(join(directory, NAME), 'utf8')).toBe('één\ntwo\n');
  expect((await linesIn(directory)).map(({ at }) => at)).toEqual([1500, 2000]);
});

test('colours go, control characters become text, and a huge line is cut without shifting the next', async () => {
  const text = `\u001b[31mred\u001b[0m\u0007\r\n\n${'x'.repeat(1e6)}\n`;
  appendFileSync(join(directory, NAME), `${text}last\n`);
  appendLogMarks(directory, [
    [1, NAME, text.length],
    [2, NAME, text.length + 5],
  ]);
  expect(await linesIn(directory)).toEqual([
    { at: 1, number: 1, text: 'red\\u0007' },
    { at: 1, number: 3, text: `${'x'.repeat(16_000)}…` },
    { at: 2, number: 4, text: 'last' },
  ]);
});
