/** What a rate has to meet to hold: the script's thresholds, the scenario's objectives, and defaults for what both leave open. Pure. */
import { FIRST_TAG } from '../../../loadtests/step_tags.ts';
import { formatValue } from '../../model/format.ts';
import { parseThreshold, withBareUrls } from '../../model/k6_thresholds.ts';
import { LATENCY_OBJECTIVE, type LoadPlan, type Objective } from '../../model/scenario.ts';
import type { Usual } from './warm_up.ts';

export interface Threshold {
  readonly metric: string;
  readonly expression: string;
}

export interface Conditions {
  /** k6 judges these. */
  readonly thresholds: readonly Threshold[];
  /** Gameday's k6 library makes thresholds of these. */
  readonly objectives: Readonly<Record<string, Objective>>;
  readonly p95SecondsMax: number | undefined;
  readonly failedShareMax: number;
  /** All of them, in words. */
  readonly texts: readonly string[];
}

const DEFAULTS = { p95Seconds: 0.5, timesUsual: 3, failedShare: 0.01 };
const CHECKS = { usualMax: 0.4, more: 0.1 };
const METHODS = { read: ['GET', 'HEAD'], write: ['POST', 'PUT', 'PATCH', 'DELETE'] };
/** Thresholds on these state the size of the script's own load. */
const OF_SIZE =
  /^(http_reqs|iterations|dropped_iterations|vus|vus_max|data_sent|data_received|ws_sessions|ws_msgs_\w+)$/;
const OF_LATENCY = /^(http_req_(duration|waiting)|grpc_req_duration)$/;

export const secondsText = (seconds: number) => formatValue(Number(seconds.toPrecision(2)), 's');
export const shareText = (share: number) => `${Number((100 * share).toPrecision(2))} %`;

export function conditionsOf({ own, capacity }: LoadPlan, usual: Usual): Conditions {
  const { availability, ...others } = capacity!.objectives;
  const latencies = Object.entries(others).filter(([name]) => LATENCY_OBJECTIVE.test(name));
  const written = (own?.thresholds ?? []).flatMap((each) => {
    const read = parseThreshold(each.metric, each.expression);
    if (read === undefined || OF_SIZE.test(read.metric)) return [];
    const isCounter =
      read.statistic === 'count' ||
      usual.counters.includes(read.metric) ||
      (read.statistic === 'rate' && read.limit > 1);
    return isCounter && read.operator.startsWith('>') ? [] : { ...each, read };
  });
  const has = (pattern: RegExp) => written.some(({ read }) => pattern.test(read.metric) && read.tags.length === 0);
  const onErrors = written.filter(({ metric, read }) => metric === 'http_req_failed' && read.operator.startsWith('<'));
  const stated = [...onErrors.map(({ read }) => read.limit), ...(availability ? [1 - availability.value] : [])];
  const failedShareMax = stated.length > 0 ? Math.min(...stated) : DEFAULTS.failedShare;
  const hasObjective = latencies.length > 0 && usual.counted !== 'iterations';
  const hasLatency = hasObjective || written.some(({ read }) => OF_LATENCY.test(read.metric));
  const slowSeconds =
    usual.counted === 'iterations' ? 0 : Number((DEFAULTS.timesUsual * usual.meanSeconds).toPrecision(1));
  const p95SecondsMax = hasLatency ? undefined : Math.max(DEFAULTS.p95Seconds, slowSeconds);
  const kept = written.filter((each) => !onErrors.includes(each));
  const checks = has(/^checks$/) ? [] : [checksThreshold(failedShareMax, usual)];
  return {
    thresholds: own === undefined ? [] : [...kept, ...checks, ...latencies.flatMap(thresholdsOfObjective)],
    objectives: Object.fromEntries(latencies),
    p95SecondsMax,
    failedShareMax,
    texts: [
      ...(p95SecondsMax === undefined ? [] : [`p95 under ${secondsText(p95SecondsMax)}`]),
      ...latencies.map(([name, { value }]) => `${name.replace('_', ' ')} under ${secondsText(value)}`),
      ...kept.map(thresholdText),
      ...(usual.failedChecks > 0 ? checks.map(thresholdText) : []),
      `errors under ${shareText(failedShareMax)}`,
    ],
  };
}

/** A check that fails is an error, too. A few may fail at any load, and then a few more are allowed. */
function checksThreshold(failedShareMax: number, { failedChecks }: Usual): Threshold {
  const allowed = failedChecks > 0 && failedChecks < CHECKS.usualMax ? failedChecks + CHECKS.more : failedShareMax;
  return {
    metric: 'checks',
    expression: `rate>=${Number((1 - allowed).toPrecision(allowed === failedShareMax ? 6 : 2))}`,
  };
}

function thresholdsOfObjective([name, { value }]: [string, Objective]): Threshold[] {
  const [, operation, digits] = LATENCY_OBJECTIVE.exec(name)!;
  // p999 is the 99.9th percentile.
  const expression = `p(${Number((100 * Number(`0.${digits}`)).toPrecision(6))})<${1000 * value}`;
  return METHODS[operation as keyof typeof METHODS].map((method) => ({
    metric: `http_req_duration{method:${method}}`,
    expression,
  }));
}

/** Leaves the first iteration of each user out of a threshold. */
export function withoutLogins({ metric, expression }: Threshold): Threshold {
  const tag = `${FIRST_TAG}:false}`;
  return { metric: metric.endsWith('}') ? `${metric.slice(0, -1)},${tag}` : `${metric}{${tag}`, expression };
}

export function thresholdText({ metric: given, expression }: Threshold): string {
  const metric = withBareUrls(given.replace(`{${FIRST_TAG}:false}`, '').replace(`,${FIRST_TAG}:false`, ''));
  const { statistic, operator = '', limit = 0 } = parseThreshold(metric, expression) ?? {};
  const isPlain = metric === 'http_req_duration' && operator.startsWith('<');
  return isPlain ? `${statistic} under ${formatValue(limit / 1000, 's')}` : `\`${expression}\` on ${metric}`;
}
