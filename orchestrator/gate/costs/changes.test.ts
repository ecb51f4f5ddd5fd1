import { expect, test } from '@jest/globals';
import { serveRelease } from '../../../tools/testing/release_server.ts';
import { compareCosts } from './changes.ts';
import { readCounters } from './counters.ts';

async function changesOf(basePage: string, headPage: string): Promise<string[]> {
  const requests = new Map([
    ['GET /orders/#', 50],
    ['GET /health', 50],
  ]);
  const bill = async (page: string) => {
    await using server = await serveRelease(new Map([['metrics', Buffer.from(page)]]));
    const counters = await readCounters({ service: 'api', url: `${server.url}/metrics` }, new AbortController().signal);
    return { usage: undefined, requests, counters: new Map([['api', counters]]) };
  };
  const costs = compareCosts([{ base: await bill(basePage), head: await bill(headPage) }]);
  return costs.map(({ series, base, head, route = 'request' }) => `${series} ${base} → ${head} per ${route}`);
}

test.each([
  ['db_total{route="/orders/:id"} N\ndb_total{route="/health"} 50', ['db_total 2 → 21 per GET /orders/#']],
  ['db_total{view="orders/<int:id>/",method="get"} N 1700000000', ['db_total 2 → 21 per GET /orders/#']],
  ['# TYPE queries counter\nqueries{table="a} b"} N', ['queries 1 → 10.5 per request']],
  ['db_seconds_count N\ndb_seconds_bucket{le="1"} N', ['db_seconds_count 1 → 10.5 per request']],
  ['cache_total{result="miss"} N\ncache_total{result="hit"} 1e5', ['cache_total{result="miss"} 1 → 10.5 per request']],
  ['# TYPE pool_count gauge\npool_count N\ngo_gc_total N\nsame_total 7', []],
])('%j', async (page, expected) => {
  expect(await changesOf(page.replaceAll(' N', ' 100'), page.replaceAll(' N', ' 1050'))).toEqual(expected);
});

test('a few ticks of a timer are no change', async () => {
  expect(await changesOf('ticks_total 2', 'ticks_total 3')).toEqual([]);
});
