/** Describes a Grafana for one user on loopback: no login, nothing to save, and a folder of its own. */
import { randomBytes } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerProgram } from '../process/server.ts';
import type { SharedDashboard } from './dashboard_files.ts';
import type { Installation } from './installation.ts';
import { type Provisioned, writeProvisioning } from './provisioning.ts';

export interface GrafanaOptions extends Provisioned {
  readonly installation: Installation;
  /** This folder is emptied, and then holds Grafana's settings and data. */
  readonly directory: string;
  /** The port on 127.0.0.1. */
  readonly port: number;
}

/** Grafana builds its database at each start, and may have to download plugins. */
const START_MS = 180_000;

const SETTINGS = {
  GF_SERVER_HTTP_ADDR: '127.0.0.1',
  // Requests under another name are redirected, so that a page elsewhere cannot read the data through Grafana.
  GF_SERVER_DOMAIN: '127.0.0.1',
  GF_SERVER_ENFORCE_DOMAIN: 'true',
  GF_AUTH_ANONYMOUS_ENABLED: 'true',
  GF_AUTH_ANONYMOUS_ORG_ROLE: 'Viewer',
  // This setting lets a viewer use Explore, where exemplars lead, and change a panel without saving it.
  GF_USERS_VIEWERS_CAN_EDIT: 'true',
  GF_AUTH_DISABLE_LOGIN_FORM: 'true',
  GF_AUTH_BASIC_ENABLED: 'false',
  // Grafana otherwise checks the origin only of requests with a login, and a page elsewhere could post to Prometheus through it.
  GF_SECURITY_CSRF_ALWAYS_CHECK: 'true',
  GF_SNAPSHOTS_EXTERNAL_ENABLED: 'false',
  GF_ANALYTICS_REPORTING_ENABLED: 'false',
  GF_ANALYTICS_CHECK_FOR_UPDATES: 'false',
  GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: 'false',
  GF_PLUGINS_PUBLIC_KEY_RETRIEVAL_DISABLED: 'true',
  GF_PLUGINS_PREINSTALL_AUTO_UPDATE: 'false',
  GF_NEWS_NEWS_FEED_ENABLED: 'false',
  GF_LOG_MODE: 'console',
};

/** Settings in the user's shell that are meant for another Grafana: they name its database, its address and its logins. */
const FOREIGN_SETTING = /^GF_(DATABASE|REMOTE_CACHE|SERVER|AUTH|SECURITY|PATHS)_/;

function withoutForeignSettings(): Record<string, undefined> {
  const names = Object.keys(process.env).filter((name) => FOREIGN_SETTING.test(name));
  return Object.fromEntries(names.map((name) => [name, undefined]));
}

/** Writes Grafana's files, and returns how to start it. */
export function grafanaProgram(options: GrafanaOptions): ServerProgram {
  const { directory, port } = options;
  const { binary, home, pluginCache } = options.installation;
  const url = `http://127.0.0.1:${port}`;
  rmSync(directory, { recursive: true, force: true });
  const plugins = pluginCache ?? join(directory, 'plugins');
  for (const folder of [directory, plugins]) mkdirSync(folder, { recursive: true });
  // Without a file of ours, Grafana would read the user's conf/custom.ini, which may name a database that is in use.
  const config = join(directory, 'grafana.ini');
  writeFileSync(config, '');
  return {
    name: 'grafana',
    command: binary,
    arguments: ['server', `--homepath=${home}`, `--config=${config}`],
    environment: {
      ...withoutForeignSettings(),
      ...SETTINGS,
      ...writeProvisioning(directory, options),
      GF_SERVER_HTTP_PORT: String(port),
      GF_SERVER_ROOT_URL: `${url}/`,
      GF_SECURITY_ADMIN_PASSWORD: randomBytes(16).toString('hex'),
      GF_PATHS_DATA: join(directory, 'data'),
      GF_PATHS_LOGS: join(directory, 'data'),
      GF_PATHS_PLUGINS: plugins,
      // The installer stops a plugin to update it, and leaves it stopped if the home is read-only.
      GF_PLUGINS_PREINSTALL_DISABLED: String(pluginCache === undefined),
      GF_PLUGINS_PREINSTALL_SYNC: pluginCache && (options.jaegerUrl ? 'prometheus,jaeger' : 'prometheus'),
    },
    url,
    readyUrl: `${url}/api/health`,
    startMs: START_MS,
  };
}

export interface View {
  /** Epoch milliseconds, or a relative time such as `now-15m`. */
  readonly from: number | string;
  readonly to: number | string;
  readonly runId?: string;
}

/** Returns the link to a dashboard. Its links to the others keep the time and the variables. */
export function dashboardLink(grafanaUrl: string, dashboard: SharedDashboard, { from, to, runId }: View): string {
  const query = new URLSearchParams({ from: timeText(from), to: timeText(to) });
  if (runId !== undefined) query.set('var-run_id', runId);
  return `${grafanaUrl}/d/gameday-${dashboard}?${query}`;
}

function timeText(time: number | string): string {
  return typeof time === 'number' ? String(Math.round(time)) : time;
}
