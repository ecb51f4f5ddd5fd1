/** Panels for the violations that clients and history checkers found. They are the same on every dashboard. */
import { stat } from './panels.ts';
import { countedByClients, result } from './queries.ts';

/** @param width of each panel, in the 24 columns of a row */
export function violations(width: number) {
  return [
    stat({
      title: 'Consistency violations',
      description:
        'Keys whose history is not linearizable, or impossible counter reads. Empty until the checker has finished.',
      unit: 'none',
      width,
      query: {
        expr: `${result('gameday_linearizability_violations')} or ${result('gameday_impossible_reads')}`,
        legend: 'entries, or reads of counters',
      },
      red: { above: 1 },
    }),
    writesLost(width),
  ];
}

export function writesLost(width: number) {
  return stat({
    title: 'Acknowledged writes lost',
    description:
      'Writes that were acknowledged but missing after the load. Several writes to one key may count as one.',
    unit: 'none',
    width,
    query: { expr: result('gameday_acknowledged_writes_lost'), legend: 'writes' },
    red: { above: 1 },
  });
}

export function staleReads() {
  return stat({
    title: 'Stale reads',
    description: 'Linearizable reads that missed an acknowledged write, counted by the clients. Must be 0.',
    unit: 'none',
    query: { expr: countedByClients('k6_stale_reads_total'), legend: 'reads' },
    red: { above: 1 },
  });
}
