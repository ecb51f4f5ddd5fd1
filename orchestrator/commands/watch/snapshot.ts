/** Reads the current state of any system from a Prometheus and from the nodes. */
import type { SystemManifest } from '../../../kit/system.ts';
import { instanceOf } from '../../model/node_address.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { NodeClient } from '../../run/cluster/node_client.ts';

/** A figure that is not known is undefined. */
export interface Snapshot {
  /** Operations as k6 sees them; without a load, requests as the nodes see them. */
  readonly of: 'operations' | 'requests';
  readonly perSecond?: number;
  readonly failedPerSecond?: number;
  /** p50, p95 and p99, in seconds. */
  readonly latencies: readonly (number | undefined)[];
  /** Share of the error budget that is left. */
  readonly budget?: number;
  readonly nodes: readonly {
    readonly index: number;
    readonly ready: boolean;
    readonly roles: readonly string[];
    readonly lag?: number;
  }[];
  /** Firing ones first. */
  readonly alerts: readonly {
    readonly name: string;
    readonly node?: string;
    readonly state: 'pending' | 'firing';
    readonly since: number;
  }[];
}

export interface Watched {
  readonly api: Pick<PromApi, 'query' | 'alerts'>;
  readonly manifest: SystemManifest;
  readonly nodes: readonly { readonly index: number; readonly url: string }[];
  /** Start of the load, in a run. */
  readonly loadFrom?: number;
}

export const QUANTILES = [0.5, 0.95, 0.99];
/** k6 sends what happened up to two seconds late. */
const LATE_MS = 2000;

export async function takeSnapshot({ api, manifest, nodes, loadFrom }: Watched): Promise<Snapshot> {
  const one = async (expr: string) => {
    const value = (await api.query(expr, Date.now() - LATE_MS))[0]?.value;
    return Number.isNaN(value) ? undefined : value;
  };
  const of = (await one('count(k6_operations_total)')) === undefined ? 'requests' : 'operations';
  const { all, failed, histogram } = of === 'operations' ? OPERATIONS : requestsOf(manifest);
  const lags = manifest.metrics?.lag === undefined ? [] : await api.query(manifest.metrics.lag);
  const described = nodes.map(async ({ index, url }) => {
    const client = new NodeClient(manifest, url);
    const ready = await client.isReady();
    const names = ready ? Object.keys(manifest.roles ?? {}) : [];
    const has = await Promise.all(names.map((role) => client.hasRole(role)));
    // A metric may have a label `node` of its own.
    const ofInstance = lags.find(
      ({ labels }) => !/^\d+$/.test(labels.node ?? '') && labels.instance === instanceOf(url),
    );
    const lag = (lags.find(({ labels }) => labels.node === String(index)) ?? ofInstance)?.value;
    return { index, ready, roles: names.filter((_, place) => has[place]), lag };
  });
  return {
    of,
    nodes: await Promise.all(described),
    perSecond: await one(all),
    failedPerSecond: await one(`${failed} or 0 * ${all}`),
    latencies: await Promise.all(QUANTILES.map((quantile) => one(`histogram_quantile(${quantile}, ${histogram})`))),
    budget: loadFrom === undefined ? undefined : await one(budgetLeft(Date.now() - loadFrom)),
    alerts: (await api.alerts())
      .map(({ labels, state, activeAt }) => ({
        name: labels.alertname ?? '',
        node: labels.node,
        state,
        since: Date.parse(activeAt),
      }))
      .sort((a, b) => a.state.localeCompare(b.state) || a.since - b.since),
  };
}

const OPERATIONS = {
  all: 'sum(rate(k6_operations_total[5s]))',
  failed: 'sum(rate(k6_operations_total{outcome="failed"}[5s]))',
  histogram: 'sum(rate(k6_operation_duration_seconds[5s]))',
};

/** Queries for the nodes' HTTP requests, without scrapes and health checks. */
function requestsOf({ metrics, paths }: SystemManifest): typeof OPERATIONS {
  const own = [metrics?.path, paths?.health, paths?.ready].flatMap((path) =>
    path ? `route!=${JSON.stringify(path)}` : [],
  );
  const rate = (metric: string, ...more: string[]) =>
    `(rate(${metric}{${[...own, ...more]}}[${5 * scrapeTimes(metrics).intervalMs}ms]))`;
  return {
    all: `sum${rate('http_requests_total')}`,
    failed: `sum${rate('http_requests_total', 'status=~"5.."')}`,
    histogram: `sum by (le) ${rate('http_request_duration_seconds_bucket')}`,
  };
}

/** An objective of 100 % has no budget: all of it is left until something fails. */
function budgetLeft(loadMs: number): string {
  const total = (matcher: string) => `sum(last_over_time(k6_operations_total{${matcher}}[${Math.max(1, loadMs)}ms]))`;
  const allowed = `clamp_min(${total('')} * (1 - max(gameday_objective_availability_ratio)), 1e-9)`;
  return `clamp_min(1 - ${total('outcome="failed"')} / ${allowed}, 0)`;
}
