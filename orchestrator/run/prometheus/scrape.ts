/** Configures the nodes as scrape targets, and explains failed scrapes. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Document } from 'yaml';
import type { NodePlace, SystemManifest, SystemMetrics } from '../../../api/system.ts';
import type { TargetGroup } from '../../members/scraping.ts';
import type { Cluster } from '../../members/types.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { scrapedMembers } from '../../model/membership.ts';
import { baseUrl, instanceOf } from '../../model/node_address.ts';
import type { FaultRecord } from '../../model/record.ts';
import { pathLabels } from '../../model/scrape_targets.ts';
import { SCRAPE_MS, scrapeTimes } from '../../model/scrape_times.ts';
import type { PromApi, ScrapeTarget } from '../../programs/prometheus/api.ts';

export const SCRAPED_TIMEOUT_MS = 12_000;
/** After this many scrape intervals, a node that still gives an invalid response fails the run. */
export const DEFINITE_SCRAPES = 3;
const POLL_MS = 20;

/** The most series that a node may gain during the load. New routes and statuses account for far fewer. */
const NEW_SERIES_MAX = 5000;

/** Returns the error for targets that Prometheus cannot scrape. */
function missingTelemetry(up: number, expected: number, down: readonly ScrapeTarget[]): GamedayError {
  const lacking = down.map((target) => `${describeTarget(target)}: ${explainFailure(target)}`);
  return new GamedayError(
    'TELEMETRY_MISSING',
    [`Prometheus gets metrics from only ${up} of ${expected} targets`, ...lacking].join('\n'),
  );
}

/**
 * Extends `rule_query_offset` by the scrape timeout beyond the default. A sample has the time at which its scrape
 * began, so rules must lag behind the slowest scrape.
 */
export function delayRules(configuration: Document, metrics: SystemMetrics | undefined): void {
  const offset = ['global', 'rule_query_offset'];
  const usualMs = parsePrometheusDuration(String(configuration.getIn(offset)))!;
  configuration.setIn(offset, `${usualMs + scrapeTimes(metrics).timeoutMs - SCRAPE_MS}ms`);
}

/**
 * Returns the targets of a run, apart from those of a team's `prometheus.yml` or chart.
 * @param ownPort the port of the orchestrator's metrics
 */
export function targetsOfRun(
  ownPort: number,
  { all, scrapeTargets, scrapedContainers, scrapedPods }: Cluster,
  manifest: SystemManifest,
  faults: readonly FaultRecord[] = [],
): TargetGroup[] {
  const own = { targets: [`127.0.0.1:${ownPort}`], labels: { job: 'gameday' } };
  if (manifest.metrics === undefined || (scrapedContainers ?? scrapedPods ?? manifest.kubernetes) !== undefined)
    return [own];
  return [
    own,
    ...(scrapeTargets ?? scrapedMembers(all, faults).flatMap((member) => memberTarget(member, manifest) ?? [])),
  ];
}

/**
 * Returns the `file_sd` entry for a member, or undefined if it is not scraped. A server has no label `node`, since the shared
 * rules count the targets that have one.
 */
export function memberTarget(
  member: Parameters<typeof nodeTarget>[0] & {
    readonly service?: string | undefined;
    readonly place: Pick<NodePlace, 'group'>;
  },
  { groups, metrics, name }: SystemManifest,
): TargetGroup | undefined {
  const { service, place } = member;
  const own = groups?.[place.group!]?.metrics;
  if (own === undefined)
    return service === undefined && metrics !== undefined ? nodeTarget(member, metrics, name) : undefined;
  const job = service === undefined ? metrics?.job : `${name}-${service}`;
  const { targets, labels } = nodeTarget(member, { ...metrics, port: undefined, job, ...own }, name);
  const { node, ...others } = labels;
  return { targets, labels: service === undefined ? labels : others };
}

/**
 * Returns the `file_sd` entry for a node. Its `instance` names the node's first port, even if metrics are on another
 * port.
 */
function nodeTarget(
  { index, url, place }: { readonly index: number; readonly url: string; readonly place: Pick<NodePlace, 'ports'> },
  metrics: SystemMetrics,
  system: string,
): TargetGroup {
  const { path, port, job = system } = metrics;
  const { intervalMs, timeoutMs } = scrapeTimes(metrics);
  const { protocol, hostname, host } = new URL(url);
  const own = port === undefined ? undefined : place.ports[port];
  // The path of the node's URL belongs to its first port.
  const isFirstPort = own === undefined || new URL(`${protocol}//${hostname}:${own}`).host === host;
  const address = own === undefined ? host : `${hostname}:${own}`;
  return {
    targets: [address],
    labels: {
      job,
      node: String(index),
      instance: instanceOf(url),
      ...pathLabels(isFirstPort ? baseUrl(url) + path : path),
      __scrape_interval__: `${intervalMs}ms`,
      __scrape_timeout__: `${timeoutMs}ms`,
      ...(protocol === 'https:' ? { __scheme__: 'https' } : {}),
    },
  };
}

