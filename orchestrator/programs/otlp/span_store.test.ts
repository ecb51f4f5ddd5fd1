import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { TraceSpan } from '../../model/traces.ts';
import { SpanStore } from './span_store.ts';

test('a long load leaves room for the slow and the failed trace at its end, with the spans that come late', () => {
  const directory = mkdtempSync(join(tmpdir(), 'gameday-spans-'));
  const file = join(directory, 'spans.ndjson');
  const store = new SpanStore(file, 40_000);
  const span = (trace: string, took: number, more = {}): TraceSpan => ({
    ...{ trace, id: 'a', name: 'GET', source: 'shop', kind: 'request', from: 1, to: 1 + took },
    ...more,
  });
  const addUsual = (from: number, to: number) => {
    for (let second = from; second < to; second++) store.add([span(`${second}`, 9)], 1000 * second);
  };
  addUsual(0, 1000);
  store.add([span('slow', 900), span('failed', 1), span('health', 5000, { kind: 'probe' })], 1_000_000);
  addUsual(1000, 1014);
  store.add([span('failed', 1, { id: 'b', parent: 'a', error: 'declined' })], 1_014_000);
  store.flush();
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  rmSync(directory, { recursive: true });
  const traces = lines.flatMap((line) => (JSON.parse(line).spans as TraceSpan[]).map(({ trace }) => trace));
  expect(traces.filter((trace) => /\D/.test(trace))).toEqual(['failed', 'failed', 'slow']);
  expect(traces.length).toBeLessThan(300);
});
