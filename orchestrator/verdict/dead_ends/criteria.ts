/** Finds the system's own alerts whose results say nothing, since a rule has a dead end or the run lacks its series. */

import { readExpression, type Selector } from '../../inputs/rules/expression.ts';
import { notJudgedLine } from '../../inputs/rules/lacks.ts';
import { type AlertingRule, checkJudgeable, type RuleSet, rawSelectors } from '../../inputs/rules/rule_set.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import type { CriterionResult, DeadEnd, Verdict } from '../../model/verdict.ts';
import { distinguishingLabels } from '../evaluate.ts';
import type { RunFacts } from '../inputs.ts';
import { decisiveLack, type Run, storeReason } from '../left_out.ts';
import { judgedExpression } from '../materialise.ts';
import type { MetricFacts } from '../metrics/check.ts';
import { isFrom, lossesAmong, Pushes, pushObjection, SDK_INTERVAL_MS } from '../pushes.ts';
import { mapRules, type RuleReader, tolerated } from '../rule_reader.ts';
import { clusterReason } from './cluster.ts';
import { findDeadEnd } from './find.ts';
import { SEVERAL_MATCHES } from './joins.ts';
import { readSources } from './lack.ts';
import { Probe } from './probe.ts';
import { endedByGaps, renewedByValue } from './restarts.ts';
import type { Surroundings } from './site.ts';

/** The fields that take the place of a result's own. `excuses.ts` applies them. */
type Change = Partial<CriterionResult>;

export interface BlindOptions extends Pick<Run, 'idle'> {
  /** Reads in real time. */
  readonly reader: Pick<RuleReader, 'options' | 'prepare'>;
  readonly record: RunRecord;
  /** Returns the same rules with the team's evaluation interval. */
  readonly teamRules: () => RuleSet;
  readonly metrics?: MetricFacts;
  readonly ifFaultsLasted?: Verdict['ifFaultsLasted'];
}

export async function findBlind(
  results: readonly CriterionResult[],
  { reader, record, teamRules, idle, metrics, ifFaultsLasted }: BlindOptions,
): Promise<ReadonlyMap<CriterionResult, Change>> {
  const { api, rules, run, onProgress } = reader.options;
  const ownRules = ({ alert }: CriterionResult) => (rules.alerts.get(alert) ?? []).filter(isOwnRule);
  const applies = ({ alert }: CriterionResult) => !record.scenario.inapplicable?.some((each) => each.alert === alert);
  const asked = results.filter((result) => ownRules(result).length > 0 && applies(result));
  await reader.prepare(asked.flatMap(ownRules));
  const probe = new Probe({
    api,
    span: run.window,
    stepMs: Math.max(run.scrapeIntervalMs, rules.evaluationIntervalMs),
    rewrite: (expr) => judgedExpression(readExpression(expr), rules),
  });
  const pushes = new Pushes(api, record);
  const intervalAtHome = intervalsAtHome(reader, probe, pushes, record, record.teamIntervals ? teamRules() : rules);
  const around = (result: CriterionResult): Surroundings => ({
    recordings: rules.recordings,
    faults: run.faults,
    intervalAtHome,
    metrics: metrics && metricsFor(result, metrics, ifFaultsLasted),
  });
  const changes = new Map<CriterionResult, Change>();
  const ofCluster = new Set<CriterionResult>();
  await mapRules('looking for alerts that cannot fire', asked, onProgress, async (result) => {
    const lack = record.deadMonitors && (await byCluster(result, ownRules(result), rules, probe));
    if (lack) ofCluster.add(result);
    const change = lack ?? (await byDeadEnd(result, rules, probe, around(result), run));
    if (change !== undefined) changes.set(result, change);
  });
  // A run leaves nothing out of an existing system.
  if (asked.length === 0 || record.observed !== undefined) return changes;
  const judged = results.filter((each) => (changes.get(each)?.result ?? each.result) !== 'inconclusive');
  const had = { probe, sources: await readSources(api, record, rules), rules, idle, judged: judged.flatMap(ownRules) };
  const rest = asked.filter((each) => !ofCluster.has(each));
  await mapRules('looking for series that alerts lack', rest, onProgress, async (result) => {
    const own = ownRules(result);
    const other = changes.has(result)
      ? undefined
      : ((await pushReason(result, own, pushes, had)) ?? (await lackReason(result, own, had)));
    const reason = (await byStore(result, own, changes.has(result) || other !== undefined, had)) ?? other;
    if (reason) changes.set(result, { ...undecided(reason), excuse: 'left out', subjects: undefined });
    else if (result.result === 'fail' && result.firing.length > 0)
      changes.set(result, await whyMisfired(result, own, probe, around(result)));
  });
  return changes;
}

