import { expect, test } from '@jest/globals';
import type { Waterfall } from '../../model/traces.ts';
import type { Group, Trace } from '../../print/document.ts';
import { traceLines } from '../../print/monospace.ts';
import { htmlOf } from '../testing/printed.ts';
import { tracesSection } from './traces.ts';

function blockOf(waterfall: Waterfall): Trace {
  const record = { load: { from: 0 }, verdict: { slowTraces: [{ alerts: [], faults: [], traces: [waterfall] }] } };
  return (tracesSection(record as never)!.blocks[0] as Group).blocks[1] as Trace;
}

const waterfallLines = (waterfall: Waterfall, width: number) => traceLines(blockOf(waterfall), width);

type Row = readonly [depth: number, name: string, from: number, to: number, error?: string];

/** A trace of 400 ms. */
function trace(...rows: Row[]): Waterfall {
  const spans = rows.map(([depth, name, from, to, error]) => ({ depth, name, from, to, error, source: 'node 1' }));
  return { trace: 'a1', from: 0, to: 400, omitted: 0, spans };
}

const SLOW_DISK = trace([0, 'request', 0, 400], [1, 'parse', 0, 20], [1, 'fsync', 20, 380]);

test.each<[string, Waterfall, string]>([
  ['not the parent that waits for it', SLOW_DISK, '360 ms of the 400 ms were spent in "fsync" at node 1.'],
  [
    'the parent, if it waits between its children',
    trace([0, 'operation', 0, 400], [1, 'first', 0, 30], [1, 'retry', 350, 400]),
    '320 ms of the 400 ms were spent in "operation" at node 1, outside the spans below it.',
  ],
  [
    'not a follower that nobody waited for',
    trace([0, 'request', 0, 400], [1, 'queue', 0, 300], [1, 'apply', 300, 400], [1, 'follower', 5, 900]),
    '"queue"',
  ],
  [
    'the span that outlasted a timeout',
    trace([0, 'operation', 0, 400], [1, 'request', 0, 400, 'timeout'], [2, 'fsync', 10, 900]),
    '390 ms of the 400 ms were spent in "fsync"',
  ],
  [
    'work after the response, if the criterion measures it',
    trace([0, 'operation', 0, 50], [1, 'request', 0, 50], [2, 'checkpoint', 50, 400]),
    '350 ms of the 400 ms were spent in "checkpoint"',
  ],
  [
    'the fsync for which a commit waits',
    trace([0, 'request', 0, 400], [1, 'commit', 5, 395], [1, 'fsync', 10, 380]),
    '370 ms of the 400 ms were spent in "fsync"',
  ],
])('the slow span is %s', (_, waterfall, text) => expect(blockOf(waterfall).summary).toContain(text));

test('as text it has an axis and a mark, within the width', () => {
  expect(waterfallLines(SLOW_DISK, 53)).toEqual([
    'node 1  request  400 ms  ████████████████████',
    'node 1   parse    20 ms  █',
    'node 1   fsync   360 ms   ██████████████████   ◀ slow',
    '                         0 ─────────── 400 ms',
  ]);
});

test('a long error stands below, once', () => {
  const error = 'ValueError: the bank has refused';
  const lines = waterfallLines(trace([0, 'request', 0, 400, error], [1, 'pay', 0, 400, error]), 60);
  expect(lines.map((line) => line.replace(/.*[█─] +/, ''))).toEqual([
    'error 1',
    '◀ slow, error 1',
    '400 ms',
    `error 1: ${error}`,
  ]);
});

test('on the page it has an axis at round times, and one marked row', () => {
  const text = htmlOf([blockOf(SLOW_DISK)]);
  const ticks = [...text.matchAll(/<text[^>]* x="(\d+)%"[^>]*>([^<]*)/g)].map(([, x, label]) => `${x} %: ${label}`);
  expect(ticks).toEqual(['0 %: 0', '25 %: 100 ms', '50 %: 200 ms', '75 %: 300 ms', '100 %: 400 ms']);
  expect(text.match(/<tr class="slow">.*?<\/th>/g)).toEqual([expect.stringContaining('fsync')]);
});
