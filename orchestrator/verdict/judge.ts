/**
 * Judges a finished run. It opens a clone of the stored series in a Prometheus that neither scrapes nor evaluates
 * rules, computes every rule again and compares the results. Both a run and `recheck` get their verdict here.
 */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mapConcurrently } from '../../basics/map_concurrently.ts';
import { analysisOf } from '../inputs/rules/analysis.ts';
import { neededSelectors, type RuleSet } from '../inputs/rules/rule_set.ts';
import { GamedayError } from '../model/error.ts';
import { isAutomatic, isOwnRule, withOthers } from '../model/other_alerts.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import type { Criterion } from '../model/scenario.ts';
import type { CriterionResult, Verdict } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { findCapacity } from './capacity/find.ts';
import { withCheckerReasons } from './checker_reasons.ts';
import { concludeRun } from './conclusion.ts';
import { findBlind } from './dead_ends/criteria.ts';
import { findDifferences } from './differences/find.ts';
import { judgeAlert, judgeCriterion } from './evaluate.ts';
import type { AlertFacts, Load } from './evidence/inputs.ts';
import { idleServices } from './evidence/received.ts';
import { hasLoaded } from './facts.ts';
import type { MachineSeries, RunFacts } from './inputs.ts';
import { readK6Output } from './k6_output.ts';
import { Lengthened } from './lengthen/lengthened.ts';
import { checkMetrics } from './metrics/check.ts';
import { readSilentAlerts } from './metrics/readings.ts';
import { findNearLimits } from './pod_limits.ts';
import { mapRules, RULES_AT_ONCE, RuleReader, type RuleReaderOptions, tolerated } from './rule_reader.ts';
import {
  type JudgeContext,
  type JudgedRun,
  type JudgeOptions,
  judgeOptionsOf,
  onStoredSeries,
  readContext,
  realTimeOptions,
} from './stored_run.ts';
import { Stretch, storeStretched, stretchableSelectors } from './stretch.ts';
import { eachSpan, slowTraces } from './traces/slowest.ts';
import { readTraffic } from './traffic.ts';

/** Returns the verdict as `run.json` stores it, with the slowest traces. Throws like `judge`. */
export async function judgeRun(run: JudgedRun): Promise<Verdict> {
  const { record, signal, directory } = run;
  const verdict = await judge(judgeOptionsOf(run));
  const slow = await slowTraces(verdict, record, (take) => eachSpan(directory.path, take, signal));
  return { ...verdict, slowTraces: slow.length > 0 ? slow : undefined };
}

/**
 * Evaluates the criteria of a run on its stored series. Throws if the data is missing or damaged, the rules are invalid or Prometheus does not
 * start.
 */
export async function judge(options: JudgeOptions): Promise<Verdict> {
  const { record, runDirectory } = options;
  await checkRunDirectory(record, runDirectory);
  const context = await readContext(options);
  if (context === undefined) return unjudged(record);
  const { rules, teamRules } = context;
  return onStoredSeries(options, async (api) => {
    const judged = await judgeAll(api, context);
    const load = await readLoad(api, options);
    const sources = { api, record, runDirectory, timeline: load?.traffic.timeline };
    const [differences, capacity] = [await findDifferences(sources), await findCapacity(sources)];
    const idle = load === null ? [] : idleServices(record, load.traffic);
    const results = withCheckerReasons(record, judged.criteria);
    const { reader, ifFaultsLasted } = judged;
    const metrics = await checkMetrics(reader.options, record, load?.traffic);
    const { untrusted, isCounter } = metrics;
    const blind = await findBlind(results, { reader, record, teamRules, idle, metrics, ifFaultsLasted });
    const facts = { rules, alerts: await alertFacts(rules), machine: judged.machine, history: options.history };
    const found = { blind, differences, untrusted, capacity, nearLimits: await findNearLimits(api, record) };
    const concluded = concludeRun({ record, results, load, ...found, ...facts });
    const verdict = { ...concluded, ifFaultsLasted, capacity, untrusted: untrusted.length > 0 ? untrusted : undefined };
    return { ...verdict, readings: await readSilentAlerts(verdict, { ...reader.options, record, isCounter }) };
  });
}

