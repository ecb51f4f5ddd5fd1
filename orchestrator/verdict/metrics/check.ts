/** Compares the system's own metrics with what the run knows: what the clients got, and when processes restarted. */

import { counted } from '../../../basics/counted.ts';
import { isClusterMetric } from '../../inputs/kubernetes/monitors/cluster_series.ts';
import { type RuleSet, rawSelectors } from '../../inputs/rules/rule_set.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import { lengthOf, longest, subtract, totalMs } from '../../model/spans.ts';
import type { Span, UntrustedMetric } from '../../model/verdict.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { type EvidenceInput, type RawFinding, shown } from '../evidence/inputs.ts';
import type { RunFacts } from '../inputs.ts';
import { tolerated } from '../rule_reader.ts';
import type { Traffic } from '../traffic.ts';
import { type Falling, fallingCounter, findFalling } from './falls.ts';
import { requestCounters, wrongOutcomes, wrongUnits } from './requests.ts';

/** What the run has shown about the metrics. `dead_ends/misreadings.ts` compares the rules with it. */
export interface MetricFacts {
  readonly untrusted: readonly UntrustedMetric[];
  /** The counters, and the metrics that rules read over a range, that go up and down. */
  readonly falling: readonly Falling[];
  /** Undefined if the metric has no known type. */
  readonly isCounter: (name: string) => boolean | undefined;
  /** The longest time under load without a fault or a restart. It may be empty. */
  readonly calm: Span;
}

interface Sources {
  readonly api: Pick<PromApi, 'query' | 'queryRange' | 'samples' | 'series' | 'metricNames'>;
  readonly rules: RuleSet;
  readonly run: Pick<RunFacts, 'window' | 'loading' | 'faults'>;
}

/** Matches the series of Gameday and k6, and those that rules record. */
const NOT_EXPORTED = /^(k6|gameday)_|:/;
/** Micrometer exports the tasks in flight as a summary, such as Spring's `http_server_requests_active_seconds`. */
const IN_FLIGHT = /_active_(milli)?seconds_(count|sum|bucket)$/;
/** The time in which counts settle after a fault, a restart or the load. */
const SETTLE_MS = 2000;
/** With `stretch: auto`, a run scrapes so long before the load. */
const IDLE_MS = 3000;
/** A longer time shows no more, and costs more. */
const CALM_MS_MAX = 300_000;

export async function checkMetrics(sources: Sources, record: RunRecord, traffic?: Traffic): Promise<MetricFacts> {
  const { api, rules, run } = sources;
  const names = record.simulated
    ? []
    : (await api.metricNames()).filter((name) => !NOT_EXPORTED.test(name) && !isClusterMetric(name));
  const isCounter = typesOf(record, new Set(names));
  const calm = subtract([run.loading], disturbances(record, run));
  const { from, to } = longest(calm);
  const calmest = { from: Math.max(from, to - CALM_MS_MAX), to };
  const counters = names.filter((name) => !/_(sum|bucket)$/.test(name) && (isCounter(name) ?? name.endsWith('_total')));
  const own = [...rules.alerts.values()].flat().filter(isOwnRule);
  const selectors = (await Promise.all(own.map((rule) => orNone(() => rawSelectors(rule, rules))))).flat();
  const ranged = names.filter((name) => selectors.some((each) => each.name === name && each.range !== ''));
  const watched = lengthOf(calmest) > 0 ? [...new Set([...ranged, ...counters])] : [];
  const falling = await orNone(() => findFalling(api, watched, calmest));
  // Many a gauge has a name that ends in `_total`, or in `_count` beside a `_sum`.
  const isStated = (name: string) => isCounter(name) && !name.endsWith('_count');
  const untrusted: UntrustedMetric[] = falling
    .filter(({ name, hasGrown }) => counters.includes(name) && (isStated(name) || hasGrown))
    .map((each) => fallingCounter(each, names, record));
  if (traffic?.answers !== undefined) {
    const scene = { api, record, traffic, answers: traffic.answers, ...timesOf(record, run, calm) };
    const sound = requestCounters(counters.filter((name) => !falling.some((each) => each.name === name)));
    for (const check of [wrongOutcomes, wrongUnits]) untrusted.push(...(await orNone(() => check(sound, scene))));
  }
  return { untrusted, falling, isCounter, calm: calmest };
}

/** A query that Prometheus refuses finds nothing, and does not cost the verdict. */
export async function orNone<Item>(find: () => Item[] | Promise<Item[]>): Promise<Item[]> {
  const found = await tolerated(find);
  return 'value' in found ? found.value : [];
}

function typesOf({ isCounter: declared = {} }: RunRecord, names: ReadonlySet<string>): MetricFacts['isCounter'] {
  return (name) => {
    const family = name.replace(/_(count|sum|bucket)$/, '');
    const isOfHistogram = family !== name && names.has(`${family}_sum`) && names.has(`${family}_count`);
    if (Object.hasOwn(declared, name)) return declared[name];
    if (IN_FLIGHT.test(name)) return false;
    // OpenMetrics states the type of a counter without `_total`.
    return isOfHistogram || declared[name.replace(/_total$/, '')] === true || undefined;
  };
}

function disturbances({ pauses = [], exits = [] }: RunRecord, { faults, window }: Sources['run']): Span[] {
  const restarts = exits.map(({ at, count }) => ({ from: at, to: count > 1 ? window.to : at }));
  return [...faults, ...pauses, ...restarts].map(({ from, to }) => ({ from, to: to + SETTLE_MS }));
}

function timesOf({ incidents = [] }: RunRecord, { window, loading }: Sources['run'], calm: readonly Span[]) {
  const healthy = subtract(calm, incidents);
  const before = { from: loading.from - IDLE_MS, to: loading.from };
  const after = { from: loading.to + SETTLE_MS, to: window.to };
  return {
    window: { from: before.from, to: window.to },
    loading,
    calm: totalMs(healthy) > SETTLE_MS ? healthy : calm,
    idle: lengthOf(after) >= SETTLE_MS ? after : before,
  };
}

/** Returns a remark on each untrusted metric that the result of no alert tells of. Counters of one job fall together. */
export function metricRemarks({ untrusted = [], results }: EvidenceInput): RawFinding[] {
  const alike = Map.groupBy(untrusted, ({ kind, job, names }) => `${kind} ${job} ${kind !== 'falls' && names}`);
  return [...alike.values()].flatMap((all) => {
    if (all.some(({ cause }) => results.some(({ reason }) => reason.includes(cause)))) return [];
    const { cause, advice } = all[0]!;
    const more = all.length > 1 ? ` (and ${counted(all.length - 1, 'more counter')} of its job)` : '';
    return { ...shown(`${cause}${more}; ${advice}`), isRemark: true };
  });
}
