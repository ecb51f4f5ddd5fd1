/**
 * Measures whether the services behind a proxy took in more under load than after it. Scrapes and health checks go on in
 * both times, so they cancel out. Gameday probes the nodes only around faults, and those times are left out.
 */

import type { Reception, Step } from '../members/front.ts';
import type { RunRecord } from '../model/record.ts';
import type { ReceivedRate } from '../model/routes.ts';
import { nodeMatchers } from '../model/scrape_targets.ts';
import { mean, sum } from '../model/statistics.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';

/** The margin around the load and around a fault, for probes and for connections that close. */
const MARGIN_MS = 500;
/** A proxy is busy in a second in which it receives this much more than when it is idle. A request has about twice as many. */
const BUSY_BYTES = 75;
/**
 * The shares of the highest rates that are ignored, so that a job or a health check that runs now and then does not count.
 * More is ignored under load: a burst must never count there and be ignored in the idle time.
 */
const IGNORED = { loaded: 1 / 3, idle: 1 / 5 };
/** The counters are read for at most this many seconds before the end of the load. */
const COUNTED_SECONDS_MAX = 600;
/** The mean age of the last scrape, when nodes are scraped every second. */
const SCRAPE_AGE_MS = 500;
/** Matches the usual counters of requests, such as `http_requests_total` and `grpc_server_handled_total`. */
const REQUEST_COUNTERS = '.*(request|handled|http_server).*_(total|count)';

type Times = Pick<RunRecord, 'load' | 'faults'>;
/** The steps of each replica of a service. */
type Replicas = readonly (readonly Step[])[];

/** Compares the bytes and the counted requests of each tested service. Call it at the end of settling. */
export async function measureReceived(reception: Reception, record: RunRecord, api: PromApi): Promise<ReceivedRate[]> {
  const nodesOf = (service: string) => record.nodes.filter(({ index }) => reception.nodes[index] === service);
  const counted = await Promise.all(
    record.routes!.tested.map(
      async (service) => [service, await countedRequests(nodesOf(service), record, api)] as const,
    ),
  );
  return receivedRates(reception, new Map(counted), record);
}

function receivedRates(
  { before, tested }: Reception,
  counted: ReadonlyMap<string, Replicas>,
  times: Times,
): ReceivedRate[] {
  const { from, to = from } = times.load!;
  const isCalm = (step: Span) =>
    times.faults.every(
      ({ injectedAt = Number.POSITIVE_INFINITY, recoveredAt = Number.POSITIVE_INFINITY }) =>
        step.to < injectedAt - MARGIN_MS || step.from > recoveredAt + MARGIN_MS,
    );
  const idleRates = (steps: readonly Step[]) =>
    lower(
      steps.filter((step) => step.from > to + MARGIN_MS && isCalm(step)).map(({ rate }) => rate),
      IGNORED.idle,
    );
  const inLoad = (steps: readonly Step[]) => steps.filter((step) => step.to > from && step.from < to && isCalm(step));
  // A script may sleep for most of the time, so only the seconds in which it sent something count.
  const touched = before.flatMap((steps) => {
    const limit = mean(idleRates(steps)) + BUSY_BYTES;
    return inLoad(steps).filter(({ rate }) => rate > limit);
  });
  // The first and the last second are loaded only in part, and count only if the load has no others.
  const whole = touched.filter((step) => step.from >= from && step.to <= to);
  const busy = whole.length > 0 ? whole : touched;
  const compare = (service: string, unit: ReceivedRate['unit'], all: Replicas): ReceivedRate[] => {
    const replicas = all.map((steps) => ({ steps, idle: idleRates(steps) })).filter(({ idle }) => idle.length > 0);
    const seconds = busy.length > 0 ? busy : inLoad(replicas[0]?.steps ?? []);
    if (replicas.length === 0 || seconds.length === 0) return [];
    const rates = replicas.map(({ steps, idle }) => ratesDuring(seconds, steps, mean(idle)));
    const loaded = mean(
      lower(
        seconds.map((_, place) => sum(rates.map((each) => each[place]!))),
        IGNORED.loaded,
      ),
    );
    // The noise is two standard errors of the idle rate.
    const noise = 2 * Math.sqrt(sum(replicas.map(({ idle }) => variance(idle) / idle.length)));
    return [{ service, unit, loaded, idle: sum(replicas.map(({ idle }) => mean(idle))), noise }];
  };
  return [
    ...[...counted].flatMap(([service, replicas]) => compare(service, 'requests', replicas)),
    ...[...tested].flatMap(([service, replicas]) => compare(service, 'bytes', replicas)),
  ];
}

/** Returns the rate in the middle of each span, or `otherwise` where there is no reading. */
function ratesDuring(spans: readonly Span[], steps: readonly Step[], otherwise: number): number[] {
  let place = 0;
  return spans.map(({ from, to }) => {
    const middle = (from + to) / 2;
    if (steps[place] === undefined || steps[place]!.from > middle) place = 0;
    while (place < steps.length - 1 && steps[place]!.to < middle) place += 1;
    const step = steps[place]!;
    return step.from <= middle && middle <= step.to ? step.rate : otherwise;
  });
}

/** Reads the sum of the request counters of each node. They also show requests through a Unix socket. */
async function countedRequests(nodes: RunRecord['nodes'], { load }: Times, api: PromApi): Promise<Replicas> {
  const { from, to = from } = load!;
  const grid = { fromMs: Math.max(from - 1000, to - COUNTED_SECONDS_MAX * 1000), toMs: Date.now(), stepMs: 1000 };
  const read = nodes.map(async (node) => {
    // Without the counters, the bytes still decide.
    const [series] = await api
      .queryRange(`sum({__name__=~"${REQUEST_COUNTERS}", ${nodeMatchers(node)}})`, grid)
      .catch(() => []);
    const points = series?.points ?? [];
    return points.slice(1).flatMap(([at, value], place) => {
      const [before, earlier] = points[place]!;
      const rate = ((value - earlier) * 1000) / (at - before);
      return rate < 0 ? [] : [{ from: before - SCRAPE_AGE_MS, to: at - SCRAPE_AGE_MS, rate }];
    });
  });
  return Promise.all(read);
}

/** Returns the values without the highest `share` of them. */
function lower(values: readonly number[], share: number): number[] {
  return values.toSorted((a, b) => a - b).slice(0, values.length - Math.floor(values.length * share));
}

function variance(values: readonly number[]): number {
  const middle = mean(values);
  return mean(values.map((value) => (value - middle) ** 2));
}
