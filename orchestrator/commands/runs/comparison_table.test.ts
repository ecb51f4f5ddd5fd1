import { expect, test } from '@jest/globals';
import pc from 'picocolors';
import type { Comparison } from '../../report/comparison.ts';
import { comparisonTable } from './comparison_table.ts';

const run = (id: string, result?: string) => ({ record: { id, ...(result && { verdict: { result } }) } });
const comparison = {
  a: run('new', 'fail'),
  b: run('old'),
  criteria: [
    { alert: 'StaleRead', expected: 'silent', a: 'fail', b: 'pass', worse: 'A', reason: 'fired for 2 s' },
    { alert: 'KvNoLeader', expected: 'silent', a: 'pass', b: null, reason: null },
  ],
  figures: [{ name: 'Write p99', a: '2 s', b: '1 s', difference: '+100 %', trend: 'worse' }],
  setup: [{ name: 'Seed', a: '1', b: '2' }],
} as unknown as Comparison;

test('verdicts, criteria with their reasons, figures, and what differs in the setup', () => {
  expect(comparisonTable(comparison, Infinity, pc.createColors(false))).toBe(`run  verdict  id
A    fail     new
B    none     old

criterion   expected  A     B
StaleRead   silent    fail  pass
KvNoLeader  silent    pass  not judged

  A  StaleRead: fired for 2 s

figure     A    B    from B to A
Write p99  2 s  1 s  +100 %       worse

setup  A  B
Seed   1  2`);
});

test('an empty table is left out', () => {
  const text = comparisonTable(
    { ...comparison, criteria: [], figures: [], setup: [] },
    Infinity,
    pc.createColors(false),
  );
  expect(text.split('\n')).toHaveLength(3);
});
