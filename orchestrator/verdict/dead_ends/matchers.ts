/** Says why no series of a metric meets a matcher, and which matcher was probably meant. Pure. */

import type { LabelMatcher } from '../../inputs/rules/expression.ts';
import { compileMatcher } from '../../inputs/rules/matching.ts';
import { isTypo, stem } from './names.ts';
import { isFailureWord, OUTCOME, selectsErrors } from './outcomes.ts';
import { type Labels, labelNames, valuesOf, valuesText } from './probe.ts';

/** Matches the labels that say where a system is deployed. */
export const DEPLOYMENT = /^(env|environment|stage|cluster|namespace|region|zone|datacenter|dc)$/;
/** Matches the labels that a Prometheus gives its targets, which may be others at home than in a run. */
const OF_TARGETS =
  /^(job|instance|node|host(name)?|app|application|service|component|pod|container|team|tier|role|project|tenant)$/;
/** Matches those that Kubernetes, Docker, a cloud or OpenTelemetry's resource add. */
const OF_PLATFORMS = /kubernetes|^(k8s|cloud|deployment|service|container_label)_|^(pod|cluster|host)_name$/;
/** Matches the labels that many programs set only for a failure. */
const OF_FAILURES = /error|exception|reason|cause/i;
/** Matches the metrics of calls, which may have a word in place of a status when no answer came. */
const OF_CALLS = /client|upstream|outgoing|outbound|external/;
/** Matches a value that was meant as a pattern, and no route such as `/items/[id]`. */
const PATTERN = /\.[*+]|\w\|\w|\[(\d+|(\w-\w)+)\]|\\d|^\^|^\d\.\.$/;
const BOUNDS_SHOWN = 15;

export interface Unmet {
  /**
   * `mistake`: the stored series show that the selector is wrong. `lack`: the run has no such series, and other systems
   * may. `no errors`: the series may come with the first failure.
   */
  readonly kind: 'mistake' | 'lack' | 'no errors';
  /** A clause such as "its `code` is "200", "500"". */
  readonly text: string;
  readonly meant?: LabelMatcher | undefined;
}

/** Whether series may have the label at home although they lack it in a run. */
export function isOfPlace(label: string): boolean {
  return OF_TARGETS.test(label) || OF_PLATFORMS.test(label) || DEPLOYMENT.test(label);
}

export function matcherOf(label: string, operator: string, value: string): LabelMatcher {
  const name = /^[a-z_]\w*$/i.test(label) ? label : JSON.stringify(label);
  return { label, operator, value, text: `${name}${operator}${JSON.stringify(value)}` };
}

/** @param series those of the metric, of which none meets the matcher */
export function whyUnmet(metric: string, matcher: LabelMatcher, series: readonly Labels[]): Unmet {
  const { label, value } = matcher;
  const values = valuesOf(label, series).filter((each) => each !== '');
  if (values.length === 0) {
    const text = `the metric has no label \`${label}\``;
    const meant = withOtherLabel(matcher, series);
    if (meant !== undefined) return { kind: 'mistake', text, meant };
    if (isOfPlace(label)) return { kind: 'lack', text };
    return { kind: OF_FAILURES.test(label) ? 'no errors' : 'mistake', text };
  }
  const isBound = label === 'le' || label === 'quantile';
  const text = `its \`${label}\` is ${valuesText(values, isBound ? BOUNDS_SHOWN : undefined)}`;
  if (isBound) return { kind: 'mistake', text, meant: nearestBound(matcher, values) };
  const meant = withOtherValue(metric, matcher, values) ?? (label === 'node' ? undefined : exported(matcher, series));
  if (meant !== undefined) return { kind: 'mistake', text, meant };
  const mayCome = OUTCOME.test(label) || isFailureWord(metric) || isFailureWord(value);
  return { kind: mayCome && !/^(job|instance)$/.test(label) && !DEPLOYMENT.test(label) ? 'no errors' : 'lack', text };
}

/** Whether the matcher selects one of the values, or would select a failure of a program that has them. */
function fits(matcher: LabelMatcher, values: readonly string[]): boolean {
  const matches = compileMatcher(matcher);
  if (matches === null) return false;
  return values.some(matches) || (OUTCOME.test(matcher.label) && selectsErrors(matcher, values) === 'yes');
}

/** Finds the label that has what the matcher asks for: `status_code` for `code`, `route` for `path`. */
function withOtherLabel({ label, operator, value }: LabelMatcher, series: readonly Labels[]): LabelMatcher | undefined {
  // A matcher that takes any value says nothing about the label.
  const isTelling = compileMatcher(matcherOf(label, operator, value))?.('\u0000') === false;
  const plain = (name: string) => stem(name.replaceAll(/[^a-z\d]/gi, ''));
  const isAlike = (name: string) => plain(name) === plain(label) || isTypo(name, label);
  const others = labelNames(series).map((name) => matcherOf(name, operator, value));
  const mayBeMeant = ({ label: name }: LabelMatcher) =>
    !DEPLOYMENT.test(label) && !/^(job|instance|le|node)$/.test(name);
  const hasValue = (other: LabelMatcher) =>
    OF_FAILURES.test(label)
      ? valuesOf(other.label, series).includes(value)
      : fits(other, valuesOf(other.label, series));
  return (
    others.find((other) => isAlike(other.label)) ??
    others.find((other) => isTelling && mayBeMeant(other) && hasValue(other))
  );
}

