import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, jest, test } from '@jest/globals';
import { KeptResults } from '../../files/kept_results.ts';
import { GamedayError } from '../../model/error.ts';
import { analyse } from './analysis.ts';
import type { RuleSource } from './file.ts';
import { definition } from './rule_set.ts';

const folder = mkdtempSync(join(tmpdir(), 'gameday-analysis-'));
afterAll(() => rmSync(folder, { recursive: true }));

const kept = new KeptResults(folder);
const writes = jest.spyOn(kept, 'write');

const text = `groups:
  - name: g
    rules:
      - { record: 'job:up', expr: 'min_over_time(up[1m])' }
      - { alert: Down, expr: 'job:up == 0', fro: 5s }
      - { alert: Fixed, expr: up @ 1 }
`;

function resultOf(source: RuleSource, keeping?: KeptResults) {
  const { files, rules, summaries } = analyse([source], keeping);
  return {
    files: files.map(({ at, ...file }) => ({ ...file, places: file.groups.flatMap(({ rules }) => rules).map(at) })),
    definitions: [...rules.alerts.values()].flat().map((rule) => [rule.place, definition(rule, rules)]),
    summaries: summaries(),
  };
}

test.each<[string, Partial<RuleSource>]>([
  ['nothing yet', {}],
  ['another text', { text: text.replace('1m', '2m') }],
  ['another path', { path: '/b/a.yml' }],
  ['another encoding', { unread: new GamedayError('ENCODING_UNKNOWN', 'not UTF-8', { line: 2 }) }],
])('after %s, rules are analysed once, and the kept analysis equals a fresh one', (what, change) => {
  const plain = { name: what, text };
  if (Object.keys(change).length > 0) resultOf(plain, kept);
  const source = { ...plain, ...change };
  writes.mockClear();
  expect([resultOf(source, kept), resultOf(source, kept)]).toEqual([resultOf(source), resultOf(source)]);
  expect(writes).toHaveBeenCalledTimes(1);
});
