/** Writes what Grafana loads at its start: the dashboards, and the files of `grafana/provisioning/` adapted to the watched system. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { type DashboardJson, dashboardText, withDataSource } from './dashboard_files.ts';

export interface Provisioned {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly prometheusUrl: string;
  /** Grafana derives its query steps and `$__rate_interval` from this interval. */
  readonly scrapeIntervalMs: number;
  readonly jaegerUrl?: string;
  /** The first dashboard is Grafana's home page. */
  readonly dashboards: readonly DashboardJson[];
}

/** Writes the files, and returns the environment variables with which Grafana finds and reads them. */
export function writeProvisioning(directory: string, provisioned: Provisioned): Record<string, string | undefined> {
  const { root, prometheusUrl, scrapeIntervalMs, jaegerUrl } = provisioned;
  const provisioning = join(directory, 'provisioning');
  const dashboards = join(directory, 'dashboards');
  // Grafana logs an error for each of these folders that is missing.
  for (const folder of ['alerting', 'plugins', 'datasources', 'dashboards'])
    mkdirSync(join(provisioning, folder), { recursive: true });
  const read = (file: string) => readFileSync(join(root, 'grafana/provisioning', file), 'utf8');
  const write = (file: string, text = read(file)) => writeFileSync(join(provisioning, file), text);

  const sources = parseDocument(read('datasources/prometheus.yml'));
  const source = ['datasources', 0];
  // This is the only data source for Prometheus. As the default, it also serves panels that name no data source.
  sources.setIn([...source, 'isDefault'], true);
  sources.setIn([...source, 'jsonData', 'timeInterval'], `${Math.ceil(scrapeIntervalMs / 1000)}s`);
  if (jaegerUrl === undefined) sources.deleteIn([...source, 'jsonData', 'exemplarTraceIdDestinations']);
  else write('datasources/jaeger.yml');
  write('datasources/prometheus.yml', String(sources));
  write('dashboards/gameday.yml');

  mkdirSync(dashboards);
  const uid = String(sources.getIn([...source, 'uid']));
  for (const dashboard of provisioned.dashboards)
    writeFileSync(join(dashboards, `${dashboard.uid}.json`), dashboardText(withDataSource(dashboard, uid)));
  return {
    GF_PATHS_PROVISIONING: provisioning,
    GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: join(dashboards, `${provisioned.dashboards[0]?.uid}.json`),
    GAMEDAY_DASHBOARDS: dashboards,
    PROMETHEUS_URL: prometheusUrl,
    JAEGER_URL: jaegerUrl,
  };
}