/** A scrape renames a label that its target has, too. */
function exported({ label, operator, value }: LabelMatcher, series: readonly Labels[]): LabelMatcher | undefined {
  const renamed = matcherOf(`exported_${label}`, operator, value);
  const values = valuesOf(renamed.label, series).filter((each) => each !== '');
  return fits(renamed, values) ? renamed : undefined;
}

/** Prometheus 3 stores the bound `1` as `1.0`. */
function nearestBound({ label, operator, value }: LabelMatcher, values: readonly string[]): LabelMatcher | undefined {
  const away = (bound: string) => Math.abs(Number(bound) - Number(value));
  const [bound] = values.filter((each) => Number.isFinite(away(each))).sort((a, b) => away(a) - away(b));
  return bound === undefined || operator.startsWith('!') ? undefined : matcherOf(label, '=', bound);
}

function withOtherValue(metric: string, matcher: LabelMatcher, values: readonly string[]): LabelMatcher | undefined {
  const { label, operator, value } = matcher;
  if (operator.startsWith('!') || value === '') return undefined;
  const inOtherCase = values.find((each) => each.toLowerCase() === value.toLowerCase());
  if (inOtherCase !== undefined) return matcherOf(label, '=', inOtherCase);
  if (fits(matcher, values)) return undefined;
  const asPattern = (pattern: string) => matcherOf(label, '=~', pattern);
  const isOutcome = OUTCOME.test(label);
  // `/items/*` may be the name of a route, and is not meant to match `/items`.
  const written = value.replaceAll('/*', '/.*');
  const patterns = [
    written,
    // A pattern must match the whole value, and `*` alone is no wildcard.
    written.replaceAll(/(?<![.\])])[*%]/g, '.*'),
    written.replaceAll(/\s*[,|]\s*/g, '|'),
    ...(isOutcome ? otherNotations(metric, value, values) : []),
    ...(operator === '=~' && !isOutcome && !/[[\\+]/.test(value)
      ? [`(${value})[^a-zA-Z0-9].*`, `.*[^a-zA-Z0-9](${value})`]
      : []),
  ];
  const fitting = patterns.map(asPattern).find((each) => fits(each, values));
  if (fitting?.value.includes('[^a-zA-Z0-9]')) return asPattern(`.*(${value}).*`);
  if (fitting !== undefined) return fitting;
  if (operator === '=' && PATTERN.test(value) && compileMatcher(asPattern(value)) !== null) return asPattern(value);
  const ignoringCase = operator === '=~' ? compileMatcher(asPattern(`(?i)${value}`)) : null;
  if (ignoringCase !== null && values.some(ignoringCase)) return asPattern(`(?i)${value}`);
  const same = values.find((each) => isSameWord(each, value));
  return same === undefined ? undefined : matcherOf(label, '=', same);
}

/** The patterns for the same outcomes in the other ways in which programs write them. */
function otherNotations(metric: string, value: string, values: readonly string[]): string[] {
  const classes = value.split('|').map((each) => /^\^?([45])(\d\d|\d?[x.*]{1,2}|\.\*)?\$?$/i.exec(each)?.[1]);
  const seen = (pattern: RegExp) => values.filter((each) => pattern.test(each));
  if (classes.every((each) => each !== undefined)) {
    const each = (rest: string) => [...new Set(classes)].map((digit) => digit + rest).join('|');
    // A status that has not come yet is no mistake.
    if (seen(/^\d{3}$/).length > 0) return /^[\d.|]+$/.test(value) && /\d[\d.]{2}/.test(value) ? [] : [each('..')];
    if (seen(/^\dxx$/i).length > 0) return [each('..')];
    return seen(/^(ok|success)/i).length > 0 ? values.filter(isFailureWord) : [];
  }
  const isBesideStatus = isGeneralFailure(value) && seen(/^5(\d\d|xx)$/i).length > 0 && !OF_CALLS.test(metric);
  return isBesideStatus ? ['5..'] : [];
}

function isGeneralFailure(word: string): boolean {
  return ['fail', 'err'].includes(stem(word));
}

function isSameWord(one: string, other: string): boolean {
  const plain = (text: string) => text.toLowerCase().replaceAll(/^\/|\/$|(?<=[a-z])[_ -](?=[a-z])/g, '');
  if (plain(one) === plain(other)) return true;
  // Names such as `/item` and `/items`, or `shard-a` and `shard-b`, may both be right.
  const areWords = /^[a-z]+$/i.test(one + other);
  return areWords && (isTypo(one, other) || (isGeneralFailure(one) && isGeneralFailure(other)));
}
