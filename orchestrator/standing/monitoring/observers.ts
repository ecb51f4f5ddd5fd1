/** Starts the programs that watch a standing cluster, on free ports of loopback. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tools } from '../../context/options.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import { readRoutes, rehearsalOf } from '../../programs/alertmanager/routes.ts';
import { dashboardLink, startGrafana } from '../../programs/grafana/server.ts';
import { reservePorts } from '../../programs/process/ports.ts';
import { isReady, type ServerPlace, startServer } from '../../programs/process/server.ts';
import type { Observation, StandingObserver } from '../clusters.ts';
import { ADDRESSES, type Addresses, observerPrograms } from './programs.ts';
import type { WatchedCluster } from './prometheus_files.ts';
import { startWithRulesLast } from './prometheus_start.ts';

export interface ObserversOptions extends WatchedCluster, ServerPlace {
  readonly tools: Tools;
  note(text: string): void;
}

const ANSWER_MS = 2000;

/** Starts what can run before the nodes do. If it or `complete` rejects, the caller must stop those that were started. */
export async function startObservers(options: ObserversOptions): Promise<Observation> {
  const { root, directory, tools } = options;
  const reserved = await reservePorts(ADDRESSES.length);
  await reserved.release();
  const at = Object.fromEntries(
    ADDRESSES.map((name, place) => [name, `127.0.0.1:${reserved.ports[place]}`]),
  ) as Addresses;
  mkdirSync(directory, { recursive: true });
  // Grafana comes first: whether it starts decides where the links of alerts lead.
  const grafana = await startClusterGrafana(options, at);
  const others = {
    alertmanager: tools.has('alertmanager') ? at.alertmanager : undefined,
    spanMetrics: tools.has('otelcol-contrib') ? at.spanMetrics : undefined,
  };
  const links = { runbookBase: `http://${at.page}/docs/`, dashboardBase: `${grafana?.url ?? `http://${at.page}`}/` };
  const { writeStandingFiles } = await import('./prometheus_files.ts');
  const configFile = writeStandingFiles(options, directory, others, links);
  writeFileSync(join(directory, 'alertmanager.yml'), rehearsalOf(readRoutes(join(root, 'alerts/alertmanager.yml'))));
  const programs = observerPrograms(root, at)
    .filter(({ tool }) => tools.has(tool))
    .map(({ tool, ...program }) => ({ ...program, command: tools.get(tool)!.path }));
  const prometheus = programs.find(({ name }) => name === 'prometheus')!;
  const { standingPage } = await import('../../report/index.ts');
  const page = standingPage({ ...options, address: at.page, prometheusUrl: prometheus.url });
  for (const program of programs) if (program !== prometheus) await startServer(program, options);
  const observers = [...programs, page].map(({ name, url, readyUrl }) => ({ name, url, readyUrl }));
  return {
    observers: grafana === undefined ? observers : [...observers, grafana],
    complete: async () => {
      const nodes = options.manifest.metrics === undefined ? 0 : options.nodes.length;
      const start = async () => {
        const server = await startServer(prometheus, options);
        return { url: prometheus.url, reload: () => server.signal('SIGHUP') };
      };
      await startWithRulesLast(start, { configFile, nodes }, options.signal);
      await startServer(page, options);
    },
  };
}

async function startClusterGrafana(options: ObserversOptions, at: Addresses): Promise<StandingObserver | undefined> {
  const { tools, home, manifest } = options;
  const tool = tools.get('grafana');
  if (tool === undefined) return undefined;
  const isTraced = tools.has('jaeger');
  const shown = {
    port: Number(at.grafana.split(':')[1]),
    prometheusUrl: `http://${at.prometheus}`,
    jaegerUrl: isTraced ? `http://${at.jaeger}` : undefined,
    scrapeIntervalMs: scrapeTimes(manifest.metrics).intervalMs,
    sharedDashboards: ['cluster', 'soak', ...(isTraced ? (['traces'] as const) : [])] as const,
    ownDashboards: (manifest.files.dashboards ?? []).map((file) => join(home, file)),
  };
  const grafana = await startGrafana(options, tool, shown, options);
  if (grafana === undefined) return undefined;
  const { name, url, readyUrl } = grafana;
  return { name, url, readyUrl, link: dashboardLink(url, 'cluster', { from: 'now-15m', to: 'now' }) };
}

export function observerAnswers({ readyUrl }: StandingObserver): Promise<boolean> {
  return isReady(readyUrl);
}

/** Returns the program's URL for the output of `up`, with a remark if it serves no web page. */
export async function describeObserver(observer: StandingObserver): Promise<string> {
  const { name, url, link = url } = observer;
  if (!(await observerAnswers(observer))) return 'does not answer';
  if (name === 'collector') return `${url} (takes OTLP/HTTP)`;
  if (name === 'grafana' || name === 'page') return link;
  const page = await fetch(url, { signal: AbortSignal.timeout(ANSWER_MS) })
    .then((answer) => answer.text())
    .catch(() => '');
  return /<script[^>]* src=/.test(page) ? url : `${url} (API only: a build from source has no web pages)`;
}
