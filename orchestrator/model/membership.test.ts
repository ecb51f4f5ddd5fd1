import { expect, test } from '@jest/globals';
import { absencesOf, scrapedMembers } from './membership.ts';
import type { FaultRecord } from './record.ts';
import { REDISCOVERY_MS } from './scrape_times.ts';

const node = { index: 3, url: '', ports: {} };
const change = (kind: FaultRecord['kind'], injectedAt: number, more: Partial<FaultRecord> = {}): FaultRecord => ({
  name: kind,
  kind,
  target: 'any',
  node: 3,
  injectedAt,
  ...more,
});

test('a node need not be scraped before Prometheus can have found it, nor after its removal', () => {
  const faults = [change('add', 1000), change('replace', 20_000), change('remove', 50_000)];
  expect(absencesOf({ ...node, isOutside: true }, faults)).toEqual([
    { from: -Infinity, to: 1000 + REDISCOVERY_MS },
    { from: 50_000, to: Infinity },
  ]);
  expect(absencesOf(node, [change('replace', 20_000)])).toEqual([]);
  expect(absencesOf({ ...node, isOutside: true }, [])).toEqual([{ from: -Infinity, to: Infinity }]);
});

test('a node that is no member is a target only while it joins', () => {
  const faults = [
    change('add', 1),
    change('replace', 1),
    change('add', 1, { error: 'it failed' }),
    change('remove', 1),
  ];
  expect(faults.map((fault) => scrapedMembers([{ index: 3, isOutside: true }], [fault]).length)).toEqual([1, 1, 0, 0]);
});
