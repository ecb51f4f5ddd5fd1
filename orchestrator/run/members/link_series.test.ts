import { expect, test } from '@jest/globals';
import type { Member, NodeState } from '../../members/member.ts';
import { LinkSeries } from './link_series.ts';
import { scrapedMetrics } from './testing/scrape.ts';

const named = (label: string) => ({ label, group: label, state: 'running' as NodeState, member: {} as Member });
const at = (address: string, sent = {}, connections = {}) => ({ addresses: [address], sent, connections });

function linked() {
  const { metrics, scrape } = scrapedMetrics();
  const [api, db, cache] = [named('api'), named('db'), named('cache')];
  const series = new LinkSeries(metrics);
  series.note(api, at('.2', { '.3': 5000 }, { '.3': 2 }));
  series.note(db, at('.3'));
  series.note(cache, at('.4'));
  return { series, api, db, cache, bytes: () => scrape('link_bytes_total'), open: () => scrape('link_connections') };
}

test('counts only what goes to another member during the run', async () => {
  const { series, api, bytes, open } = linked();
  expect(await open()).toEqual({ 'api>db': 2 });
  series.note(api, at('.2', { '.1': 900, '.2': 90, '.3': 9 }, { '.1': 8 }));
  expect(await bytes()).toEqual({ 'api>db': 9 });
  expect(await open()).toEqual({ 'api>db': 0 });
});

test('follows a peer to a new address, also if the sender is read first', async () => {
  const { series, api, db, cache, bytes, open } = linked();
  series.note(api, at('.2', { '.3': 1, '.9': 10 }, { '.3': 2, '.9': 1 }));
  series.note(db, at('.9'));
  expect(await bytes()).toEqual({ 'api>db': 11 });
  expect(await open()).toEqual({ 'api>db': 3 });
  series.note(cache, at('.3'));
  series.note(api, at('.2', { '.3': 100 }));
  expect(await bytes()).toEqual({ 'api>db': 11, 'api>cache': 100 });
});

test('a counter goes on over a restart, and is absent while nothing counts', async () => {
  const { series, api, bytes, open } = linked();
  series.note(api, at('.2', { '.3': 7 }, { '.3': 1 }));
  api.state = 'stopped';
  expect([await bytes(), await open()]).toEqual([{ 'api>db': 7 }, {}]);
  api.state = 'running';
  series.noteMeter(api, true);
  expect([await bytes(), await open()]).toEqual([{ 'api>db': 7 }, {}]);
  series.noteMeter(api, false);
  expect(await bytes()).toEqual({});
  series.note(api, at('.5', { '.3': 3 }));
  expect(await bytes()).toEqual({ 'api>db': 10 });
});

test('a large cluster has a limited number of pairs', async () => {
  const { metrics, scrape } = scrapedMetrics();
  const series = new LinkSeries(metrics);
  const names = Array.from({ length: 40 }, (_, index) => `n${index}`);
  for (const name of names) series.note(named(name), at(name, Object.fromEntries(names.map((to) => [to, 1]))));
  expect(Object.keys(await scrape('link_bytes_total'))).toHaveLength(1000);
});
