/** One measurement under load: k6 with `loadtests/bench.ts` against a running side. */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunningCluster } from '../cluster.ts';
import { type Usage, watchUsage } from './process_usage.ts';
import { logTail, type Programs } from './programs.ts';
import { countFsyncs, pidsOf, type Side } from './sides.ts';

export interface Load {
  readonly operation: 'write' | 'read' | 'mixed';
  readonly clients: number;
  readonly seconds: number;
  /** Operations per second of an open model; a closed one when absent. */
  readonly rate?: number;
  /** The length of k6's warm-up, if it is not to follow from `seconds`. */
  readonly rampSeconds?: number;
  /** JSON file with what can be read. */
  readonly keysFile: string;
}

export interface LoadResult {
  /** The operations that were answered as they should be. */
  readonly operations: number;
  readonly failures: number;
  /** The operations for which an open model had no free client. */
  readonly dropped: number;
  readonly perSecond: number;
  readonly p50Seconds: number;
  readonly p95Seconds: number;
  readonly p99Seconds: number;
  /** Requests to each node. */
  readonly byNode: readonly number[];
}

/** `share` is the part of all requests that was measured. The others were the warm-up. */
export type ClientResult = LoadResult & { readonly share: number };

export interface Measured extends LoadResult {
  readonly usage: Usage;
  /** The number of fsyncs, summed over all nodes. */
  readonly fsyncs: number;
  /** How long the client's process ran. */
  readonly seconds: number;
}

/** The length of each k6 process's warm-up under the same load, as a share of the measured time. */
const RAMP = 0.5;
/** The shortest scenario that k6 accepts. */
const SCENARIO_SECONDS_MIN = 1;
/** With a larger share of failed operations, a rate says nothing about the system. */
const FAILED_SHARE_MAX = 0.001;

export function measureLoad(side: Side, load: Load, programs: Programs): Promise<Measured> {
  return withUsage(side, programs.signal, () => loadWithK6(side.api.name, side, load, programs));
}

/** Runs a client, and adds what it and the nodes have used. */
export async function withUsage(side: Side, signal: AbortSignal, run: () => Promise<ClientResult>): Promise<Measured> {
  const fsyncsBefore = await countFsyncs(side, signal);
  const usageSince = watchUsage(pidsOf(side));
  const begin = performance.now();
  const { share, ...result } = await run();
  const usage = usageSince();
  const seconds = (performance.now() - begin) / 1000;
  const fsyncs = (await countFsyncs(side, signal)) - fsyncsBefore;
  // Usage is known only for the whole run, warm-up included, so scale it by the share of requests that were measured.
  const used = { ...usage, nodes: usage.nodes * share, client: usage.client * share };
  return { ...result, usage: used, fsyncs: fsyncs * share, seconds };
}

/** @param api the name of an adapter in `loadtests/bench.ts` */
export async function loadWithK6(api: string, { urls, directory }: RunningCluster, load: Load, programs: Programs) {
  const run = randomBytes(4).toString('hex');
  const summaryFile = join(directory, `summary-${run}.json`);
  const logFile = join(directory, `k6-${run}.log`);
  const environment = {
    API: api,
    OPERATION: load.operation,
    TARGETS: urls.join(','),
    KEYS: load.keysFile,
    RUN: run,
    VUS: String(load.clients),
    SECONDS: String(load.seconds),
    RAMP_SECONDS: String(load.rampSeconds ?? Math.max(SCENARIO_SECONDS_MIN, RAMP * load.seconds)),
    RATE: String(load.rate ?? 0),
    SUMMARY: summaryFile,
  };
  await programs.load('bench.ts', environment, logFile);
  const result = parseSummary(readFileSync(summaryFile, 'utf8'), urls.length, load.seconds);
  const total = result.operations + result.failures;
  if (result.operations > 0 && result.failures <= total * FAILED_SHARE_MAX) return result;
  throw new Error(
    `${api}: ${result.failures} of ${total} operations failed; the end of k6's log:\n${logTail(logFile)}`,
  );
}

interface Summary {
  readonly metrics: Readonly<Record<string, { readonly values: Readonly<Record<string, number>> } | undefined>>;
}

/**
 * @param text what k6 gives `handleSummary`, as JSON
 * @param seconds of the load
 */
export function parseSummary(text: string, nodes: number, seconds: number): ClientResult {
  const { metrics } = JSON.parse(text) as Summary;
  const counted = (name: string) => metrics[name]?.values.count ?? 0;
  const duration = metrics['http_req_duration{scenario:load}']?.values;
  const requests = counted('http_reqs{scenario:load}');
  if (duration === undefined || requests === 0) throw new Error('k6 made no requests');
  const failures = counted('failures{scenario:load}');
  const operations = requests - failures;
  return {
    operations,
    failures,
    dropped: counted('dropped_iterations{scenario:load}'),
    perSecond: operations / seconds,
    p50Seconds: duration.med! / 1000,
    p95Seconds: duration['p(95)']! / 1000,
    p99Seconds: duration['p(99)']! / 1000,
    byNode: Array.from({ length: nodes }, (_, node) => counted(`http_reqs{scenario:load,node:${node}}`)),
    share: requests / counted('http_reqs'),
  };
}
