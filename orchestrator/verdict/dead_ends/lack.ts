/** The part of `whyNoSeries` that looks at the run and not at the selector: which target, program, label or metric it lacks. */

import type { LabelMatcher, Selector } from '../../inputs/rules/expression.ts';
import { lackingProgram, lackingTarget, namesTarget, targetMatchers } from '../../inputs/rules/lacks.ts';
import { meets, meetsAll } from '../../inputs/rules/matching.ts';
import type { RuleSet } from '../../inputs/rules/rule_set.ts';
import type { RunRecord } from '../../model/record.ts';
import type { UnscrapedTarget } from '../../model/scrape_targets.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { endOf, moreSamplesAdvice } from '../pushes.ts';
import { DEPLOYMENT } from './matchers.ts';
import { isAboutErrors } from './outcomes.ts';
import type { Labels, Probe } from './probe.ts';

export interface Lack {
  /** `program`: any of its metrics may be missing. `metric`: the program is there, and does not export this one. */
  readonly of: 'load' | 'target' | 'program' | 'label' | 'metric';
  /** Short enough for `not_judged`: `the run has no target with job="node"`. */
  readonly what: string;
  readonly detail?: string | undefined;
  /** What would give the selector its series. */
  readonly remedy: string;
  /** Set if the system itself may have stopped exporting the series, which is for `absent` to report. */
  readonly mayBeFault?: boolean;
  /** Set for a counter of errors, which may also be missing because nothing has failed. */
  readonly mayComeWithError?: boolean;
}

/** Where the series of a run came from. */
export interface Sources {
  readonly record: RunRecord;
  readonly recordings: RuleSet['recordings'];
  /** The labels of the targets that answered at some time, and of those that never did. */
  readonly live: readonly Labels[];
  readonly dead: readonly Labels[];
  /** The labels of the processes that pushed. They stand for targets, but have no `up`. */
  readonly pushing: readonly Labels[];
}

const IF_PUSHED = `if a service pushes the metric, and perhaps only once a minute, ${moreSamplesAdvice()}`;

export async function readSources(api: Pick<PromApi, 'query'>, record: RunRecord, rules: RuleSet): Promise<Sources> {
  const end = endOf(record);
  const targets = await api.query(`max_over_time(up{job!="gameday"}[${Math.ceil(end - record.startedAt)}ms])`, end);
  const having = (up: number) => targets.filter(({ value }) => value === up).map(({ labels }) => labels);
  const pushing = record.pushed?.sources.map(({ job, instance }) => ({ job, instance })) ?? [];
  return { record, recordings: rules.recordings, live: having(1), dead: having(0), pushing };
}

export function sourcesOf({ name }: Selector, { live, pushing }: Sources): readonly Labels[] {
  return name === 'up' ? live : [...live, ...pushing];
}

function mayPush({ pushing, live, dead }: Sources): boolean {
  return pushing.length > 0 || live.length + dead.length === 0;
}

export async function lackOfTarget(probe: Probe, selector: Selector, sources: Sources): Promise<Lack | undefined> {
  const what = lackingTarget(selector, sourcesOf(selector, sources));
  // With `honor_labels`, and by recording rules, series have jobs that no target has.
  if (what === undefined || sources.recordings.get(selector.name!)?.some(({ labels }) => 'job' in labels))
    return undefined;
  const matchers = targetMatchers(selector).map(({ text }) => text);
  const ofAnyMetric = `{__name__=~".+", __name__!~"up|scrape_.+", ${matchers}}`;
  if (matchers.length > 0 && selector.name !== 'up' && (await probe.hasSeries(ofAnyMetric))) return undefined;
  return { of: 'target', what, ...whyNoTarget(selector, sources) };
}

