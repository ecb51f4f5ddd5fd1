import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { figure, replacePart, resultInMarkdown } from './guides.ts';

test('a result becomes a table, without its notes', () => {
  const metric = { name: 'writes_per_second', value: 9100, unit: 'writes/s', peer: 'etcd', peer_value: 4550, ratio: 2 };
  const notes = ['target met: writes_per_second, ratio at least 2: 2.00', '2 cores'];
  expect(resultInMarkdown({ bench: 'kv', metrics: [metric], notes }).split('\n')).toEqual([
    '| Metric | Gameday | Compared with | Ratio |',
    '|---|---|---|---|',
    '| `writes_per_second` | 9,100 writes/s | 4,550 writes/s (etcd) | 2.00 |',
  ]);
});

test.each([
  [0.000123, 'seconds', '123 µs'],
  [0.01234, 'seconds', '12.3 ms'],
  [2.5, 'seconds', '2.50 s'],
  [149_900_000, 'bytes', '149.9 MB'],
  [14_763, 'bytes', '14,763 bytes'],
  [0.0042, 'cores', '0.0042 cores'],
])('%d %s is %s', (value, unit, text) => expect(figure(value, unit)).toBe(text));

test('a part is replaced between its marks, and nothing else', () => {
  const guide = 'a\n<!-- begin kv -->\nold\n<!-- end kv -->\nb\n';
  expect(replacePart(guide, 'kv', 'new\n')).toBe('a\n<!-- begin kv -->\nnew\n<!-- end kv -->\nb\n');
  expect(() => replacePart(guide, 'profile', 'new')).toThrow('begin profile');
});

test.each(['kv', 'counter', 'graph', 'avalanche', 'cometbft'])('the page has a table for %s', (name) => {
  const guide = readFileSync(join(import.meta.dirname, '../docs/reference/performance.md'), 'utf8');
  expect(replacePart(guide, name, 'new')).not.toBe(guide);
});
