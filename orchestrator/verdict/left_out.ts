/**
 * What Gameday left out cannot pass. This finds the system's own alerts that had no series because the run lacks a job,
 * a label or a service, that are about the requests of a service without load, or whose pushes were too few. A counter of
 * errors that does not exist yet is no such case.
 */
import { listText } from '../../basics/list_text.ts';
import { labelMatchers, type Selector, selectorsOf } from '../inputs/rules/expression.ts';
import { lackingProgram, lackingTarget, notJudgedLine, targetMatchers } from '../inputs/rules/lacks.ts';
import { meets } from '../inputs/rules/matching.ts';
import {
  type AlertingRule,
  dependencies,
  needs,
  type RecordingRule,
  type RuleSet,
  rawSelectors,
} from '../inputs/rules/rule_set.ts';
import { isOwnRule } from '../model/other_alerts.ts';
import type { RunRecord } from '../model/record.ts';
import { routeOf } from '../model/routes.ts';
import type { UnscrapedTarget } from '../model/scrape_targets.ts';
import type { CriterionResult } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { DEPLOYMENT, whyUnmet } from './dead_ends/matchers.ts';
import { OF_THE_RUN } from './dead_ends/selector.ts';
import { isAboutErrors } from './error_series.ts';
import { endOf, isFrom, moreSamplesAdvice, Pushes, pushObjection } from './pushes.ts';
import { tolerated } from './rule_reader.ts';

type Api = Pick<PromApi, 'series' | 'query' | 'queryRange' | 'metricNames'>;
type Labels = Readonly<Record<string, string>>;

/** Matches the metrics of the requests that a service answers. */
const OF_REQUESTS = /^(?!.*client).*(request|response|http|grpc)/;

const IF_PUSHED = `if a service pushes the metric, and perhaps only once a minute, ${moreSamplesAdvice()}`;

interface Lack {
  /** Short enough for `not_judged`: `the run has no target with job="node"`. */
  readonly what: string;
  readonly detail?: string | undefined;
  /** What would give the alert its series. */
  readonly remedy: string;
  /** Set if the system itself may have stopped exporting the metric, which is for `absent` to report. */
  readonly mayBeFault?: true;
  /** What the lack has done to the alert; by default it has left it without series. */
  readonly effect?: string;
  /** Set for a wrong selector. If dead_ends/ has let it pass, it is the spelling for another version. */
  readonly isMistake?: boolean;
}

interface RuleLack extends Lack {
  readonly selector: Selector;
  readonly isRequired: boolean;
  /** Whether no other selector of the rule has a series either. */
  readonly leavesNothing: boolean;
}

/**
 * Returns the reason for each result that is due to a lack.
 * @param idle the services of a Compose project that got no load
 */
export async function findLacks(
  api: Api,
  record: RunRecord,
  rules: RuleSet,
  results: readonly CriterionResult[],
  idle: readonly string[],
): Promise<ReadonlyMap<CriterionResult, string>> {
  const reasons = new Map<CriterionResult, string>();
  // A run leaves nothing out of an existing system.
  if (record.observed !== undefined) return reasons;
  const ownRules = ({ alert }: CriterionResult) => (rules.alerts.get(alert) ?? []).filter(isOwnRule);
  if (!results.some((result) => ownRules(result).length > 0)) return reasons;
  const readsMetrics = (rule: AlertingRule) =>
    systemSelectors(rule, rules).some(({ name }) => name !== 'up' && !rules.recordings.has(name!));
  const judged = results.filter(({ result }) => result !== 'inconclusive').flatMap(ownRules);
  const finder = await LackFinder.open(api, record, judged.length > 0 && !judged.some(readsMetrics), idle);
  const pushes = new Pushes(api, record);
  const unpushed = async (result: CriterionResult) => {
    // What has fired on few samples has fired.
    if (result.firing.length > 0) return undefined;
    const selectors = ownRules(result).flatMap((rule) => rawSelectors(rule, rules));
    const found = await tolerated(async () => [
      ...(await pushes.of(selectors)),
      ...(await pushes.behindCollector(selectors)),
    ]);
    if ('value' in found) return pushObjection(found.value, record);
    return found.mayHaveFired ? found.because : undefined;
  };
  for (const result of results.filter(({ deadEnd }) => deadEnd === undefined)) {
    const found = await tolerated(() => Promise.all(ownRules(result).map((rule) => finder.ofRule(rule, rules))));
    const applies = !record.scenario.inapplicable?.some(({ alert }) => alert === result.alert);
    const reason = applies && ((await unpushed(result)) ?? ('value' in found && lackReason(result, found.value)));
    if (reason) reasons.set(result, reason);
  }
  return reasons;
}

