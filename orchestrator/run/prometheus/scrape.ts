/** The nodes as targets of the run's Prometheus, and why it may not get anything from one. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Document } from 'yaml';
import type { NodePlace, SystemMetrics } from '../../../kit/system.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { baseUrl, instanceOf } from '../../model/node_address.ts';
import { SCRAPE_MS, type ScrapeTimes, scrapeTimes } from '../../model/scrape_times.ts';
import type { PromApi, ScrapeTarget } from '../../programs/prometheus/api.ts';
import type { TargetGroup } from './files.ts';

const SCRAPED_TIMEOUT_MS = 12_000;
/** A node that answers, and cannot be understood at so many scrapes, will not be. */
const DEFINITE_SCRAPES = 3;
const POLL_MS = 100;

/** The error for targets that Prometheus cannot scrape. */
function missingTelemetry(
  up: number,
  expected: number,
  down: readonly ScrapeTarget[],
  timeoutMs: number,
): GamedayError {
  const lacking = down.map((target) => `${nameOf(target)}: ${reasonOf(target, timeoutMs)}`);
  return new GamedayError(
    'TELEMETRY_MISSING',
    [`Prometheus gets metrics from only ${up} of ${expected} targets`, ...lacking].join('\n'),
  );
}

/** A value has the time at which its scrape began: rules look so far back that the slowest page is in. */
export function delayRules(configuration: Document, metrics: SystemMetrics | undefined): void {
  const offset = ['global', 'rule_query_offset'];
  const usualMs = parsePrometheusDuration(String(configuration.getIn(offset)))!;
  configuration.setIn(offset, `${usualMs + scrapeTimes(metrics).timeoutMs - SCRAPE_MS}ms`);
}

/** `node` as `file_sd` has it. Its instance is the node's first port, whatever port its metrics are on. */
export function nodeTarget(
  { index, url, place }: { readonly index: number; readonly url: string; readonly place: Pick<NodePlace, 'ports'> },
  metrics: SystemMetrics,
  system: string,
): TargetGroup {
  const { path, port } = metrics;
  const { intervalMs, timeoutMs } = scrapeTimes(metrics);
  const { protocol, hostname, host } = new URL(url);
  const own = port === undefined ? undefined : place.ports[port];
  // The path of the node's URL belongs to its first port.
  const isFirstPort = own === undefined || new URL(`${protocol}//${hostname}:${own}`).host === host;
  const { pathname, searchParams } = new URL(isFirstPort ? baseUrl(url) + path : path, url);
  const query = [...searchParams].map(([name, value]) => [`__param_${name}`, value]);
  const address = own === undefined ? host : `${hostname}:${own}`;
  return {
    targets: [address],
    labels: {
      job: system,
      node: String(index),
      instance: instanceOf(url),
      __metrics_path__: decodeURIComponent(pathname),
      ...Object.fromEntries(query),
      __scrape_interval__: `${intervalMs}ms`,
      __scrape_timeout__: `${timeoutMs}ms`,
      ...(protocol === 'https:' ? { __scheme__: 'https' } : {}),
    },
  };
}

/** Resolves when so many targets have been scraped with success. @throws TELEMETRY_MISSING, which says why each of the others was not */
export async function untilScraped(
  api: PromApi,
  expected: number,
  signal: AbortSignal,
  { intervalMs, timeoutMs } = scrapeTimes(),
): Promise<void> {
  const definiteMs = DEFINITE_SCRAPES * intervalMs;
  const startedAt = performance.now();
  for (;;) {
    signal.throwIfAborted();
    const targets = await api.targets();
    const down = targets.filter(({ health }) => health !== 'up');
    const up = targets.length - down.length;
    if (up >= expected) return;
    const waitedMs = performance.now() - startedAt;
    const isDefinite = targets.length >= expected && down.some(isNotUnderstood);
    if (waitedMs > SCRAPED_TIMEOUT_MS + definiteMs || (isDefinite && waitedMs > definiteMs))
      throw missingTelemetry(up, expected, down, timeoutMs);
    await delay(POLL_MS, undefined, { signal });
  }
}

/** It answered: with something else than metrics, or not with 2xx. What a node that is still starting does is another matter. */
function isNotUnderstood({ lastError }: ScrapeTarget): boolean {
  return lastError !== '' && !/^Get "|HTTP status 5|context (deadline|canceled)/.test(lastError);
}

function nameOf({ labels, scrapeUrl }: ScrapeTarget): string {
  return `${labels.node === undefined ? 'the orchestrator' : `node ${labels.node}`} (${scrapeUrl})`;
}

function reasonOf(target: ScrapeTarget, timeoutMs: number): string {
  const { lastError } = target;
  if (lastError === '') return 'not scraped yet';
  if (/context deadline exceeded/.test(lastError)) return tooSlow(timeoutMs);
  if (lastError.includes('got "<"')) return 'it answers with HTML, not with metrics: check `metrics.path`';
  const isStatus = lastError.startsWith('server returned HTTP status');
  return isNotUnderstood(target) && !isStatus ? `its metrics cannot be parsed: ${lastError}` : lastError;
}

function tooSlow(timeoutMs: number): string {
  return `its metrics took longer than the ${timeoutMs / 1000} s that a scrape may take: raise \`metrics.timeoutSeconds\` in the manifest`;
}

/**
 * A sentence for each node of which scrapes took too long during the run, outside faults: a node that is paused answers nobody. To Prometheus each was
 * a node that is down.
 */
export async function slowPages(api: PromApi, sinceMs: number, { timeoutMs }: ScrapeTimes): Promise<string[]> {
  const slow = `up{node!=""} == 0 and scrape_duration_seconds{node!=""} >= ${timeoutMs / 1000}`;
  const times = `count_over_time((${slow} unless on () (max(gameday_fault_active) == 1))[${Date.now() - sinceMs}ms:1s])`;
  const found = await api.query(`max by (node) (${times})`);
  return found.map(
    ({ labels, value }) => `for ${value} s node ${labels.node} seemed down to Prometheus: ${tooSlow(timeoutMs)}`,
  );
}
