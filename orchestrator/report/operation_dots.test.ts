import { expect, test } from '@jest/globals';
import type { Timing } from '../inputs/history/timings.ts';
import { DotCollector } from './operation_dots.ts';
import { renderOperations } from './page/operations.ts';
import { timeAxis } from './page/time_axis.ts';
import { START, syntheticRecord } from './testdata/synthetic.ts';

const record = syntheticRecord('fail');
const axis = timeAxis(record);

const timing = (offsetMs: number, ms: number | null, outcome: Timing['outcome'] = 'ok'): Timing => ({
  kind: 'write',
  start: START + offsetMs,
  ms,
  outcome,
});

function drawn(timings: Iterable<Timing>) {
  const collector = new DotCollector(axis);
  for (const each of timings) collector.add(each);
  const operations = { outcomes: collector.outcomes(), isComplete: true, later: collector.later };
  const page = renderOperations({ record, panels: null, load: null, runbooks: new Map(), operations }, axis);
  const text = page === false ? '' : page.text;
  const points = (outcome: string) => {
    const path = new RegExp(`<path class="${outcome}" d="([^"]*)"`).exec(text)?.[1] ?? '';
    return [...path.matchAll(/M(\d+) (\d+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
  };
  return { ...operations, text, points };
}

test('each operation is a dot at its start, on a logarithmic axis', () => {
  const half = (axis.to - axis.from) / 2;
  const { points, text } = drawn([timing(0, 1), timing(0, 10), timing(0, 100), timing(half, 0, 'failed')]);
  const [low, middle, high] = points('ok');
  expect(low!.y - middle!.y).toBeGreaterThan(100);
  expect(low!.y - middle!.y).toBe(middle!.y - high!.y);
  expect(points('failed')).toEqual([{ x: 2000, y: low!.y }]);
  expect([...text.matchAll(/class="latency"[^>]*>([^<]*)/g)].map(([, label]) => label)).toEqual([
    '1 ms',
    '10 ms',
    '100 ms',
  ]);
  expect(text).toContain('<rect class="shade" x="35.211%" width="14.085%"');
  expect(text).not.toContain('Thinned');
});

test('an operation without an answer is above all others', () => {
  const { points, text } = drawn([timing(0, 100), timing(5, null, 'unknown')]);
  expect(points('unknown')[0]!.y).toBeLessThan(points('ok')[0]!.y);
  expect(text).toContain('no answer');
});

test('operations after the end that a killed run recorded are counted, not piled on the edge', () => {
  const { points, text } = drawn([timing(0, 1), timing(axis.to - START + 5000, 1)]);
  expect(points('ok')).toHaveLength(1);
  expect(text).toContain('Not drawn: 1 operation after the last moment');
});

test('a long history is thinned and says so, but keeps every failure and the one slow operation', () => {
  function* many() {
    for (let place = 0; place < 50_000; place += 1) yield timing(place * 1.2, 2 + (place % 7));
    yield timing(30_000, 4321);
    // These lie among the successes, and in one place.
    yield* [timing(30_000, 3, 'failed'), timing(30_000, 3, 'failed'), timing(30_001, 3, 'unknown')];
  }
  const { outcomes, points, text } = drawn(many());
  expect(outcomes.map(({ outcome, count }) => [outcome, count])).toEqual([
    ['ok', 50_001],
    ['unknown', 1],
    ['failed', 2],
  ]);
  expect(outcomes[0]!.dots).toContainEqual({ start: START + 30_000, ms: 4321 });
  expect([points('failed').length, points('unknown').length]).toEqual([2, 1]);
  expect(text.length).toBeLessThan(40_000);
  expect(text).toMatch(/Thinned where dots overlap: [\d,]+ dots stand for 50,001 ok\./);
});