/** @param ofRules the lacks of each rule of the alert */
function lackReason(result: CriterionResult, ofRules: readonly (readonly RuleLack[])[]): string | undefined {
  const { alert, byDefault, firing } = result;
  const lacks = ofRules.flat();
  // A firing stands unless it is the work of a lack alone, as with `absent(up{job="node"})`.
  const isBlind = ofRules.every((some) => some.some(({ leavesNothing }) => leavesNothing));
  const causeOf = (labels: Labels) =>
    lacks.find(({ selector, mayBeFault }) => {
      const matchers = labelMatchers(selector.text).filter(({ operator }) => operator === '=');
      return !mayBeFault && (isBlind || (matchers.length > 0 && matchers.every((each) => meets(labels, each))));
    });
  const causes = firing.map(({ labels }) => causeOf(labels));
  const lack =
    firing.length > 0 ? causes[0] : lacks.find(({ isRequired, leavesNothing }) => isRequired || leavesNothing);
  if (lack === undefined || causes.includes(undefined)) return undefined;
  const line = notJudgedLine({ alert, reason: lack.what });
  const accept = byDefault ? `add \`${line}\` to the scenario's criteria` : `write its criterion as \`${line}\``;
  return `${lack.effect ?? 'it had no series'}, since ${lack.what}${lack.detail ? ` (${lack.detail})` : ''}: ${lack.remedy}; to pass without it, ${accept}`;
}

/** Returns the selectors of the system's series in the rule and in its recording rules. */
function systemSelectors(rule: AlertingRule, rules: RuleSet): Selector[] {
  return [rule, ...dependencies(rule, rules)]
    .flatMap(({ expression }) => selectorsOf(expression))
    .filter(({ name }) => name !== null && !OF_THE_RUN.test(name));
}

interface Scraped {
  readonly names: readonly string[];
  /** The labels of the targets that answered at some time, and of those that never did. */
  readonly live: readonly Labels[];
  readonly dead: readonly Labels[];
  /** The labels of the processes that pushed. They stand for targets, but have no `up`. */
  readonly pushing: readonly Labels[];
  /** Whether alerts on `up` are the only ones of the system that were judged. They show nothing of its metrics. */
  readonly isOnlyUpJudged: boolean;
  readonly idle: readonly string[];
}

class LackFinder {
  readonly #api: Api;
  readonly #record: RunRecord;
  readonly #scraped: Scraped;
  readonly #series = new Map<string, Promise<Labels[]>>();

  private constructor(api: Api, record: RunRecord, scraped: Scraped) {
    this.#api = api;
    this.#record = record;
    this.#scraped = scraped;
  }

  static async open(
    api: Api,
    record: RunRecord,
    isOnlyUpJudged: boolean,
    idle: readonly string[],
  ): Promise<LackFinder> {
    const end = endOf(record);
    const targets = await api.query(`max_over_time(up{job!="gameday"}[${Math.ceil(end - record.startedAt)}ms])`, end);
    const having = (up: number) => targets.filter(({ value }) => value === up).map(({ labels }) => labels);
    return new LackFinder(api, record, {
      names: await api.metricNames(),
      live: having(1),
      dead: having(0),
      pushing: record.pushed?.sources.map(({ job, instance }) => ({ job, instance })) ?? [],
      isOnlyUpJudged,
      idle,
    });
  }

