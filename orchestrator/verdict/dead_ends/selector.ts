/** The one answer to why a selector matches no stored series. Alerts, forecasts and dashboards all ask here. */

import { isKubeMetricOfRun } from '../../inputs/kubernetes/monitors/kube_series.ts';
import {
  forRangeQuery,
  type LabelMatcher,
  labelMatchers,
  parseExpression,
  type Selector,
} from '../../inputs/rules/expression.ts';
import { OF_THE_RUN } from '../../inputs/rules/lacks.ts';
import { meets, meetsAll } from '../../inputs/rules/matching.ts';
import { type Lack, lackOfLabel, lackOfMetric, lackOfTarget, type Sources } from './lack.ts';
import { matcherOf, type Unmet, whyUnmet } from './matchers.ts';
import { differInUnit, nearestName, twinsOf, twinsWithoutWord, whyOptional, withMoreWords } from './names.ts';
import { isAboutErrors } from './outcomes.ts';
import { type Labels, labelNames, type Probe, valuesOf, valuesText } from './probe.ts';

export interface NoSeries extends Unmet {
  /** A whole clause, such as "there is no metric `a`; the nearest name is `b`". */
  readonly text: string;
  /** The matcher that no series meets. Absent if the metric does not exist. */
  readonly matcher?: LabelMatcher;
  /** The selector that was probably meant. */
  readonly mended?: string | undefined;
  /** The metric that was perhaps meant. */
  readonly nearest?: string | undefined;
  /** What the run would need to give the selector series as it is written. */
  readonly lack?: Lack | undefined;
  /** Why it may have series at home, or later. Absent for a mistake, and for a metric that should always exist. */
  readonly harmless?: string | undefined;
}

/**
 * Returns undefined if the selector has series. Throws like `PromApi`.
 * @param sources with them, `lack` also tells of targets
 */
export async function whyNoSeries(probe: Probe, selector: Selector, sources?: Sources): Promise<NoSeries | undefined> {
  const { name, text } = selector;
  if (await probe.hasSeries(text)) return undefined;
  if (name === null) return withHarmless({ kind: 'lack', text: `no series matches \`${text}\`` });
  const ofMetric = await probe.seriesOfMetric(name);
  const ofState = (ofMetric.length === 0 || name.endsWith('_reason')) && (await whyNoState(probe, name, selector));
  if (ofState) return withHarmless(ofState);
  // Two programs may export one name with different labels.
  const ofTargets = ofMetric.filter(isOfTargets(selector));
  const noTarget = sources && (await lackOfTarget(probe, selector, sources));
  if (ofTargets.length > 0) {
    const found = whyNoLabels(name, selector, ofTargets);
    return withHarmless({ ...found, lack: noTarget ?? found.lack });
  }
  const lack = noTarget ?? (await lackOfMetric(probe, selector, sources));
  if (ofMetric.length === 0) return { ...(await whyNoMetric(probe, name, selector)), lack };
  const replaced = await whyJobReplaced(probe, name, selector, ofMetric);
  return withHarmless({ ...(replaced ?? whyNoLabels(name, selector, ofMetric)), lack });
}

/** Some series of kube-state-metrics exist only while an object is in a state. The object itself must exist. */
async function whyNoState(probe: Probe, name: string, selector: Selector): Promise<NoSeries | undefined> {
  if (!isKubeMetricOfRun(name) || !/_reason$|_last_terminated_|_deletion_|_job_(failed|complete)$/.test(name))
    return undefined;
  const [, kind, container] = /^(kube_[a-z]+)(_(?:init_)?container)?/.exec(name)!;
  const objects = await probe.seriesOfMetric(container ? `${kind}${container}_status_ready` : `${kind}_info`);
  const matchers = selector.matchers.filter(({ label }) => /^(namespace|pod|container|job_name)$/.test(label));
  if (objects.some(meetsAll(matchers)))
    return { kind: 'no errors', text: `no object was in the state that \`${selector.text}\` selects` };
  if (objects.length === 0) return undefined;
  const found = whyNoLabels(name, { ...selector, matchers }, objects);
  return found.kind === 'no errors' ? { ...found, kind: 'lack' } : found;
}

/** At home a label has other values, and the series of a failure come with the first one. */
function withHarmless(found: NoSeries): NoSeries {
  const { kind, text } = found;
  const when = kind === 'no errors' ? 'its series may appear with the first failure: ' : '';
  return kind === 'mistake' ? found : { ...found, harmless: when + text };
}

export function choosesTarget({ label }: LabelMatcher): boolean {
  return label === 'job' || label === 'instance';
}

function isOfTargets({ matchers }: Selector): (labels: Labels) => boolean {
  return meetsAll(matchers.filter(choosesTarget));
}

/** @param series those of the metric */
function whyNoLabels(name: string, selector: Selector, series: readonly Labels[]): NoSeries {
  const unmet = selector.matchers
    .filter((matcher) => !series.some((labels) => meets(labels, matcher)))
    .map((matcher): NoSeries => {
      const { kind, text, meant } = whyUnmet(name, matcher, series);
      const mended = meant && selector.text.replace(matcher.text, () => meant.text);
      const lack = kind === 'no errors' ? undefined : lackOfLabel(name, matcher, text);
      return { kind, text: `no \`${name}\` has \`${matcher.text}\`: ${text}`, matcher, meant, mended, lack };
    });
  const first = (kind: NoSeries['kind']) => unmet.find((each) => each.kind === kind);
  // The series of another job say nothing about the labels of this one.
  const ofOtherTarget = unmet.find(({ matcher }) => choosesTarget(matcher!));
  return ofOtherTarget ?? first('mistake') ?? first('lack') ?? unmet[0] ?? whyNotTogether(name, selector);
}