/**
 * Resolves when `expected` targets have been scraped successfully.
 * @returns the error, if all that is wrong is that no node has a page of metrics. They may push instead.
 * @throws TELEMETRY_MISSING with the reason for each failed target
 */
export async function untilScraped(
  api: PromApi,
  expected: number,
  signal: AbortSignal,
  { intervalMs } = scrapeTimes(),
): Promise<GamedayError | undefined> {
  const definiteMs = DEFINITE_SCRAPES * intervalMs;
  let startedAt: number | undefined;
  for (;;) {
    signal.throwIfAborted();
    const targets = await api.targets();
    // The wait is timed from the first answer, because that request loads undici and so delays the scrape of the
    // orchestrator.
    startedAt ??= performance.now();
    const down = targets.filter(({ health }) => health !== 'up');
    const up = targets.length - down.length;
    if (up >= expected) return undefined;
    const waitedMs = performance.now() - startedAt;
    const isDefinite = targets.length >= expected && down.some(hasInvalidResponse);
    if (waitedMs > SCRAPED_TIMEOUT_MS + definiteMs || (isDefinite && waitedMs > definiteMs)) {
      const error = missingTelemetry(up, expected, down);
      const isNode = ({ labels }: ScrapeTarget) => labels.node !== undefined;
      if (isDefinite && targets.every((target) => isNode(target) === down.includes(target))) return error;
      throw error;
    }
    await delay(POLL_MS, undefined, { signal });
  }
}

/**
 * Returns whether the target sent an invalid page or an error status. Connection errors, timeouts and 5xx do not count,
 * because a starting node causes them too.
 */
export function hasInvalidResponse({ lastError }: ScrapeTarget): boolean {
  return lastError !== '' && !/^Get "|HTTP status 5|context (deadline|canceled)/.test(lastError);
}

function describeTarget({ labels, scrapeUrl }: ScrapeTarget): string {
  const other = labels.job === 'gameday' ? 'the orchestrator' : `the job ${labels.job}`;
  return `${labels.node === undefined ? other : `node ${labels.node}`} (${scrapeUrl})`;
}

export function explainFailure(target: ScrapeTarget): string {
  const { lastError } = target;
  if (lastError === '') return 'not scraped yet';
  if (/context deadline exceeded|No Answer Within/.test(lastError))
    return 'the scrape timed out: raise `metrics.timeoutSeconds` in the manifest';
  if (lastError.includes('Nothing Answers')) return 'nothing answers at its port';
  if (lastError.includes('got "<"')) return 'it answers with HTML, not with metrics: check `metrics.path`';
  const isStatus = lastError.startsWith('server returned HTTP status');
  return hasInvalidResponse(target) && !isStatus ? `its metrics cannot be parsed: ${lastError}` : lastError;
}

/** Returns `node 0`, or the address of a target that has no number. */
function targetName({ node, instance }: ScrapeTarget['labels']): string {
  return node === undefined ? String(instance) : `node ${node}`;
}

// Finds a metric with unbounded cardinality, such as one series for each key. It slows scrapes down until they fail.

/**
 * Returns a sentence that names the metric and its label, or undefined when no node has gained that many series since
 * `sinceMs`.
 */
export async function unboundedSeries(api: Pick<PromApi, 'query'>, sinceMs: number): Promise<string | undefined> {
  const scraped = 'scrape_samples_scraped{job!="gameday"}';
  const gained = `max_over_time(${scraped}[${Date.now() - sinceMs}ms]) - (${scraped} @ ${sinceMs / 1000} > 0)`;
  const [worst] = await api.query(`topk(1, ${gained}) > ${NEW_SERIES_MAX}`);
  if (worst === undefined) return undefined;
  const found = `${targetName(worst.labels)} gained ${worst.value} series during the load`;
  const ofNode = `instance=${JSON.stringify(worst.labels.instance)}`;
  const [largest] = await api.query(`topk(1, count by (__name__) (last_over_time({${ofNode}}[5m])))`);
  const metric = largest?.labels.__name__;
  const some = await api.query(`topk(1000, last_over_time({__name__=${JSON.stringify(metric)}, ${ofNode}}[5m]))`);
  const values = (label: string) => new Set(some.map(({ labels }) => labels[label])).size;
  const [label] = Object.keys(some[0]?.labels ?? {}).sort((a, b) => values(b) - values(a));
  if (label === undefined || some.length < 1000) return `${found}: look for a label with unbounded cardinality`;
  return `${found}: ${metric} has ${largest!.value}. Limit the values of its label \`${label}\`, or scrapes will fail in a longer run`;
}
