/** Formats what the clients saw, for the end of a run: throughput, latency and availability. */
import { counted } from '../../../basics/counted.ts';
import { formatSeconds, formatValue } from '../../model/format.ts';
import type { Figures } from '../../report/index.ts';

export type Row = readonly [label: string, text: string];

const NOUNS = { operations: 'operation', requests: 'request', iterations: 'iteration' } as const;

/** Leaves out a figure that the load did not measure. */
export function figureRows(figures: Figures): Row[] {
  const { latency, failed, total } = figures;
  const all = counted(total, NOUNS[figures.counted]);
  const rows: Row[] = [['throughput', `${throughputText(figures)} ${failed === null ? `(${all})` : 'served'}`]];
  if (latency !== null) {
    const known = (['p50', 'p95', 'p99', 'max'] as const).filter((name) => !Number.isNaN(latency[name]));
    rows.push(['latency', known.map((name) => `${name} ${formatSeconds(latency[name])}`).join('   ')]);
  }
  if (failed !== null)
    rows.push(['availability', `${availabilityText(figures)} (${failed.toLocaleString('en')} of ${all} failed)`]);
  return rows;
}

export function throughputText({ servedPerSecond }: Figures): string {
  return `${formatValue(servedPerSecond, 'none')}/s`;
}

/** Rounds down, so that 100 % means that nothing failed. */
export function availabilityText({ total, failed }: Figures): string {
  return failed === null ? '–' : `${Math.floor(((total - failed) * 10_000) / total) / 100} %`;
}