/** With `honor_labels`, as for a Pushgateway, series keep a job of their own in place of their target's. */
async function whyJobReplaced(
  probe: Probe,
  name: string,
  selector: Selector,
  series: readonly Labels[],
): Promise<NoSeries | undefined> {
  const matcher = selector.matchers.find(({ label }) => label === 'job');
  if (matcher === undefined || name.includes(':')) return undefined;
  const targets = await probe.series('up');
  const chosen = targets.filter((labels) => meets(labels, matcher));
  const sources = [...targets, ...(await probe.series('target_info'))];
  const isReplaced = ({ job, instance }: Labels) =>
    sources.every((source) => source.job !== job) &&
    chosen.some((target) => (instance ?? target.instance) === target.instance);
  if (!series.every(isReplaced)) return undefined;
  const jobs = valuesText(valuesOf('job', series));
  const why =
    jobs === '' ? 'the metric has no label `job`' : `that target's series keep a \`job\` of their own, ${jobs}`;
  const text = `no \`${name}\` has \`${matcher.text}\`: ${why}`;
  return { kind: 'mistake', text, matcher, mended: withoutMatcher(selector.text, matcher) };
}

export function withoutMatcher(selector: string, { text }: LabelMatcher): string {
  const [before, after = ''] = selector.split(text);
  return (before + after.replace(/^\s*,\s*/, '')).replace(/\{\s*\}$/, '');
}

function whyNotTogether(name: string, { text: selector, matchers }: Selector): NoSeries {
  const equal = matchers.filter(({ operator }) => operator === '=');
  const twice = equal.find((one) => equal.some(({ label, value }) => label === one.label && value !== one.value));
  if (twice !== undefined)
    return { kind: 'mistake', text: `\`${selector}\` requires two values of \`${twice.label}\` at once` };
  return {
    kind: 'no errors',
    text: `each matcher of \`${selector}\` matches some \`${name}\` series, but no series matches all of them`,
  };
}

async function whyNoMetric(probe: Probe, name: string, written: Selector): Promise<NoSeries> {
  const { text: selector, matchers } = written;
  const names = (await probe.names()).filter(
    (each) => each !== name && OF_THE_RUN.test(each) === OF_THE_RUN.test(name),
  );
  const exported = async (other: string) => (await probe.seriesOfMetric(other)).filter(isOfTargets(written));
  const isExported = async (other: string) => (await exported(other)).length > 0;
  const absent = `there is no metric \`${name}\``;
  const base = name.replace(/_bucket$/, '');
  if (base === name && names.includes(`${name}_bucket`) && (await isExported(`${name}_bucket`))) {
    const text = `${absent}: it is a histogram, whose series end in \`_bucket\`, \`_sum\` and \`_count\``;
    const isOfSummary = matchers.some(({ label }) => label === 'quantile');
    return { kind: 'mistake', text, mended: isOfSummary ? undefined : renamed(selector, `${name}_count`) };
  }
  if (base !== name) {
    const other = [base, `${base}_count`].find((each) => names.includes(each));
    if (other !== undefined && (await isExported(other)))
      return {
        kind: 'mistake',
        text: `${absent}: \`${base}\` is a summary or a native histogram, and has no such series`,
      };
  }
  const beside = (nearest?: string) =>
    nearest === undefined ? absent : `${absent}; the nearest name is \`${nearest}\``;
  const misspelt = (nearest: string): NoSeries => {
    const unit = differInUnit(name, nearest) ? ', which has a different unit' : '';
    return { kind: 'mistake', text: beside(nearest) + unit, nearest, mended: renamed(selector, nearest) };
  };
  for (const twin of twinsOf(name, names)) if (await isExported(twin)) return misspelt(twin);
  for (const { word, twin } of twinsWithoutWord(name, names)) {
    const series = await exported(twin);
    const label = labelNames(series).find((each) => each !== 'job' && valuesOf(each, series).includes(word));
    if (label === undefined) continue;
    const moved = matcherOf(label, '=', word).text;
    const mended = renamed(`x{${[moved, ...matchers.map(({ text }) => text)].join(', ')}}`, twin);
    return { kind: 'mistake', text: `${absent}, but \`${twin}\` has \`${moved}\``, mended };
  }
  // More words alone may mean another thing, but hardly if the series also have the values that the selector asks for.
  const longer = withMoreWords(name, names);
  const asksForValue = matchers.some((matcher) => matcher.operator === '=' && !choosesTarget(matcher));
  if (longer !== undefined && asksForValue && (await probe.hasSeries(renamed(selector, longer))))
    return misspelt(longer);
  if (isAboutErrors(written)) return withHarmless({ kind: 'no errors', text: absent });
  const nearest = nearestName(name, names);
  const text = beside(nearest);
  return { kind: 'lack', text, nearest, harmless: whyOptional(name, names, text) };
}

export function renamed(selector: string, name: string): string {
  if (/^[a-z_:][\w:]*$/i.test(name))
    return forRangeQuery(parseExpression(selector), { rename: () => name, subqueryStepMs: 0 });
  return `{${[JSON.stringify(name), ...labelMatchers(selector).map(({ text }) => text)].join(', ')}}`;
}
