/** Turns a snapshot of any system into the view that `watch` shows. */

import type { WatchRow, WatchText, WatchView } from '../../../api/watch.ts';
import { formatSeconds, formatValue } from '../../model/format.ts';
import { describeFaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import { progressText, QUANTILES } from '../../report/index.ts';
import type { Snapshot } from '../../standing/index.ts';

const COLUMNS = [{ head: 'node' }, { head: 'state' }, { head: 'lag', align: 'right' }, { head: 'role' }] as const;

/**
 * @param snapshot the snapshot, or the reason why there is none
 * @param record present when a run is watched
 */
export function snapshotView(snapshot: Snapshot | string, record?: RunRecord): WatchView {
  const now = Date.now();
  const progress: WatchRow[] = record === undefined ? [] : [{ label: 'run', text: progressText(record, now) }];
  const sections: WatchRow[][] =
    typeof snapshot === 'string'
      ? [[...progress, { label: 'metrics', text: snapshot, severity: 'warning' }]]
      : [
          [...progress, ...figureRows(snapshot)],
          [...faultRows(record, now), ...alertRows(snapshot, now)],
        ];
  const nodes = typeof snapshot === 'string' ? [] : snapshot.nodes.map(nodeCells);
  const parts = [
    ...sections.flat().map(({ label, text }) => `${label} ${text}`),
    ...nodes.map(([node, state, lag, role]) => `node ${node.text} ${state.text} lag ${lag.text} ${role.text}`),
  ];
  const line = parts.map((part) => part.replaceAll(/ +/g, ' ').trim()).join('; ');
  return { sections, columns: COLUMNS, nodes, line };
}

function nodeCells({ index, ready, roles, lag }: Snapshot['nodes'][number]) {
  const state: WatchText = ready ? { text: 'ready' } : { text: 'not ready', severity: 'bad' };
  return [{ text: String(index) }, state, { text: formatValue(lag, 'none') }, { text: roles.join(', ') }] as const;
}

function figureRows({ of, perSecond, failedPerSecond = 0, latencies, budget }: Snapshot): WatchRow[] {
  const rates = `${formatValue(perSecond, 'ops')}, ${formatValue(failedPerSecond, 'ops')} failed`;
  const quantiles = QUANTILES.map((quantile, place) => `p${quantile * 100} ${formatValue(latencies[place], 's')}`);
  const rows: WatchRow[] = [
    { label: of, text: perSecond === undefined ? '–' : rates, severity: failedPerSecond > 0 ? 'bad' : undefined },
    { label: 'latency', text: quantiles.join('   ') },
  ];
  if (budget === undefined) return rows;
  const text = `${formatValue(budget, 'percentunit', 0)} left`;
  return [...rows, { label: 'budget', text, severity: budget > 0 ? undefined : 'bad' }];
}

function faultRows(record: RunRecord | undefined, now: number): WatchRow[] {
  if (record === undefined) return [];
  const active = record.faults.filter(
    ({ injectedAt, recoveredAt, isPermanent }) =>
      injectedAt !== undefined && (isPermanent || recoveredAt === undefined),
  );
  if (active.length === 0) return [{ label: 'faults', text: 'none' }];
  return active.map((fault) => ({
    label: fault.healedAt === undefined ? 'fault' : 'recovering',
    text: `${injectionName(fault)}: ${describeFaultRecord(fault)}, ${since(fault.healedAt ?? fault.injectedAt!, now)}`,
    severity: 'warning',
  }));
}

function alertRows({ alerts: active }: Snapshot, now: number): WatchRow[] {
  if (active.length === 0) return [{ label: 'alerts', text: 'none', severity: 'good' }];
  return active.map(({ name, node, state, since: from }) => ({
    label: state,
    text: `${name}${node === undefined ? '' : ` (node ${node})`}, ${since(from, now)}`,
    severity: state === 'firing' ? 'bad' : 'warning',
  }));
}

function since(from: number, now: number): string {
  return `for ${formatSeconds(Math.max(0, Math.round((now - from) / 1000)))}`;
}
