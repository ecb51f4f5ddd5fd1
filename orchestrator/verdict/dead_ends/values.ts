/** Finds the calls and operators that turn numbers into nothing, into NaN or into a constant. */

import type { SyntaxNode } from '@lezer/common';
import { listText } from '../../../basics/list_text.ts';
import { computedDuration } from '../../inputs/rules/computed_duration.ts';
import { binaryOperands, calledFunction, type Edit, operands, textOf } from '../../inputs/rules/expression.ts';
import { SAMPLES_IN_RANGE_MIN } from '../../inputs/rules/short_range.ts';
import { hasCall, type Part, partsIn, selectedMetric, withoutParentheses } from '../../inputs/rules/stretch/parts.ts';
import { formatDuration } from '../../model/duration.ts';
import { durationLiteral } from '../../model/units.ts';
import { isJoin, keepingLabels, readJoin } from './joins.ts';
import { errorSelector, isAboutErrors } from './outcomes.ts';
import { valuesOf, valuesText } from './probe.ts';
import { choosesTarget, renamed } from './selector.ts';
import {
  aggregationOf,
  editedPart,
  type Found,
  firstWorking,
  groupedBy,
  labelList,
  numbersOf,
  opened,
  operatorOf,
  replacing,
  type Site,
  selectorsIn,
} from './site.ts';

export async function quantileWithoutBuckets(site: Site): Promise<Found | undefined> {
  const { node, text, probe } = site;
  if (site.isAlive || calledFunction(node, text) !== 'histogram_quantile') return undefined;
  const argument = { node: operands(node)[1]!, text };
  const series = await probe.results(opened(argument));
  if (series.length === 0) return undefined;
  const bounds = valuesOf('le', series).filter((bound) => bound !== '');
  if (bounds.length > 1 && bounds.includes('+Inf')) return undefined;
  const at = argument.node;
  if (bounds.length > 0) {
    const cause = `\`histogram_quantile\` is NaN without \`le="+Inf"\` and another bucket, and it gets ${valuesText(bounds)}`;
    return { at, cause, advice: 'give it all buckets' };
  }
  // A native histogram needs no `le`.
  if (await probe.hasValue(opened(site))) return undefined;
  const toBuckets = partsIn(argument).flatMap((part): Edit[] => {
    const name = selectedMetric(part);
    const buckets = `${name.replace(/_(bucket|count|sum)$/, '')}_bucket`;
    return name === '' || name.includes(':') ? [] : [replacing(part.node, renamed(textOf(part.node, text), buckets))];
  });
  const kept = keepingLabels(argument, ['le']);
  const mend = await firstWorking(site, [kept, toBuckets, [...kept, ...toBuckets]]);
  const advice = mend ? undefined : 'give it the `_bucket` series of a histogram, and keep `le` in each aggregation';
  return {
    at,
    cause: '`histogram_quantile` needs the label `le`, and none of its input series has that label',
    mend,
    advice,
  };
}

export async function scalarOfSeveral({ node, text, probe }: Site): Promise<Found | undefined> {
  if (calledFunction(node, text) !== 'scalar') return undefined;
  const [argument] = operands(node) as [SyntaxNode];
  const inner = textOf(argument, text);
  if (await probe.hasValue(`count(${inner}) == 1`)) return undefined;
  const { length } = await probe.results(inner);
  if (length < 2) return undefined;
  const mend = [
    replacing(argument, `${hasCall({ node: argument, text }, 'rate', 'increase') ? 'sum' : 'max'}(${inner})`),
  ];
  return { at: node, cause: `\`scalar\` is NaN unless it gets exactly one series, and it gets ${length}`, mend };
}

/** A division and a quantile can, and so can a recording rule or a summary that has one. */
function canGiveNaN(part: Part): boolean {
  const [selector] = part.node.name === 'VectorSelector' ? selectorsIn(part) : [];
  if (selector) return selector.name?.includes(':') || selector.matchers.some(({ label }) => label === 'quantile');
  const call = calledFunction(part.node, part.text) || aggregationOf(part.node, part.text);
  return part.node.getChild('Div') !== null || call.includes('quantile');
}

/** One series that is 0/0 makes the sum of all NaN. */
export async function sumOfNaN({ node, text, probe, isAlive }: Site): Promise<Found | undefined> {
  const aggregation = aggregationOf(node, text);
  if (isAlive || (aggregation !== 'sum' && aggregation !== 'avg')) return undefined;
  const [argument] = operands(node) as [SyntaxNode];
  const [whole, inner] = [textOf(node, text), textOf(argument, text)];
  const mayBeNaN = partsIn({ node: argument, text }).some(canGiveNaN);
  if (!mayBeNaN || !(await probe.hasValue(numbersOf(inner)))) return undefined;
  if (await probe.hasValue(numbersOf(whole))) return undefined;
  return {
    at: node,
    cause: `\`${aggregation}\` is always NaN, since some of its input series are NaN (for example from 0/0), although others have values`,
    mend: [replacing(argument, `(${inner}) >= 0`)],
  };
}

