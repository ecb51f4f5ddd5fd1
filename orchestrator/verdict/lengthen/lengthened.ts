/**
 * Judges criteria with `stretch: auto`: what the run measured goes on for as long as a rule needs, and the rule is evaluated
 * on that as it is written. docs/reference/stretch.md says what that proves.
 */

import { mapConcurrently } from '../../../basics/map_concurrently.ts';
import { alwaysFires } from '../../inputs/rules/analysis.ts';
import { type AlertingRule, type RuleSet, rawSelectors } from '../../inputs/rules/rule_set.ts';
import { faultSituation, listSituations, type Situation } from '../../inputs/rules/stretch/plan.ts';
import { fitsInto } from '../../inputs/rules/stretch/traits.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Criterion } from '../../model/scenario.ts';
import { lengthOf, longest } from '../../model/spans.ts';
import type { AlertIfFaultLasted, CriterionResult, LastingFault } from '../../model/verdict.ts';
import type { AlertLife } from '../alert_state.ts';
import { distinguishingLabels, judgeAlert, type QueriedRule } from '../evaluate.ts';
import type { FaultWindow } from '../inputs.ts';
import { losingFault, windowsFor } from '../permanent_faults.ts';
import { Pushes } from '../pushes.ts';
import { mapRules, type RuleReader, tolerated } from '../rule_reader.ts';
import { type Answer, answerFor, type Decision, decide, ifFaultLasted } from './decision.ts';
import { Forecast, type Surroundings } from './forecast.ts';
import { Measured } from './measured.ts';
import type { Outlook } from './outlook.ts';
import { heldAsProcessWasNew, judgeCertainFirings, lateCondition, type Written } from './real_time.ts';

/** A rule that fits into a load this long is judged by the run alone. */
const AMPLE_LOAD_MS = 600_000;

const NEW_PROCESS =
  "it cannot be stretched: it compares an age, and is true only because a run's processes have just started";

/** One rule of an alert, as it ran in real time, and with its continuations if it can have any. */
interface Prepared {
  readonly queried: QueriedRule;
  /** The rule in real time at each scrape. At a long interval of its own it sees one arbitrary moment of a short run. */
  readonly stepwise?: QueriedRule;
  readonly forecast?: Forecast;
  /** Why there is no forecast. */
  readonly failure?: Outlook;
}

/** What one rule would do if one situation lasted. */
export type Tried = Answer['outlooks'][number];

/** It looks at every healthy time and every fault. */
const AT_ANY_TIME: Criterion = { alert: '', expect: 'firing' };

export function canPage(rule: AlertingRule): boolean {
  return isOwnRule(rule) && !alwaysFires(rule.expression.text);
}

export class Lengthened {
  readonly #reader: RuleReader;
  readonly #around: Surroundings;
  readonly #record: RunRecord;
  readonly #pushes: Pushes;
  readonly #prepared = new Map<AlertingRule, Promise<Prepared>>();

  private constructor(reader: RuleReader, around: Surroundings, record: RunRecord) {
    this.#reader = reader;
    this.#around = around;
    this.#record = record;
    this.#pushes = new Pushes(reader.options.api, record);
  }

  /**
   * @param reader reads in real time, and is prepared for every rule that will be asked for
   * @param rules the same rules with the team's evaluation interval
   */
  static async open(reader: RuleReader, rules: RuleSet, record: RunRecord): Promise<Lengthened> {
    const realTime = reader.options;
    const measured = new Measured(realTime, record);
    const haveClientsFailed = record.incidents?.some(
      ({ cause, symptoms }) => cause !== 'fault' && (symptoms.includes('errors') || symptoms.includes('no answers')),
    );
    let trials = 0;
    const nextName = () => `longer${++trials}`;
    const { faults, pauses } = realTime.run;
    const schedule = { loading: await measured.busyTime(), faults, pauses, scrapeMs: measured.ticks.grid.stepMs };
    return new Lengthened(
      reader,
      { realTime, rules, intervals: record.teamIntervals, measured, schedule, nextName, haveClientsFailed },
      record,
    );
  }

