import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseLoadSummary } from '../../programs/k6/summary.ts';
import { formatValue } from '../../report/format.ts';
import type { StoredRun } from '../../run/backend.ts';

/** A table of several runs, one line each. */
export function suiteTable(results: readonly StoredRun[]): string {
  const width = Math.max(...results.map(({ record }) => record.scenario.id.length));
  const lines = results.map((result) => {
    const { verdict, scenario } = result.record;
    return `${(verdict?.result ?? 'no verdict').padEnd(12)}  ${scenario.id.padEnd(width)}  ${latencies(result)}`.trimEnd();
  });
  return lines.join('\n');
}

/** Empty without a summary of the whole load: quantiles of several k6 processes cannot be added up. */
function latencies({ record: { load }, directory }: StoredRun): string {
  if (load === null || load.earlierSummaryPaths?.length) return '';
  try {
    const summary = parseLoadSummary(readFileSync(join(directory.path, load.summaryPath), 'utf8'));
    const values = summary?.metrics.find(({ name }) => name === 'operation_duration')?.values;
    const shown = (statistic: string) => formatValue(values![statistic]! / 1000, 's').padStart(8);
    return values === undefined ? '' : `p50 ${shown('med')}  p95 ${shown('p(95)')}`;
  } catch {
    return '';
  }
}