/** In `rate(x{code="200"}[5m]) / rate(x[5m])` each series meets only itself. */
export async function meetsItself(site: Site): Promise<Found | undefined> {
  const { node, text, probe, threshold } = site;
  const isRatio = node.getChild('Div') !== null;
  if (threshold === undefined || !(isRatio || node.getChild('Sub') !== null) || !isJoin(site)) return undefined;
  const sides = binaryOperands(node).map((side) => ({ node: side, text }));
  if (shapeOf(sides[0]!) !== shapeOf(sides[1]!) || selectorsIn(site).length !== 2) return undefined;
  if (new Set(selectorsIn(site).map(({ name }) => name)).size > 1) return undefined;
  const [one, other] = selectorsIn(site).map((selector) => selector.matchers);
  const all = [...one!, ...other!];
  const differing = all.filter((matcher) => all.filter((each) => each.text === matcher.text).length === 1);
  if (differing.length === 0 || !keepsLabel(sides[0]!, differing[0]!.label)) return undefined;
  const { compared, at } = await readJoin(site);
  const labels = [...new Set(differing.map(({ label }) => label))];
  // A matcher on one side is enough to choose the targets of both.
  if (!labels.every((label) => compared.includes(label)) || differing.some(choosesTarget)) return undefined;
  if (!(await probe.hasValue(numbersOf(textOf(node, text))))) return undefined;
  if (await probe.hasValue(textOf(threshold.node, threshold.text))) return undefined;
  const summed = sides.map(({ node: side }) =>
    replacing(side, `sum without ${labelList(labels)} (${textOf(side, text)})`),
  );
  return {
    at,
    cause: `its two sides match on ${listText(labels.map((label) => `\`${label}\``))}, so each series matches only itself, and ${isRatio ? 'their ratio is always 1' : 'their difference is always 0'}`,
    mend: await firstWorking(site, [summed]),
  };
}

/**
 * In `failed / (failed + succeeded)` nothing comes out until both outcomes have happened. It is a finding only if the
 * condition would have held with 0 for the one that has not.
 */
export async function lacksOutcome(site: Site): Promise<Found | undefined> {
  const { node, text, probe, threshold } = site;
  const isArithmetic = ['Add', 'Sub', 'Div'].some((name) => node.getChild(name) !== null);
  if (site.isAlive || !isArithmetic || threshold?.text !== text || !isJoin(site)) return undefined;
  const [left, right] = binaryOperands(node);
  for (const [empty, other] of [[left, right] as const, ...(node.getChild('Div') ? [] : [[right, left] as const])]) {
    const [selector, ...more] = selectorsIn({ node: empty, text });
    if (selector?.required !== true || more.length > 0 || (await probe.hasSeries(selector.text))) continue;
    const anyOutcome = errorSelector(selector)?.anyOutcome;
    const isOutcome = anyOutcome !== undefined && (await probe.hasSeries(anyOutcome));
    if (!isOutcome && !isAboutErrors(selector) && !/succe(ss|ed).*_total$/.test(selector.name ?? '')) continue;
    const mend = [replacing(empty, `(${textOf(empty, text)} or 0 * (${textOf(other, text)}))`)];
    if (!(await probe.hasValue(editedPart(threshold, mend)))) continue;
    const cause = `\`${textOf(operatorOf(node), text)}\` has no result if one side has no series, although 0 is meant`;
    return { at: empty, when: `until \`${selector.text}\` has a series`, cause, mend };
  }
  return undefined;
}

/** The calls, metrics, ranges and offsets of a part. The buckets of a histogram are parts of its count. */
export function shapeOf(part: Part): string {
  const calls = partsIn(part).map(({ node, text }) => calledFunction(node, text) + aggregationOf(node, text));
  const read = selectorsIn(part).map(({ name, range, offset, reachMs }) => [
    name?.replace(/_bucket$/, '_count'),
    range,
    offset,
    reachMs,
  ]);
  return JSON.stringify([calls.filter(Boolean), read]);
}

/** Saves the queries for the usual ratio, whose sides are sums without the label. */
function keepsLabel(part: Part, label: string): boolean {
  const sums = partsIn(part).filter(({ node }) => node.name === 'AggregateExpr');
  return sums.every(
    (sum) => groupedBy(sum).includes(label) || sum.node.getChild('AggregateModifier')?.getChild('Without'),
  );
}

const OF_TWO_SAMPLES = /^(i?rate|increase|i?delta|deriv|predict_linear)$/;

/** A run scrapes more often than the team does, so such a rule may even fire in it. */
export async function rangeTooShort(site: Site): Promise<Found | undefined> {
  const { node, text, intervalAtHome } = site;
  const call = calledFunction(node, text);
  if (!OF_TWO_SAMPLES.test(call)) return undefined;
  let argument = withoutParentheses(operands(node)[0]!);
  while (argument.name === 'OffsetExpr') argument = operands(argument)[0]!;
  const [range, step] = argument.getChildren('DurationExpr');
  const rangeMs = range && computedDuration(range, text);
  if (!rangeMs) return undefined;
  const intervalMs =
    argument.name === 'MatrixSelector'
      ? await intervalAtHome?.(selectorsIn({ node: argument, text })[0]!)
      : step && computedDuration(step, text);
  if (!intervalMs || rangeMs >= 2 * intervalMs) return undefined;
  const often = rangeMs > intervalMs ? ' reliably' : '';
  return {
    at: argument,
    when: `${often}${step ? '' : ' in production'}`.trim(),
    cause: `\`${call}\` needs two samples in its range of ${formatDuration(rangeMs)}, and there is one every ${formatDuration(intervalMs)}`,
    mend: [replacing(range, durationLiteral(SAMPLES_IN_RANGE_MIN * intervalMs))],
  };
}