  async ofRule(rule: AlertingRule, rules: RuleSet): Promise<RuleLack[]> {
    const all = systemSelectors(rule, rules);
    const empty: Selector[] = [];
    for (const selector of all) if (!(await this.#hasSeries(selector))) empty.push(selector);
    const own = selectorsOf(rule.expression).filter(({ name }) => !OF_THE_RUN.test(name ?? ''));
    const leavesNothing = own.every(({ text }) => empty.some((each) => each.text === text));
    const lacks: RuleLack[] = [];
    for (const selector of all) {
      const recordings = rules.recordings.get(selector.name!);
      const lack =
        (await this.#lackingLoad(selector)) ??
        (empty.includes(selector) ? await this.#ofSelector(selector, recordings) : undefined);
      const isRequired = !lack?.isMistake && needs(rule, rules).selectors.some(({ text }) => text === selector.text);
      if (lack !== undefined) lacks.push({ ...lack, selector, isRequired, leavesNothing });
    }
    return lacks;
  }

  /** Explains a metric of requests that only services without load could have. It shows their scrapes and health checks at most. */
  async #lackingLoad(selector: Selector): Promise<Lack | undefined> {
    const { idle } = this.#scraped;
    const live = this.#sourcesOf(selector);
    if (idle.length === 0 || !OF_REQUESTS.test(selector.name!)) return undefined;
    const series = await this.#find(`{__name__=${JSON.stringify(selector.name)}}`);
    const having = live.filter(({ job, instance }) =>
      series.some((labels) => (labels.job ?? job) === job && (labels.instance ?? instance) === instance),
    );
    const isChosen = (labels: Labels) => targetMatchers(selector).every((matcher) => meets(labels, matcher));
    const services = (having.some(isChosen) ? having : live)
      .filter(isChosen)
      .map((labels) => serviceOf(labels, this.#record));
    if (services.length === 0 || !services.every((service) => idle.includes(service))) return undefined;
    return {
      effect: 'it was not tested',
      what: `there is no sign of load on ${listText([...new Set(services)])}`,
      remedy: 'make the script send requests that reach it',
      mayBeFault: true,
    };
  }

  /** @param recordings the rules that record the selector's metric, if it is not scraped */
  async #ofSelector(selector: Selector, recordings?: readonly RecordingRule[]): Promise<Lack | undefined> {
    const matchers = targetMatchers(selector);
    // With `honor_labels`, and by recording rules, series have jobs that no target has.
    const ofAnyMetric = `{__name__=~".+", __name__!~"up|scrape_.+", ${matchers.map(({ text }) => text)}}`;
    const what = lackingTarget(selector, this.#sourcesOf(selector));
    const hasOtherSource = async () =>
      recordings?.some(({ labels }) => 'job' in labels) ||
      (matchers.length > 0 && selector.name !== 'up' && (await this.#find(ofAnyMetric)).length > 0);
    if (what !== undefined && !(await hasOtherSource())) return { what, ...this.#whyNoTarget(selector) };
    const ofMetric = await this.#find(`{__name__=${JSON.stringify(selector.name)}}`);
    const chosen = ofMetric.filter((labels) => matchers.every((matcher) => meets(labels, matcher)));
    if (chosen.length > 0) return lackingLabel(selector, chosen);
    return recordings === undefined ? this.#lackingMetric(selector) : undefined;
  }

  #sourcesOf({ name }: Selector): readonly Labels[] {
    const { live, pushing } = this.#scraped;
    return name === 'up' ? live : [...live, ...pushing];
  }

  #whyNoTarget(selector: Selector): Pick<Lack, 'detail' | 'remedy'> {
    const matchers = targetMatchers(selector);
    const fits = (labels: Labels, only = matchers) => only.every((matcher) => meets(labels, matcher));
    const ofJob = matchers.filter(({ label }) => label === 'job');
    const dead = this.#scraped.dead.find((labels) => fits(labels));
    if (this.#scraped.pushing.some((labels) => fits(labels)))
      return {
        detail: 'a service that pushes has no `up`',
        remedy: 'use `absent` on one of its metrics in the rule',
      };
    const sources = this.#sourcesOf(selector);
    const isFound = sources.some((labels) => fits(labels, ofJob));
    const known = isFound ? undefined : this.#record.unscraped?.find(({ job }) => fits({ job }, ofJob));
    if (known !== undefined)
      return { detail: `${known.address}: ${known.reason}`, remedy: 'add that target to the run' };
    if (dead !== undefined) return { detail: `${dead.instance} never answered`, remedy: 'make that target reachable' };
    const jobs = [...new Set(sources.map(({ job }) => JSON.stringify(job)))];
    const detail = isFound || jobs.length === 0 ? undefined : `its jobs are ${jobs.join(', ')}`;
    if (this.#mayPush() && selector.name !== 'up')
      return {
        detail: sources.length === 0 ? 'and nothing was pushed' : detail,
        remedy: `scrape such a target, or correct the rule; ${IF_PUSHED}`,
      };
    if (this.#record.teamIntervals !== undefined) return { detail, remedy: 'scrape such a target in prometheus.yml' };
    const ofCompose = 'name your prometheus.yml in `compose.prometheus` or the job in `compose.jobs`';
    const otherwise = isFound ? 'remove the label from the rule' : "name the job in the manifest's `metrics.job`";
    return { detail, remedy: this.#record.backend === 'compose' ? ofCompose : otherwise };
  }

  /** Explains a metric that the chosen targets do not export at all. It may be one that appears with its first event. */
  async #lackingMetric(selector: Selector): Promise<Lack | undefined> {
    const name = selector.name!;
    const { names, dead, isOnlyUpJudged } = this.#scraped;
    const [start] = name.split('_');
    const isFamilyKnown = names.some((each) => each.startsWith(`${start}_`));
    const namesTarget = targetMatchers(selector).some(({ operator }) => operator === '=');
    const program = namesTarget ? undefined : lackingProgram(selector);
    if (program !== undefined && !isFamilyKnown)
      return { what: program, remedy: 'judge the alert where that runs, with `--prometheus`' };
    for (const { label, text } of labelMatchers(selector.text).filter((matcher) => !meets({}, matcher)))
      if (DEPLOYMENT.test(label) && (await this.#find(`{${text}}`)).length === 0)
        return { what: `the run has no series with ${text}`, remedy: `give the targets the label \`${label}\`` };
    // An exporter's metrics start with the name of its job or its service, as `redis_` does.
    const isItsTarget = ({ job, address }: UnscrapedTarget) =>
      `${job} ${address}`.split(/[^a-z]/i).includes(start === 'pg' ? 'postgres' : start!);
    const unscraped = namesTarget || isFamilyKnown ? undefined : this.#record.unscraped?.find(isItsTarget);
    if (unscraped !== undefined)
      return {
        what: `the run has no series of the job ${unscraped.job}`,
        detail: `${unscraped.address}: ${unscraped.reason}`,
        remedy: 'add that target to the run',
      };
    if (isAboutErrors(selector)) return undefined;
    const isServiceLacking = !namesTarget && (!isFamilyKnown || dead.length > 0);
    if (!isServiceLacking && !isOnlyUpJudged) return undefined;
    return {
      what: `no target of the run exports ${name}`,
      detail: dead[0] && `${dead[0].instance} never answered`,
      remedy: `scrape the service that has it, or make the load produce it${this.#mayPush() ? `; ${IF_PUSHED}` : ''}`,
      mayBeFault: true,
    };
  }

  #mayPush(): boolean {
    const { pushing, live, dead } = this.#scraped;
    return pushing.length > 0 || live.length + dead.length === 0;
  }

  async #hasSeries({ name, text }: Selector): Promise<boolean> {
    return this.#scraped.names.includes(name!) && (await this.#find(text)).length > 0;
  }

  #find(selector: string): Promise<Labels[]> {
    if (!this.#series.has(selector))
      this.#series.set(selector, this.#api.series([selector], this.#record.startedAt, endOf(this.#record)));
    return this.#series.get(selector)!;
  }
}

/** Finds a matcher that no series of the metric meets. One that selects errors may yet be met, if the label is there. */
function lackingLabel(selector: Selector, series: readonly Labels[]): Lack | undefined {
  for (const matcher of labelMatchers(selector.text)) {
    if (series.some((labels) => meets(labels, matcher))) continue;
    const { kind, text } = whyUnmet(selector.name!, matcher, series);
    if (kind === 'no errors') continue;
    return {
      what: `the run has no ${selector.name} with ${matcher.text}`,
      detail: text,
      remedy: 'correct the rule, or make the run produce such a series',
      isMistake: kind === 'mistake',
      ...(!DEPLOYMENT.test(matcher.label) && { mayBeFault: true }),
    };
  }
  return undefined;
}

/** Returns the Compose service of a target. It is empty unless the target is a node, or pushes under the service's name. */
function serviceOf(labels: Labels, { nodes, routes, pushed }: RunRecord): string {
  if (pushed?.sources.some((source) => isFrom(labels, source))) return labels.job!.split('/').at(-1)!;
  const node = nodes.find(({ index, target = { node: String(index) } }) =>
    Object.entries(target).every(([name, value]) => labels[name] === value),
  );
  return routeOf(routes, node?.url ?? '')?.service ?? '';
}
