/** The tables of a script's requests and checks, as text for the page and for `report.md`. */

import { counted, grouped } from '../../../basics/counted.ts';
import { formatValue } from '../../model/format.ts';
import { groupName, shown } from '../../model/requests/names.ts';
import { type LoadCheck, type LoadSummary, totalOf } from '../../programs/k6/summary.ts';
import { spanText } from '../input.ts';
import { type RouteRow, sumOf } from './breakdown.ts';
import type { RequestTable } from './types.ts';

const ROWS_MAX = 30;
const LISTED_MAX = 3;
const STATISTICS = ['avg', 'p50', 'p95', 'p99'];
const TOTALS = { http: 'All HTTP requests', grpc: 'All gRPC calls', ws: 'All WebSocket handshakes' };
const NONE = '–';

export function routesTable(routes: readonly RouteRow[], summary: LoadSummary | null): RequestTable {
  const sum = (name: string, some: readonly RouteRow[]) => ({ name, group: '', ...sumOf(some) });
  const rest = routes.slice(ROWS_MAX);
  const byProtocol = [...Map.groupBy(routes, ({ protocol }) => protocol)];
  const listed = [
    ...routes.slice(0, ROWS_MAX),
    ...(rest.length > 0 ? [sum(counted(rest.length, 'other route'), rest)] : []),
    ...byProtocol.filter(([, some]) => some.length > 1).map(([protocol, some]) => sum(TOTALS[protocol], some)),
  ];
  return withoutEmptyColumns({
    title: 'Requests by name and group',
    columns: ['Request', 'Group', 'Count', 'Failed', ...STATISTICS],
    rows: listed.map(({ name, group, tally }) => [
      name,
      group || NONE,
      grouped(tally.count),
      shareText(tally.failed, tally.count),
      ...STATISTICS.map((statistic) => formatValue(tally.statistic(tally.count === 1 ? 'avg' : statistic), 's')),
    ]),
    notes: [
      ...(listed.some(({ name }) => name.includes('/#')) ? ['# stands for an id.'] : []),
      "Percentiles come from histograms whose buckets are 9 % wide, so they differ from those in k6's summary.",
      ...missingText(sumOf(routes).tally.count, summary),
    ],
  });
}

function missingText(count: number, summary: LoadSummary | null): string[] {
  if (summary === null) return ['k6 wrote no summary, so its last requests and its checks may be missing.'];
  const sent = ['http_reqs', 'grpc_req_duration', 'ws_sessions'].reduce((sum, name) => sum + totalOf(summary, name), 0);
  if (sent <= count) return [];
  return [`k6 counted ${counted(sent, 'request')}. The metrics of ${grouped(sent - count)} did not reach Prometheus.`];
}

export function errorsTable(routes: readonly RouteRow[], origin: number): RequestTable {
  const { failures } = sumOf(routes);
  return {
    title: 'Failed requests by error',
    columns: ['Error', 'Count', 'When', 'Requests'],
    rows: failures.slice(0, ROWS_MAX).map(({ error, count, from, to }) => {
      const when = spanText({ from: to > origin ? Math.max(from, origin) : from, to }, origin);
      return [error, grouped(count), when, routesWith(error, routes)];
    }),
    notes: leftOutText(failures, 'rarer error'),
  };
}

function routesWith(error: string, routes: readonly RouteRow[]): string {
  const counts = new Map<string, number>();
  for (const { name, failures } of routes) {
    const count = failures.find((each) => each.error === error)?.count;
    if (count !== undefined) counts.set(name, (counts.get(name) ?? 0) + count);
  }
  const first = [...counts].sort(([, one], [, other]) => other - one).slice(0, LISTED_MAX);
  const text = first.map(([name, count]) => (counts.size === 1 ? name : `${name} (${grouped(count)})`)).join(', ');
  return counts.size > LISTED_MAX ? `${text} and ${grouped(counts.size - LISTED_MAX)} more` : text;
}

/** Returns the checks that failed, the most frequent first. */
export function failedChecks(summary: LoadSummary | null): (Omit<LoadCheck, 'path'> & { readonly group: string })[] {
  if (summary === null) return [];
  const total = (field: string) => totalOf(summary, 'checks', field);
  // k6 names no check if the script has turned the tag `check` or `group` off.
  const unnamed = { name: '', path: '', passes: total('passes'), fails: total('fails') };
  return (summary.checks?.length ? summary.checks : [unnamed])
    .filter(({ fails }) => fails > 0)
    .sort((a, b) => b.fails - a.fails)
    .map(({ name, path, ...counts }) => {
      const group = groupName(path.slice(0, -`::${name}`.length));
      return { ...counts, name: shown(name), group };
    });
}

export function checksTable(summary: LoadSummary | null): RequestTable {
  const checks = failedChecks(summary);
  return withoutEmptyColumns({
    title: 'Failed checks',
    columns: ['Check', 'Group', 'Count', 'Failed'],
    rows: checks.slice(0, ROWS_MAX).map(({ name, group, passes, fails }) => {
      const count = passes + fails;
      return [name || 'All checks', group || NONE, grouped(count), shareText(fails, count)];
    }),
    notes:
      checks[0]?.name === ''
        ? ["To see which failed, keep check and group in the script's systemTags."]
        : leftOutText(checks, 'other check'),
  });
}

export function shareText(part: number, all: number): string {
  if (part === 0) return '0';
  // 100 % must mean all of them.
  const share = part < all ? Math.min(part / all, 0.999) : 1;
  return `${grouped(part)} (${formatValue(share, 'percentunit')})`;
}

function leftOutText({ length }: readonly unknown[], noun: string): string[] {
  return length > ROWS_MAX ? [`Not listed: ${counted(length - ROWS_MAX, noun)}.`] : [];
}

function withoutEmptyColumns(table: RequestTable): RequestTable {
  const isUsed = (_: string, column: number) => table.rows.some((row) => row[column] !== NONE);
  return { ...table, columns: table.columns.filter(isUsed), rows: table.rows.map((row) => row.filter(isUsed)) };
}