/** Reads k6's results; null if k6 did not run to its end or left no summary. */
async function readLoad(api: PromApi, { record, runDirectory }: JudgeOptions): Promise<Load | null> {
  if (!hasLoaded(record) || (record.interrupted !== undefined && record.cutShort === undefined)) return null;
  const seen = await readK6Output(runDirectory);
  if (!seen) return null;
  return { ...seen, traffic: await readTraffic({ record, runDirectory, api }, seen.summary) };
}

function alertFacts(rules: RuleSet): Promise<AlertFacts[]> {
  return Promise.all(
    [...rules.alerts].map(async ([name, named]) => {
      const read = await tolerated(() => named.flatMap((rule) => neededSelectors(rule, rules)));
      const { dependsOnSpeed } = analysisOf(named[0]!, rules);
      return { name, selectors: 'value' in read ? read.value : [], isOwn: named.some(isOwnRule), dependsOnSpeed };
    }),
  );
}

async function checkRunDirectory(record: RunRecord, runDirectory: string): Promise<void> {
  const file = join(runDirectory, RUN_FILES.record);
  const text = await readFile(file, 'utf8').catch(() => null);
  if (text === null)
    throw new GamedayError(
      'RUN_DIRECTORY_FOREIGN',
      `${runDirectory} has no ${RUN_FILES.record}: it is not the directory of a run (runs are in .gameday/runs)`,
    );
  let id: unknown;
  try {
    id = (JSON.parse(text) as { id?: unknown }).id;
  } catch (cause) {
    throw new GamedayError('RUN_DIRECTORY_FOREIGN', `${file} is not JSON: restore it, or run the scenario again`, {
      cause,
    });
  }
  if (id !== record.id)
    throw new GamedayError('RUN_DIRECTORY_FOREIGN', `${runDirectory} contains the run ${String(id)}, not ${record.id}`);
}

interface Judged extends Pick<Verdict, 'criteria' | 'ifFaultsLasted'> {
  readonly machine: MachineSeries | undefined;
  /** Reads in real time. */
  readonly reader: RuleReader;
}

/**
 * Judges the criteria in real time, those with `stretch: auto` on lengthened data, and those with a factor on a copy
 * whose samples are moved apart.
 */
async function judgeAll(api: PromApi, context: JudgeContext): Promise<Judged> {
  const { rules, options } = context;
  const { criteria } = withOthers(options.record.scenario, rules.alerts.keys());
  const realTime = await realTimeOptions(api, context);
  const reader = new RuleReader(realTime);
  const results = new Map<Criterion, CriterionResult>();
  const rulesOf = ({ alert }: Criterion) => rules.alerts.get(alert) ?? [];
  const automatic = criteria.filter((each) => rulesOf(each)[0] && isAutomatic(each, rulesOf(each).some(isOwnRule)));
  const factorOf = ({ stretch }: Criterion) => (typeof stretch === 'number' ? stretch : 1);
  const rest = criteria.filter((criterion) => !automatic.includes(criterion));
  for (const [factor, some] of Map.groupBy(rest, factorOf)) {
    const judged = factor === 1 ? await judgeOn(reader, some) : await judgeStretched(realTime, context, factor, some);
    for (const [i, criterion] of some.entries()) results.set(criterion, judged[i]!);
  }
  const asksFaults = options.record.scenario.others?.stretch === 'auto' && realTime.run.faults.length > 0;
  let extrapolated: Awaited<ReturnType<Lengthened['judgeAll']>> | undefined;
  if (automatic.length > 0 || asksFaults) {
    const own = asksFaults ? [...rules.alerts.values()].filter((named) => named.some(isOwnRule)).flat() : [];
    await reader.prepare([...automatic.flatMap(rulesOf), ...own]);
    options.onProgress?.('extrapolating the measurements');
    const lengthened = await Lengthened.open(reader, context.teamRules(), options.record);
    extrapolated = await lengthened.judgeAll(automatic, asksFaults);
  }
  const judged = criteria.map((each) => results.get(each) ?? extrapolated!.results.get(each)!);
  return { criteria: judged, ifFaultsLasted: extrapolated?.ifFaultsLasted, reader, machine: realTime.run.machine };
}