/** An alert that fires although a counter lacks the errors does not need them, as one on the rate of successes. */
function metricsFor({ alert, firing }: CriterionResult, metrics: MetricFacts, lasting: Verdict['ifFaultsLasted']) {
  const outlooks = lasting?.flatMap(({ alerts }) => alerts) ?? [];
  const fires = firing.length > 0 || outlooks.some((each) => each.alert === alert && each.outcome === 'fires');
  return { ...metrics, untrusted: metrics.untrusted.filter(({ kind }) => !fires || kind !== 'outcomes') };
}

/** A forbidden firing fails even if a metric is wrong or misread, since it would page in production, too. */
async function whyMisfired(result: CriterionResult, own: readonly AlertingRule[], probe: Probe, around: Surroundings) {
  for (const { expression } of own) {
    const found = await tolerated(() => findDeadEnd(probe, expression.text, { ...around, hasMisfired: true }));
    if ('value' in found && found.value) return { reason: `${result.reason}; ${causeAndStep(found.value)}` };
  }
  return {};
}

function causeAndStep(deadEnd: DeadEnd): string {
  const { recordingRule, cause, advice } = deadEnd;
  const where = recordingRule === undefined ? '' : `in the recording rule ${recordingRule}, `;
  return `${where}${cause}; ${mendText(deadEnd) ?? advice ?? 'correct the rule'}`;
}

/** An alert that nobody named counts then, too. */
function undecided(reason: string): Change {
  return { result: 'inconclusive', reason, couldFire: undefined };
}