function whyNoTarget(selector: Selector, sources: Sources): Pick<Lack, 'detail' | 'remedy'> {
  const { record } = sources;
  const matchers = targetMatchers(selector);
  if (sources.pushing.some(meetsAll(matchers)))
    return { detail: 'a service that pushes has no `up`', remedy: 'use `absent` on one of its metrics in the rule' };
  const isOfJob = meetsAll(matchers.filter(({ label }) => label === 'job'));
  const all = sourcesOf(selector, sources);
  const hasJob = all.some(isOfJob);
  const known = hasJob ? undefined : record.unscraped?.find(({ job }) => isOfJob({ job }));
  if (known !== undefined) return toAdd(known);
  const dead = sources.dead.find(meetsAll(matchers));
  if (dead !== undefined) return { detail: `${dead.instance} never answered`, remedy: 'make that target reachable' };
  const jobs = [...new Set(all.map(({ job }) => JSON.stringify(job)))];
  const detail = hasJob || jobs.length === 0 ? undefined : `its jobs are ${jobs.join(', ')}`;
  if (mayPush(sources) && selector.name !== 'up')
    return {
      detail: all.length === 0 ? 'and nothing was pushed' : detail,
      remedy: `scrape such a target, or correct the rule; ${IF_PUSHED}`,
    };
  if (record.teamIntervals !== undefined)
    return { detail, remedy: `scrape such a target in ${record.deadMonitors ? 'a monitor' : 'prometheus.yml'}` };
  const ofCompose = 'name your prometheus.yml in `compose.prometheus` or the job in `compose.jobs`';
  const otherwise = hasJob ? 'remove the label from the rule' : "name the job in the manifest's `metrics.job`";
  return { detail, remedy: record.backend === 'compose' ? ofCompose : otherwise };
}

function toAdd({ address, reason }: UnscrapedTarget): Pick<Lack, 'detail' | 'remedy'> {
  return { detail: `${address}: ${reason}`, remedy: 'add that target to the run' };
}

export function lackOfLabel(metric: string, { label, text }: LabelMatcher, detail: string): Lack {
  const remedy = 'correct the rule, or make the run produce such a series';
  return {
    of: 'label',
    what: `the run has no ${metric} with ${text}`,
    detail,
    remedy,
    mayBeFault: !DEPLOYMENT.test(label),
  };
}

/** Explains a metric that the chosen targets do not export at all. */
export async function lackOfMetric(probe: Probe, selector: Selector, sources?: Sources): Promise<Lack | undefined> {
  const name = selector.name!;
  // Without the rules, only a name with a prefix and no colon is known to be that of a program.
  if (sources ? sources.recordings.has(name) : !/^[^_:]+_[^:]*$/.test(name)) return undefined;
  const [start] = name.split('_');
  // A target that the selector names is there, or `lackOfTarget` would have said so.
  const isFromAnyTarget = sources === undefined || !namesTarget(selector);
  const isOfOtherProgram = isFromAnyTarget && !(await probe.names()).some((each) => each.startsWith(`${start}_`));
  const program = isOfOtherProgram ? lackingProgram(selector) : undefined;
  if (program !== undefined)
    return { of: 'program', what: program, remedy: 'judge the alert where that runs, with `--prometheus`' };
  for (const { label, text } of selector.matchers.filter((matcher) => !meets({}, matcher)))
    if (sources !== undefined && DEPLOYMENT.test(label) && !(await probe.hasSeries(`{${text}}`)))
      return {
        of: 'label',
        what: `the run has no series with ${text}`,
        remedy: `give the targets the label \`${label}\``,
      };
  // An exporter's metrics start with the name of its job or its service, as `redis_` does.
  const isItsTarget = ({ job, address }: UnscrapedTarget) =>
    `${job} ${address}`.split(/[^a-z]/i).includes(start === 'pg' ? 'postgres' : start!);
  const unscraped = isOfOtherProgram ? sources?.record.unscraped?.find(isItsTarget) : undefined;
  if (unscraped !== undefined)
    return { of: 'program', what: `the run has no series of the job ${unscraped.job}`, ...toAdd(unscraped) };
  const [dead] = sources?.dead ?? [];
  return {
    of: isOfOtherProgram || (isFromAnyTarget && dead !== undefined) ? 'program' : 'metric',
    what: `no target of the run exports ${name}`,
    detail: dead && `${dead.instance} never answered`,
    remedy: `scrape the service that has it, or make the load produce it${sources && mayPush(sources) ? `; ${IF_PUSHED}` : ''}`,
    mayBeFault: true,
    mayComeWithError: isAboutErrors(selector),
  };
}