async function judgeStretched(
  realTime: RuleReaderOptions,
  { options, rules }: JudgeContext,
  factor: number,
  criteria: readonly Criterion[],
): Promise<CriterionResult[]> {
  const stretch = new Stretch(factor, realTime.data.to);
  options.onProgress?.(`stretching time ${factor} times`);
  const { run } = realTime;
  const selectors: string[] = [];
  const refused = new Map<Criterion, CriterionResult>();
  for (const criterion of criteria) {
    const named = rules.alerts.get(criterion.alert) ?? [];
    const found = await tolerated(() => named.flatMap((rule) => stretchableSelectors(rule, rules)));
    if ('because' in found) refused.set(criterion, unjudgeable(criterion, found.because, run));
    else selectors.push(...found.value);
  }
  const rest = criteria.filter((criterion) => !refused.has(criterion));
  const virtual: RunFacts = {
    window: stretch.span(run.window),
    loading: stretch.span(run.loading),
    faults: run.faults.map((fault) => ({ ...stretch.span(fault), healedAt: stretch.time(fault.healedAt ?? fault.to) })),
    pauses: run.pauses?.map((pause) => ({
      ...stretch.span(pause),
      killedAt: stretch.span({ ...pause, to: pause.killedAt }).to,
    })),
    objectives: run.objectives,
    scrapeGaps: run.scrapeGaps.map((gap) => stretch.span(gap)),
    // Stretching adds no samples. The check of the rule's inputs decides whether there are enough.
    scrapeIntervalMs: 0,
    interrupted: run.interrupted,
    loadStoppedAt: run.loadStoppedAt && stretch.time(run.loadStoppedAt),
  };
  const raw = await storeStretched(realTime.api, realTime.data, selectors, stretch);
  const copy = { ...rules, variant: { raw, recorded: `${raw}judged:` } };
  // The run's Prometheus evaluated in real time, so its `ALERTS` cannot be compared.
  const reader = new RuleReader({
    ...realTime,
    rules: copy,
    live: null,
    data: stretch.span(realTime.data),
    run: virtual,
  });
  const results = await judgeOn(reader, rest);
  return criteria.map((each) => refused.get(each) ?? stretch.result(results[rest.indexOf(each)]!, run.window));
}

function unjudgeable(criterion: Criterion, because: string, run: RunFacts): CriterionResult {
  return judgeCriterion(criterion, null, { because }, run);
}

/** Judges criteria against the series of one Prometheus. */
async function judgeOn(reader: RuleReader, criteria: readonly Criterion[]): Promise<CriterionResult[]> {
  const { rules, run, onProgress } = reader.options;
  const rulesOf = ({ alert }: Criterion) => rules.alerts.get(alert) ?? [];
  await reader.prepare(criteria.flatMap(rulesOf));
  onProgress?.(`judging ${criteria.length} criteria`);
  return mapRules('judging criteria', criteria, onProgress, async (criterion) => {
    const named = rulesOf(criterion);
    if (named.length === 0) return unjudgeable(criterion, `no rule file defines the alert ${criterion.alert}`, run);
    return judgeAlert(criterion, await mapConcurrently(named, RULES_AT_ONCE, (rule) => reader.queried(rule)));
  });
}

function unjudged(record: RunRecord): Verdict {
  const moment = { from: record.startedAt, to: record.startedAt };
  const { objectives } = record.scenario;
  const run = {
    window: moment,
    loading: moment,
    faults: [],
    objectives,
    scrapeGaps: [],
    scrapeIntervalMs: 0,
    interrupted: true,
  };
  const because = 'the run ended before its load could be judged';
  const results = record.scenario.criteria.map((criterion) => judgeCriterion(criterion, null, { because }, run));
  return concludeRun({ record, results, alerts: [], load: null });
}
