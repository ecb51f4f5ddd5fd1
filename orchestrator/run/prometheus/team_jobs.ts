/**
 * Turns a job of the team's `prometheus.yml` into a job of the run's Prometheus. The job keeps its settings and its
 * relabelling. It gets its targets from a file, a shorter interval, and the run's proxy.
 */

import type { SystemMetrics } from '../../../api/system.ts';
import type { PrometheusContainer } from '../../inputs/compose/scrape_container.ts';
import { scrapeSettings, type TeamTarget, withFiles } from '../../inputs/compose/scrape_jobs.ts';
import { type Fields, isFields, mappings } from '../../inputs/compose/yaml_file.ts';
import { labelMatchers, readExpression, selectorsOf } from '../../inputs/rules/expression.ts';
import type { FileRule } from '../../inputs/rules/file.ts';
import { anyOf } from '../../model/jobs.ts';
import { type ScrapeTimes, scrapeTimes } from '../../model/scrape_times.ts';
import { REPEATABLE } from './proxy/start.ts';
import { relabelTaken } from './taken_names.ts';

export interface JobContext {
  readonly container: PrometheusContainer;
  readonly proxyUrl: string;
  readonly metrics: SystemMetrics | undefined;
  /** The system's own rules. */
  readonly rules: readonly FileRule[];
  /** Stores a secret for as long as the run lasts, and returns its path. */
  readonly keep: (text: string) => string;
}

/** Whether the proxy waits for the job's slow pages. A job that ignores timestamps would take a repeated page for a new one. */
export function isWaitedFor(job: Fields, metrics: SystemMetrics | undefined): boolean {
  return metrics?.timeoutSeconds === undefined && job.honor_timestamps !== false;
}

/** Returns how the job asks its targets, without which targets they are and what becomes of their series. */
export function requestSettings(job: Fields, { container, proxyUrl, metrics, keep }: JobContext): Fields {
  const times = scrapeTimes(metrics);
  const { scrape_classic_histograms: classic, ...settings } = withFiles(scrapeSettings(job), (path) =>
    keep(container.read(path)!),
  );
  return {
    // Prometheus 2 reads a page whatever its Content-Type is, and an image without a version may be that old.
    fallback_scrape_protocol: (container.version ?? 2) < 3 ? 'PrometheusText0.0.4' : undefined,
    scrape_native_histograms: container.hasFeature('native-histograms'),
    always_scrape_classic_histograms: classic,
    ...settings,
    ...(isWaitedFor(job, metrics) && REPEATABLE),
    ...(isFields(settings.oauth2) && { oauth2: { ...settings.oauth2, proxy_url: proxyUrl } }),
    proxy_url: proxyUrl,
    scrape_interval: `${times.intervalMs}ms`,
    scrape_timeout: `${times.timeoutMs}ms`,
  };
}

/** @param targets all targets of one job that the run scrapes */
export function jobOfRun(targets: readonly TeamTarget[], context: JobContext): Fields {
  const { job } = targets[0]!;
  const { container, rules } = context;
  const recorded = rules.flatMap(({ record }) => record || []);
  return {
    ...requestSettings(job, context),
    relabel_configs: [
      ...mappings(job.relabel_configs),
      keepOnly(targets),
      ...(container.isBeforeVersion3 ? DEFAULT_PORTS : []),
      ...relabelTimes(scrapeTimes(context.metrics)),
    ],
    metric_relabel_configs: [
      ...(container.isBeforeVersion3 ? wholeBounds(rules) : []),
      ...mappings(job.metric_relabel_configs),
      ...relabelTaken(recorded),
    ],
  };
}

/** The proxy refuses other addresses, but it does not see what an exporter is asked to probe if the request has TLS. */
function keepOnly(targets: readonly TeamTarget[]): Fields {
  const pairs = targets.map(({ relabelled }) => `${relabelled.__address__};${relabelled.__param_target ?? ''}`);
  return { action: 'keep', source_labels: ['__address__', '__param_target'], regex: anyOf([...new Set(pairs)]) };
}

/** A target may have its own interval as a label, which would override that of the job. */
function relabelTimes({ intervalMs, timeoutMs }: ScrapeTimes): Fields[] {
  return [
    { target_label: '__scrape_interval__', replacement: `${intervalMs}ms` },
    { target_label: '__scrape_timeout__', replacement: `${timeoutMs}ms` },
  ];
}

/** Prometheus 2 adds the scheme's port to an address without one, and so to `instance`. */
const DEFAULT_PORTS = Object.entries({ http: 80, https: 443 }).map(([scheme, port]) => ({
  source_labels: ['__scheme__', '__address__'],
  regex: `${scheme};([^:]+)`,
  target_label: '__address__',
  replacement: `$1:${port}`,
}));

/**
 * Prometheus 2 stores `le="1"` as a target writes it, and Prometheus 3 stores `le="1.0"`. Some libraries write the one
 * and some the other, so this restores whole numbers for the metrics in which the rules look for them.
 */
function wholeBounds(rules: readonly FileRule[]): Fields[] {
  const selectors = rules
    .map(({ expr }) => readExpression(expr))
    .flatMap((expression) => (expression.unreadAt === undefined ? selectorsOf(expression) : []));
  return ['le', 'quantile'].flatMap((label) => {
    const isWhole = (value: string) => /(?<![\d.])\d+(?![\d.\\(])/.test(value);
    const names = selectors
      .filter(({ text }) => labelMatchers(text).some((matcher) => matcher.label === label && isWhole(matcher.value)))
      .map(({ name }) => (name === null || rules.some(({ record }) => record === name) ? '.+' : name));
    const regex = `(?:${names.join('|')});(-?\\d+)\\.0`;
    return names.length === 0 ? [] : [{ source_labels: ['__name__', label], regex, target_label: label }];
  });
}
