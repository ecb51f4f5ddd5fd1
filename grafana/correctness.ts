/** Panels for the violations that clients and history checkers found. They are the same on every dashboard. */
import { stat } from './panels.ts';
import { countedByClients, result } from './queries.ts';

/** The results of the checkers that count anything but losses. A run has one of the first two at most. */
const COUNTS = [
  'linearizability_violations',
  'impossible_reads',
  'isolation_anomalies',
  'bank_violations',
  'replicas_not_converged',
  'logs_disagreeing',
  'messages_duplicated',
  'messages_never_sent',
  'messages_reordered',
  'own_checker_findings',
].map((name) => result(`gameday_${name}`));

/** @param width of each panel, in the 24 columns of a row */
export function violations(width: number) {
  const found = [...COUNTS, `${result('gameday_state_hashes_distinct')} - 1`].map((count) => `${count} > 0`);
  return [
    stat({
      title: 'Consistency violations',
      description:
        'Violations that the checkers found, other than lost writes. Empty until the checkers have finished.',
      unit: 'none',
      width,
      query: {
        expr: [...found, ...COUNTS.slice(0, 2)].join(' or '),
        legend: 'cases',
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
