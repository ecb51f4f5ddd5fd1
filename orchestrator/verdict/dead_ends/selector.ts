/** Says why a selector matches no stored series. */

import {
  forRangeQuery,
  type LabelMatcher,
  labelMatchers,
  parseExpression,
  parseSelector,
} from '../../inputs/rules/expression.ts';
import { meets } from '../../inputs/rules/matching.ts';
import { isAboutErrors } from '../error_series.ts';
import { matcherOf, type Unmet, whyUnmet } from './matchers.ts';
import { differInUnit, nearestName, twinsOf, twinsWithoutWord, withMoreWords } from './names.ts';
import { type Labels, labelNames, type Probe, valuesOf, valuesText } from './probe.ts';

export interface NoSeries extends Unmet {
  /** A whole clause, such as "there is no metric `a`; the nearest name is `b`". */
  readonly text: string;
  /** The matcher that no series meets. Absent if the metric does not exist. */
  readonly matcher?: LabelMatcher;
  /** The selector that was probably meant. */
  readonly mended?: string | undefined;
}

/** Matches the metrics that do not come from the system. */
export const OF_THE_RUN = /^(k6|gameday)[_:]|^ALERTS/;

/**
 * Returns undefined if the selector has series. Throws EXPRESSION_INVALID for anything but an instant selector, and
 * like `PromApi`.
 */
export async function whyNoSeries(probe: Probe, selector: string): Promise<NoSeries | undefined> {
  const { name, matchers } = parseSelector(selector);
  if ((await probe.series(selector)).length > 0) return undefined;
  if (name === null) return { kind: 'lack', text: `no series matches \`${selector}\`` };
  const ofMetric = await probe.series(byName(name));
  if (ofMetric.length === 0) return whyNoMetric(probe, name, selector);
  // Two programs may export one name with different labels.
  const ofTargets = ofMetric.filter((labels) => isOfTarget(labels, matchers));
  const replaced = ofTargets.length === 0 ? await whyJobReplaced(probe, name, selector, ofMetric) : undefined;
  if (replaced !== undefined) return replaced;
  const series = ofTargets.length > 0 ? ofTargets : ofMetric;
  const unmet = matchers
    .filter((matcher) => !series.some((labels) => meets(labels, matcher)))
    .map((matcher): NoSeries => {
      const { kind, text, meant } = whyUnmet(name, matcher, series);
      const mended = meant && selector.replace(matcher.text, () => meant.text);
      return { kind, text: `no \`${name}\` has \`${matcher.text}\`: ${text}`, matcher, meant, mended };
    });
  const first = (kind: NoSeries['kind']) => unmet.find((each) => each.kind === kind);
  // The series of another job say nothing about the labels of this one.
  const ofOtherTarget = unmet.find(({ matcher }) => ofTargets.length === 0 && choosesTarget(matcher!));
  return ofOtherTarget ?? first('mistake') ?? first('lack') ?? unmet[0] ?? whyNotTogether(name, selector, matchers);
}

function byName(name: string): string {
  return `{__name__=${JSON.stringify(name)}}`;
}

function choosesTarget({ label }: LabelMatcher): boolean {
  return label === 'job' || label === 'instance';
}

function isOfTarget(labels: Labels, matchers: readonly LabelMatcher[]): boolean {
  return matchers.filter(choosesTarget).every((matcher) => meets(labels, matcher));
}

/** With `honor_labels`, as for a Pushgateway, series keep a job of their own in place of their target's. */
async function whyJobReplaced(
  probe: Probe,
  name: string,
  selector: string,
  series: readonly Labels[],
): Promise<NoSeries | undefined> {
  const matcher = labelMatchers(selector).find(({ label }) => label === 'job');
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
  return { kind: 'mistake', text, matcher, mended: withoutMatcher(selector, matcher) };
}

export function withoutMatcher(selector: string, { text }: LabelMatcher): string {
  const [before, after = ''] = selector.split(text);
  return (before + after.replace(/^\s*,\s*/, '')).replace(/\{\s*\}$/, '');
}

function whyNotTogether(name: string, selector: string, matchers: readonly LabelMatcher[]): NoSeries {
  const equal = matchers.filter(({ operator }) => operator === '=');
  const twice = equal.find((one) => equal.some(({ label, value }) => label === one.label && value !== one.value));
  if (twice !== undefined)
    return { kind: 'mistake', text: `\`${selector}\` requires two values of \`${twice.label}\` at once` };
  return {
    kind: 'no errors',
    text: `each matcher of \`${selector}\` matches some \`${name}\` series, but no series matches all of them`,
  };
}

async function whyNoMetric(probe: Probe, name: string, selector: string): Promise<NoSeries> {
  const names = (await probe.names()).filter(
    (each) => each !== name && OF_THE_RUN.test(each) === OF_THE_RUN.test(name),
  );
  const matchers = labelMatchers(selector);
  const isExported = async (other: string) =>
    (await probe.series(byName(other))).some((labels) => isOfTarget(labels, matchers));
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
  for (const twin of twinsOf(name, names)) {
    if (!(await isExported(twin))) continue;
    const mended = renamed(selector, twin);
    const unit = differInUnit(name, twin) ? ', which has a different unit' : '';
    return { kind: 'mistake', text: `${absent}; the nearest name is \`${twin}\`${unit}`, mended };
  }
  for (const { word, twin } of twinsWithoutWord(name, names)) {
    const series = (await probe.series(byName(twin))).filter((labels) => isOfTarget(labels, matchers));
    const label = labelNames(series).find((each) => each !== 'job' && valuesOf(each, series).includes(word));
    if (label === undefined) continue;
    const moved = matcherOf(label, '=', word).text;
    const mended = renamed(`x{${[moved, ...matchers.map(({ text }) => text)].join(', ')}}`, twin);
    return { kind: 'mistake', text: `${absent}, but \`${twin}\` has \`${moved}\``, mended };
  }
  // More words alone may mean another thing, but hardly if the series also have the values that the selector asks for.
  const longer = withMoreWords(name, names);
  const asksForValue = matchers.some((matcher) => matcher.operator === '=' && !choosesTarget(matcher));
  if (longer !== undefined && asksForValue && (await probe.series(renamed(selector, longer))).length > 0)
    return { kind: 'mistake', text: `${absent}; the nearest name is \`${longer}\``, mended: renamed(selector, longer) };
  const near = nearestName(name, names);
  return {
    kind: isAboutErrors({ name, text: selector }) ? 'no errors' : 'lack',
    text: near === undefined ? absent : `${absent}; the nearest name is \`${near}\``,
  };
}

export function renamed(selector: string, name: string): string {
  if (/^[a-z_:][\w:]*$/i.test(name))
    return forRangeQuery(parseExpression(selector), { rename: () => name, subqueryStepMs: 0 });
  return `{${[JSON.stringify(name), ...labelMatchers(selector).map(({ text }) => text)].join(', ')}}`;
}
