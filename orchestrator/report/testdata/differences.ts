/** Invented differences for the invented run. */
import type { Difference } from '../../model/differences.ts';
import type { RunRecord } from '../../model/record.ts';
import { START } from './synthetic.ts';

/** Memory that grows for a minute, unless `change` says otherwise. */
export function syntheticDifference(change: Partial<Difference> = {}): Difference {
  const points = Array.from({ length: 61 }, (_, second) => [START + second * 1000, 2 ** 20 * (80 + 2 * second)] as const);
  return {
    kind: 'growth',
    subject: 'api',
    text: 'api: memory grows by 120 MB a minute, 200 KB a request; it will reach its limit of 1 GB in 6 min',
    span: { from: START + 45_000, to: START + 60_000 },
    chart: { title: 'memory', unit: 'bytes', points },
    ...change,
  };
}

export function withDifferences(record: RunRecord, differences: readonly Difference[]): RunRecord {
  return { ...record, verdict: { ...record.verdict!, differences } };
}