  /**
   * Judges criteria whose alerts have rules. An alert's series are dropped as soon as all is known about it.
   * @param asksFaults whether to say for each injected fault what each of the system's own alerts would do if it lasted
   */
  async judgeAll(criteria: readonly Criterion[], asksFaults: boolean) {
    const { rules, run, onProgress } = this.#reader.options;
    const faults = asksFaults ? [...Map.groupBy(run.faults, ({ name }) => name)] : [];
    const results = new Map<Criterion, CriterionResult>();
    const ofAlert = Map.groupBy(criteria, ({ alert }) => alert);
    const pages = (named: readonly AlertingRule[]) => asksFaults && named.some(canPage);
    const asked = [...rules.alerts].filter(([alert, named]) => ofAlert.has(alert) || pages(named));
    const lasted = await mapRules('extrapolating alerts', asked, onProgress, async ([alert, named]) => {
      for (const criterion of ofAlert.get(alert) ?? []) results.set(criterion, await this.#judge(criterion));
      const answers = await mapConcurrently(pages(named) ? faults : [], 1, ([, each]) =>
        this.#ifFaultLasted(alert, each),
      );
      for (const rule of named) this.#prepared.delete(rule);
      return answers;
    });
    const lasting = faults.map(
      ([fault], i): LastingFault => ({ fault, alerts: lasted.flatMap((each) => each[i] ?? []) }),
    );
    return { results, ifFaultsLasted: asksFaults ? lasting : undefined };
  }

  async #judge(criterion: Criterion): Promise<CriterionResult> {
    const { rules, run } = this.#reader.options;
    const named = rules.alerts.get(criterion.alert)!;
    const all = await Promise.all(named.map((rule) => this.#prepare(rule)));
    const queried = all.map((each) => each.queried);
    const asWritten = { ...judgeAlert(criterion, queried), stretched: [] };
    const isSeen = asWritten.result === (criterion.expect === 'silent' ? 'fail' : 'pass');
    const isFitting = all.every(({ forecast }) => forecast !== undefined) && named.every((rule) => this.#fits(rule));
    const isAmple = lengthOf(run.loading) >= AMPLE_LOAD_MS && asWritten.result === 'pass';
    if (isFitting && (isSeen || isAmple)) return asWritten;
    const answers: Answer[] = [];
    for (const each of all) answers.push(await this.#answer(criterion, each));
    const decision = decide(criterion, answers, run);
    // A rule that the run is long enough for keeps its result where there is nothing to continue.
    if (isFitting && decision.couldFire === false && asWritten.couldFire !== false) return asWritten;
    return toResult(asWritten, decision, queried);
  }

  /** Whether the load was long enough for the rule. */
  #fits(rule: AlertingRule): boolean {
    const { rules, run } = this.#reader.options;
    return fitsInto(lengthOf(run.loading), rule, rules, this.#around.schedule.scrapeMs);
  }

  /** Says what an alert would do if the fault of these injections lasted. */
  async #ifFaultLasted(alert: string, injections: readonly FaultWindow[]): Promise<AlertIfFaultLasted> {
    const { rules, run } = this.#reader.options;
    const answers: Answer[] = [];
    for (const rule of rules.alerts.get(alert)!) {
      const { queried, forecast, failure } = await this.#prepare(rule);
      const { schedule } = forecast ?? this.#around;
      const situations = injections.map((fault) => faultSituation(fault, schedule));
      const fullest = longest(situations.map(({ played }) => played));
      const situation = situations.find(({ played }) => played === fullest) ?? situations[0]!;
      const outlook = failure ?? (await forecast!.outlook(situation));
      answers.push(answerFor(queried.rule!, forecast, [{ situation, outlook }], schedule.scrapeMs));
    }
    return { alert, ...ifFaultLasted(answers, run) };
  }

  get situations(): Situation[] {
    return listSituations(AT_ANY_TIME, this.#around.schedule);
  }

  async tryOut(rule: AlertingRule, isWanted: (situation: Situation) => boolean): Promise<Tried[]> {
    const { forecast, failure } = await this.#prepare(rule);
    const tried: Tried[] = [];
    for (const situation of listSituations(AT_ANY_TIME, (forecast ?? this.#around).schedule).filter(isWanted))
      tried.push({ situation, outlook: failure ?? (await forecast!.outlook(situation)) });
    return tried;
  }

  #prepare(rule: AlertingRule): Promise<Prepared> {
    const prepare = async (): Promise<Prepared> => {
      const fits = await tolerated(() => this.#fits(rule));
      const queried = await this.#reader.queried(rule, { skipsProof: 'value' in fits && !fits.value });
      const { data } = queried;
      const open = async ({ pending, firing }: AlertLife) =>
        Forecast.open(rule, pending.length + firing.length > 0, await this.#surroundingsOf(rule));
      const opened = 'because' in data ? data : await tolerated(() => open(data.life));
      if ('value' in opened) return { queried, stepwise: await this.#stepwise(rule, queried), forecast: opened.value };
      return { queried, failure: { kind: opened.mayHaveFired ? 'unknown' : 'unable', because: opened.because } };
    };
    if (!this.#prepared.has(rule)) this.#prepared.set(rule, prepare());
    return this.#prepared.get(rule)!;
  }

  /** A rule on pushed series has their ticks, and its load ends with their last push. */
  async #surroundingsOf(rule: AlertingRule): Promise<Surroundings> {
    const { realTime, schedule } = this.#around;
    const pushers = await this.#pushes.of(rawSelectors(rule, realTime.rules));
    if (pushers.length === 0) return this.#around;
    const measured = new Measured(realTime, this.#record, pushers);
    const own = { loading: measured.pushedPart(schedule.loading), scrapeMs: measured.ticks.grid.stepMs };
    return { ...this.#around, measured, schedule: { ...schedule, ...own } };
  }

  async #stepwise(rule: AlertingRule, queried: QueriedRule): Promise<QueriedRule> {
    const intervalMs = this.#around.schedule.scrapeMs;
    if (rule.group.intervalMs <= intervalMs) return queried;
    const question = { during: queried.run.window, skipsProof: true };
    return this.#reader.queried({ ...rule, group: { ...rule.group, intervalMs } }, question);
  }

  async #answer(criterion: Criterion, { queried, stepwise = queried, forecast, failure }: Prepared): Promise<Answer> {
    const { data, run } = stepwise;
    const rule = queried.rule!;
    const stays = rule.annotations.stays !== undefined;
    const schedule = { ...(forecast ?? this.#around).schedule, faults: windowsFor(criterion, stays, run.faults) };
    const permanent = run.faults.filter(({ lost }) => lost !== undefined);
    const isLost = (labels: Readonly<Record<string, string>>) => !!losingFault(criterion, stays, permanent, labels);
    const written: Written | undefined =
      forecast && !('because' in data)
        ? { rule: stepwise.rule!, data, run, traits: forecast.subject.traits, schedule }
        : undefined;
    const isNew = written !== undefined && heldAsProcessWasNew(written);
    const outlooks: Tried[] = [];
    for (const listed of listSituations(criterion, schedule)) {
      const situation = forecast?.widened(listed) ?? listed;
      const outlook = failure ?? (await forecast!.outlook(situation, permanent[0] && isLost));
      const isUntold = isNew && outlook.kind === 'silent';
      outlooks.push({ situation, outlook: isUntold ? { kind: 'unable', because: NEW_PROCESS } : outlook });
    }
    return {
      ...answerFor(rule, forecast, outlooks, schedule.scrapeMs),
      certain: written && judgeCertainFirings(criterion, written),
      late: written && criterion.during === undefined ? lateCondition(criterion, written) : undefined,
    };
  }
}

function toResult(asWritten: CriterionResult, decision: Decision, queried: readonly QueriedRule[]): CriterionResult {
  const { rule, reason, ...fields } = decision;
  const differing = distinguishingLabels(
    rule,
    queried.map((each) => each.rule),
  );
  return {
    ...asWritten,
    couldFire: undefined,
    excuse: undefined,
    subjects: undefined,
    firing: [],
    faultsActive: [],
    ...fields,
    reason: `${differing && `${differing}: `}${reason}`,
    expr: rule.expr,
    for: rule.forMs,
    annotations: rule.annotations,
    labels: rule.labels,
  };
}