function howToWaive({ alert, byDefault }: CriterionResult, reason: string): string {
  const line = notJudgedLine({ alert, reason });
  return `to pass without it, ${byDefault ? `add \`${line}\` to the scenario's criteria` : `write its criterion as \`${line}\``}`;
}

async function byDeadEnd(result: CriterionResult, rules: RuleSet, probe: Probe, around: Surroundings, run: RunFacts) {
  const seen = { hasFailed: SEVERAL_MATCHES.test(result.reason), hasFired: result.firing.length > 0 };
  // A forbidden firing says more.
  if (seen.hasFired && result.result !== 'pass') return undefined;
  for (const rule of rules.alerts.get(result.alert)!.filter(isOwnRule)) {
    const found = await tolerated(async () => {
      checkJudgeable(rule, rules);
      const inExpression = await findDeadEnd(probe, rule.expression.text, { ...around, ...seen });
      if (inExpression !== undefined || seen.hasFired || rule.forMs === 0) return inExpression;
      return (
        (await renewedByValue(probe, rule)) ??
        endedByGaps(probe, rule, result.pending, [...run.faults, ...run.scrapeGaps])
      );
    });
    if ('value' in found && found.value !== undefined) return withDeadEnd(result, rule, rules, found.value);
  }
  return undefined;
}

/** A chart's alert that needs the cluster counts only if the scenario names it. A waiver would also hold on Kubernetes. */
async function byCluster(result: CriterionResult, own: readonly AlertingRule[], rules: RuleSet, probe: Probe) {
  const found = await tolerated(() => clusterReason(result, own, rules, probe));
  if (!('value' in found) || found.value === undefined) return undefined;
  return { ...undecided(found.value), couldFire: false, excuse: 'left out', subjects: undefined } satisfies Change;
}

/** Explains pushes that the team's Prometheus never gets, or that were too few. */
async function pushReason(result: CriterionResult, own: readonly AlertingRule[], pushes: Pushes, run: Run) {
  const { record } = run.sources;
  const hasFired = result.firing.length > 0;
  if (hasFired && result.result !== 'pass') return undefined;
  const found = await tolerated(async () => {
    const selectors = own.flatMap((rule) => rawSelectors(rule, run.rules));
    return { direct: await pushes.of(selectors), scraped: await pushes.behindCollector(selectors) };
  });
  if (!('value' in found)) return found.mayHaveFired && !hasFired ? found.because : undefined;
  const { direct, scraped } = found.value;
  const [loss] = result.result === 'fail' ? [] : lossesAmong(direct, record);
  if (loss !== undefined)
    return `it cannot fire: ${loss.text}; ${loss.remedy}; ${howToWaive(result, 'its metrics do not reach Prometheus')}`;
  // What has fired on few samples has fired.
  return hasFired ? undefined : pushObjection([...direct, ...scraped], record);
}

async function byStore(result: CriterionResult, own: readonly AlertingRule[], isOpen: boolean, run: Run) {
  if (result.result === 'fail' && (result.firing.length > 0 || !isOpen)) return undefined;
  const found = await tolerated(() => storeReason(own, isOpen, run));
  if (!('value' in found) || found.value === undefined) return undefined;
  return `${found.value}; ${howToWaive(result, 'its series differ in the run')}`;
}

async function lackReason(result: CriterionResult, own: readonly AlertingRule[], run: Run) {
  const found = await tolerated(() => decisiveLack(result, own, run));
  if (!('value' in found) || found.value === undefined) return undefined;
  const { of, what, detail, remedy } = found.value;
  const effect = of === 'load' ? 'it was not tested' : 'it had no series';
  return `${effect}, since ${what}${detail ? ` (${detail})` : ''}: ${remedy}; ${howToWaive(result, what)}`;
}

/** Returns the function that gives the shortest time between two samples among a selector's series. */
function intervalsAtHome(
  { options }: BlindOptions['reader'],
  probe: Probe,
  pushes: Pushes,
  record: RunRecord,
  atHome: RuleSet,
) {
  const { existing } = options;
  const byJob = record.teamIntervals?.byJob ?? {};
  return async (selector: Selector): Promise<number | undefined> => {
    const recordings = atHome.recordings.get(selector.name ?? '');
    if (recordings !== undefined) return Math.min(...recordings.map(({ group }) => group.intervalMs));
    if (existing !== undefined) return (await existing.intervalMs(selector)) ?? undefined;
    const ofPushes = record.pushed === undefined ? 0 : (record.pushed.intervalAtHomeMs ?? SDK_INTERVAL_MS);
    const ofAgents = record.agentScrapes?.map(({ intervalMs }) => intervalMs) ?? [];
    if (selector.rangeMs! >= 2 * Math.max(ofPushes, ...ofAgents, ...Object.values(byJob))) return undefined;
    const pushers = await pushes.of([selector]);
    const intervals = (await probe.series(selector.text)).map(
      (labels) => pushers.find((each) => isFrom(labels, each))?.intervalAtHomeMs ?? byJob[labels.job ?? ''] ?? 0,
    );
    return intervals.length === 0 ? undefined : intervals.reduce((a, b) => Math.min(a, b));
  };
}

function withDeadEnd(result: CriterionResult, rule: AlertingRule, rules: RuleSet, deadEnd: DeadEnd): Change {
  const differing = distinguishingLabels(rule, rules.alerts.get(result.alert)!);
  const when = deadEnd.when ? ` ${deadEnd.when}` : '';
  const finding = `${differing && `${differing}: `}it cannot fire${when}: ${causeAndStep(deadEnd)}`;
  const facts = {
    deadEnd,
    expr: rule.expression.text,
    for: rule.forMs,
    labels: rule.labels,
    annotations: rule.annotations,
  };
  // An alert that had to fire and did not has failed, and this says why.
  if (result.result === 'fail') return { ...facts, reason: `${result.reason}; ${finding}` };
  return {
    ...facts,
    ...undecided(`${finding}; ${howToWaive(result, 'it cannot fire')}`),
    excuse: undefined,
    caveat: undefined,
    // Nothing rests on lengthened data any more.
    ...(result.stretched && { stretch: undefined, stretched: [] }),
  };
}

function mendText({ mended, wouldHold }: DeadEnd): string | undefined {
  if (mended === undefined) return undefined;
  const held = wouldHold ? ', whose condition held in this run' : '';
  return `try \`${mended.replaceAll(/\s+/g, ' ')}\`${held}`;
}
