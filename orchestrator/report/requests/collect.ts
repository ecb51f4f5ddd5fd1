/** Collects what a report says about the requests of a script that does not use Gameday's k6 library. */

import { messageOf } from '../../../basics/message_of.ts';
import { type RequestSource, readRequests } from '../../inputs/requests/file.ts';
import { isOutsideLoad, isRequest, type Protocol } from '../../model/requests/batch.ts';
import { routeOf } from '../../model/routes.ts';
import { type LoadSummary, usesLibrary } from '../../programs/k6/summary.ts';
import { loadDashboards } from '../dashboards.ts';
import { type ReportInput, runEnd } from '../input.ts';
import { Breakdown, sumOf } from './breakdown.ts';
import { requestCharts } from './charts.ts';
import { incidentTables, periodsAround, sharesOf } from './incidents.ts';
import { limitsOf, selects } from './limits.ts';
import { Steps } from './steps.ts';
import { checksTable, errorsTable, routesTable } from './tables.ts';
import type { Requests } from './types.ts';
import { worstOf } from './worst.ts';

interface RequestSources extends RequestSource {
  readonly summary: LoadSummary | null;
  /** The path of the dashboard whose first row defines the charts. */
  readonly dashboard: string;
}

interface Options extends Pick<RequestSources, 'signal'> {
  readonly runDirectory: string;
  readonly requests?: Pick<RequestSources, 'api' | 'dashboard'> | undefined;
}

/** Adds the requests to a report's input, where they replace the failed attempts. An error is added to `problems`. */
export async function withRequests(input: ReportInput, options: Options, problems: string[]): Promise<ReportInput> {
  const { requests: source, runDirectory, signal } = options;
  try {
    const requests =
      source && (await collectRequests({ ...source, runDirectory, record: input.record, summary: input.load, signal }));
    if (requests === undefined) return input;
    return { ...input, requests, attempts: [] };
  } catch (error) {
    problems.push(`The requests could not be read: ${messageOf(error)}`);
    return input;
  }
}

/** Returns a function that says whether a host is a node's. Names of routes leave those out. */
export function isNodeOf({ nodes, routes }: ReportInput['record']): (host: string) => boolean {
  const hosts = new Set(nodes.flatMap(({ url }) => URL.parse(url)?.host ?? []));
  return (host) => hosts.has(host) || routeOf(routes, `http://${host}`)?.node !== undefined;
}

/** Returns undefined if the load has operations, or neither a request nor a failed check. */
async function collectRequests(sources: RequestSources): Promise<Requests | undefined> {
  const { record, summary } = sources;
  if (record.load === null || (summary !== null && usesLibrary(summary))) return undefined;
  const load = { from: record.load.from, to: record.load.to ?? runEnd(record) };
  const limits = limitsOf(summary, load);
  // The worst route is looked for among the requests that crossed a threshold.
  const onFailures = limits.find(({ isCrossed, unit }) => isCrossed && unit === 'percentunit');
  const onLatency = limits.find(({ isCrossed, unit }) => isCrossed && unit === 's');
  const parts = { all: new Breakdown(), failing: new Breakdown(), slow: new Breakdown() };
  const steps = new Steps(load);
  const around = periodsAround(record.incidents ?? [], load);
  const protocols = new Set<Protocol>();
  let hasOperations = false;
  await readRequests(sources, (batch) => {
    hasOperations ||= batch.kind === 'operation';
    if (!isRequest(batch)) return;
    protocols.add(batch.kind);
    parts.all.add(batch, sharesOf(batch, around));
    if (onFailures && selects(onFailures, batch)) parts.failing.add(batch);
    if (onLatency && selects(onLatency, batch)) parts.slow.add(batch);
    if (isOutsideLoad(batch.tags)) return;
    steps.add(batch);
    for (const limit of limits) if (selects(limit, batch)) limit.steps.add(batch);
  });
  // A k6 that was killed leaves no summary.
  if (summary === null && hasOperations) return undefined;
  const isNode = isNodeOf(record);
  const rows = parts.all.rows(isNode);
  const all = [
    ...incidentTables(rows, around, load.from),
    routesTable(rows, summary),
    errorsTable(rows, load.from),
    checksTable(summary),
  ];
  const tables = all.filter((table) => table.rows.length > 0);
  if (tables.length === 0) return undefined;
  const [dashboard] = await loadDashboards([sources.dashboard]);
  const failing = onFailures ? parts.failing.rows(isNode) : rows;
  const slow = onLatency && { limit: onLatency, rows: parts.slow.rows(isNode) };
  return {
    worst: worstOf({ rows, failing, slow, summary, hasFailed: record.verdict?.result === 'fail' }),
    charts: rows.length === 0 ? [] : requestCharts(dashboard!, { steps, limits, isMixed: protocols.size > 1 }),
    tables,
    failures: sumOf(rows).failures,
    badTimes: [
      ...(onFailures?.steps ?? steps).failing(),
      ...(onLatency?.steps.slow(onLatency.statistic, onLatency.limit) ?? []),
    ],
  };
}
