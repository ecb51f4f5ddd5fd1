/** Finds the operators whose two sides have series and do not meet as they should. */

import type { SyntaxNode } from '@lezer/common';
import { listText } from '../../../basics/list_text.ts';
import {
  binaryOperands,
  type Edit,
  isComparison,
  isUnfiltered,
  type LabelMatcher,
  textOf,
} from '../../inputs/rules/expression.ts';
import { meetsAll } from '../../inputs/rules/matching.ts';
import { isScalar } from '../../inputs/rules/required_series.ts';
import { hasCall, partsIn, withoutParentheses } from '../../inputs/rules/stretch/parts.ts';
import { tolerated } from '../rule_reader.ts';
import { isOfPlace } from './matchers.ts';
import { errorSelector } from './outcomes.ts';
import { type Labels, labelNames, valuesOf, valuesText } from './probe.ts';
import {
  aggregationOf,
  type Found,
  firstWorking,
  groupedBy,
  labelList,
  listedLabels,
  opened,
  operatorOf,
  replacing,
  type Site,
  selectorsIn,
} from './site.ts';

/** Matches Prometheus' errors for a join in which a side has several series with the same labels. */
export const SEVERAL_MATCHES = /found duplicate series for the match group|multiple matches for labels/;

const RATES = ['rate', 'irate', 'increase'];
const STATUSES = Array.from({ length: 500 }, (_, place) => String(100 + place));

interface Side {
  readonly node: SyntaxNode;
  readonly series: readonly Labels[];
}

export interface Join {
  readonly site: Site;
  readonly left: Side;
  readonly right: Side;
  /** The operator with its modifiers. */
  readonly at: Found['at'];
  /** The labels of either side that must be equal. */
  readonly compared: readonly string[];
}

export function isJoin({ node, text }: Site): boolean {
  return node.name === 'BinaryExpr' && !binaryOperands(node).some((side) => isScalar(side, text));
}

/** Reads the series of both sides, with their thresholds taken out. */
export async function readJoin(site: Site, instead?: ReadonlyMap<string, string>): Promise<Join> {
  const { node, text, probe } = site;
  const read = async (side: SyntaxNode): Promise<Side> => ({
    node: side,
    series: (await probe.results(opened({ node: side, text }, instead))).map(withoutNodeNumber),
  });
  const [left, right] = (await Promise.all(binaryOperands(node).map(read))) as [Side, Side];
  const matching = node.getChild('MatchingModifierClause');
  const listed = listedLabels(matching?.getChild('GroupingLabels'), text);
  const isOn = matching?.getChild('On') != null;
  const compared = labelNames([...left.series, ...right.series]).filter((label) => listed.includes(label) === isOn);
  const operator = operatorOf(node);
  const { to } = matching ?? node.getChild('BoolModifier') ?? operator;
  return { site, left, right, compared, at: { from: operator.from, to } };
}

/** A run gives each node's series its number, which they do not have at home. */
function withoutNodeNumber(labels: Labels): Labels {
  const { node, ...others } = labels;
  return /^\d+$/.test(node ?? '') ? others : labels;
}

export async function neverMatches(site: Site): Promise<Found | undefined> {
  const { node, text, probe } = site;
  if (site.isAlive || !isJoin(site) || node.getChild('Or') !== null || node.getChild('Unless') !== null)
    return undefined;
  const instead = await otherOutcomes(site);
  const read = await readJoin(site, instead);
  const ofOutcomes = withExclusiveOutcomes(read, instead);
  const join = ofOutcomes ?? read;
  const { left, right, compared } = join;
  if (left.series.length === 0 || right.series.length === 0) return lacksInfo(join);
  const keyOf = (labels: Labels) => JSON.stringify(compared.map((label) => labels[label]));
  const keys = new Set(right.series.map(keyOf));
  if (left.series.some((labels) => keys.has(keyOf(labels)))) return instead.size > 0 ? undefined : matchesSeveral(join);
  const areValuesKnown = instead.size === 0 || ofOutcomes !== undefined;
  const difference = differentNames(join) ?? (areValuesKnown ? differentValues(join) : undefined);
  if (difference === undefined || (await probe.hasValue(textOf(node, text))) || (await isFallback(site)))
    return undefined;
  return {
    at: join.at,
    cause: `the two sides of \`${textOf(operatorOf(node), text)}\` never match: ${difference}`,
    sides: sidesOf(join),
    mend: await firstWorking(site, mendsOf(join), instead),
  };
}

/** An info metric does not come with an event. If its siblings are there, the program has it turned off or renamed. */
async function lacksInfo({ site, left, right }: Join): Promise<Found | undefined> {
  const [empty, full] = left.series.length === 0 ? [left, right] : [right, left];
  if (full.series.length === 0 || site.node.getChild('Mul') === null || site.alternatives.length > 0) return undefined;
  const [selector, ...more] = selectorsIn({ node: empty.node, text: site.text });
  const [name, family] = /^(\w+_\w+_)(?:info|labels)$/.exec(selector?.name ?? '') ?? [];
  if (name === undefined || more.length > 0) return undefined;
  const names = await site.probe.names();
  if (names.includes(name) || !names.some((each) => each.startsWith(family!))) return undefined;
  return {
    at: empty.node,
    cause: `there is no metric \`${name}\`, so the join drops all series of its other side`,
    advice: 'export that metric, or join on another metric',
  };
}

/** The series of errors that have not happened would have the labels of the other outcomes, so those stand in. */
async function otherOutcomes(site: Site): Promise<Map<string, string>> {
  const instead = new Map<string, string>();
  for (const selector of selectorsIn(site).filter(({ required }) => required)) {
    const anyOutcome = errorSelector(selector)?.anyOutcome;
    if (anyOutcome && !(await site.probe.hasSeries(selector.text))) instead.set(selector.text, anyOutcome);
  }
  return instead;
}

/**
 * The sides of `x{code=~"5.."} / x{code=~"2.."}` cannot meet, whatever fails. Returns the join in which the series that
 * stand in on the left have the outcome that it asks for.
 */
function withExclusiveOutcomes(join: Join, instead: ReadonlyMap<string, string>): Join | undefined {
  const { site, left, compared } = join;
  const [ofLeft, ofRight, ...more] = selectorsIn(site);
  if (ofRight === undefined || more.length > 0 || !instead.has(ofLeft!.text) || instead.has(ofRight.text))
    return undefined;
  if (selectorsIn({ node: left.node, text: site.text }).length !== 1 || hasCall(site, 'label_replace', 'label_join'))
    return undefined;
  for (const asked of ofLeft!.matchers.filter(({ label }) => compared.includes(label))) {
    const { label, value } = asked;
    const other = ofRight.matchers.find((each) => each.label === label);
    if (other === undefined || !left.series.every((labels) => label in labels)) continue;
    const candidates = asked.operator === '=' ? [value] : other.operator === '=' ? [other.value] : STATUSES;
    const meeting = (...all: LabelMatcher[]) => candidates.some((each) => meetsAll(all)({ [label]: each }));
    if (asked.operator.startsWith('!') || meeting(asked, other) || (candidates === STATUSES && !meeting(asked)))
      continue;
    return { ...join, left: { ...left, series: left.series.map((labels) => ({ ...labels, [label]: value })) } };
  }
  return undefined;
}

/** Whether the other side of an `or` joins the same metrics in another way, as for another version of an exporter. */
async function isFallback(site: Site): Promise<boolean> {
  if (site.node.getChild('MatchingModifierClause') === null) return false;
  const names = selectorsIn(site).map(({ name }) => name);
  for (const other of site.alternatives)
    if (selectorsIn(other).some(({ name }) => names.includes(name)) && (await site.probe.hasValue(opened(other))))
      return true;
  return false;
}

function sidesOf({ left, right }: Join): Found['sides'] {
  const sideOf = ({ series }: Side) => ({ series: series.length, example: series[0]! });
  return { left: sideOf(left), right: sideOf(right) };
}

/** The compared labels that every series of one side has, and none of the other. */
function onlyIn(one: Side, other: Side, labels: readonly string[]): string[] {
  const others = labelNames(other.series);
  return labels.filter((label) => !others.includes(label) && one.series.every((each) => label in each));
}

function differentNames({ left, right, compared }: Join): string | undefined {
  const clause = (side: string, labels: readonly string[]) =>
    labels.length === 0 ? [] : `only the ${side} has ${listText(labels.map((label) => `\`${label}\``))}`;
  const clauses = [clause('left', onlyIn(left, right, compared)), clause('right', onlyIn(right, left, compared))];
  return clauses.flat().join(', and ') || undefined;
}

function sharesValue(label: string, { left, right }: Join, ofRight = label): boolean {
  const values = new Set(valuesOf(ofRight, right.series));
  return valuesOf(label, left.series).some((value) => value !== '' && values.has(value));
}

/**
 * Describes a label whose values never meet. A condition may be about other things than the left side so far, as
 * `and on (queue) paused` is, so for `and`, `*` and comparisons something must show that this is for good.
 */
function differentValues(join: Join): string | undefined {
  const { site, left, right, compared } = join;
  const isCondition = isComparison(site.node) || ['And', 'Mul'].some((name) => site.node.getChild(name) !== null);
  const plain = (value: string) => value.toLowerCase().replaceAll(/^\w+:\/\/|:\d+$|\.0$|[^a-z\d]/g, '');
  const isPinned = (label: string, { node }: Side) =>
    selectorsIn({ node, text: site.text }).some(({ matchers }) =>
      matchers.some((each) => each.label === label && each.operator.startsWith('=')),
    );
  const isForGood = (label: string) => {
    if (label === 'job' || (isPinned(label, left) && isPinned(label, right))) return true;
    if (label === 'instance') return !sharesValue('job', join);
    const others = new Set(valuesOf(label, right.series).map(plain));
    return valuesOf(label, left.series).some((value) => others.has(plain(value)));
  };
  const apart = compared.filter((label) => !sharesValue(label, join));
  const label = apart.find(isForGood) ?? (isCondition ? undefined : apart[0]);
  if (label === undefined) return undefined;
  const [ofLeft, ofRight] = [left, right].map(({ series }) => valuesText(valuesOf(label, series), 2));
  return `\`${label}\` is ${ofLeft} on the left and ${ofRight} on the right`;
}

/** Reports a join that Prometheus refuses, or will refuse as soon as the condition on its other side is true. */
async function matchesSeveral(join: Join): Promise<Found | undefined> {
  const { site } = join;
  const { node, text, probe } = site;
  const errorOf = async (ask: () => Promise<unknown>) => {
    const answer = await tolerated(ask);
    return 'because' in answer && SEVERAL_MATCHES.test(answer.because) ? answer.because : undefined;
  };
  const seen = await errorOf(() => probe.results(textOf(node, text)));
  const error = seen ?? (await errorOf(() => probe.hasValueMidway(opened(site))));
  if (error === undefined || matchesOnLabelOfHome(join)) return undefined;
  const isGrouped =
    error.includes('grouping labels must ensure') && node.getChild('MatchingModifierClause')?.getChild('GroupRight');
  const side = error.includes('on the right hand-side') || isGrouped ? 'right' : 'left';
  if (seen === undefined && !isUnfiltered(join[side].node, text)) return undefined;
  const summed = `sum by ${labelList(join.compared)} (${textOf(join.left.node, text)})`;
  const isShare = side === 'left' && node.getChild('Div') !== null && hasCall({ node: join.left.node, text }, ...RATES);
  const mends = [
    ...(isShare ? [[replacing(join.left.node, summed)]] : []),
    ...regrouped(join, join.compared),
    ...regrouped(join, sharedLabels(join)),
  ];
  const one = `topk by ${labelList(join.compared)} (1, ${textOf(join[side].node, text)})`;
  return {
    at: join.at,
    cause: `Prometheus rejects \`${textOf(operatorOf(node), text)}\`, since several series on the ${side} match the same one on the other side (${error.includes('many-to-many') ? 'many-to-many' : 'many-to-one'})`,
    sides: sidesOf(join),
    mend: await firstWorking(site, [...mends, [replacing(join[side].node, one)]]),
  };
}

/** At home `on (pod)` tells the series apart, although in a run none has that label. */
function matchesOnLabelOfHome({ site, left, right }: Join): boolean {
  const present = labelNames([...left.series, ...right.series]);
  return groupedBy(site).some((label) => isOfPlace(label) && !present.includes(label));
}

function sharedLabels(join: Join): string[] {
  return labelNames(join.left.series).filter((label) => sharesValue(label, join));
}

/** The labels that `group_left` or `group_right` copies. */
function copiedLabels({ node, text }: Site): string[] {
  return listedLabels(node.getChild('MatchingModifierClause')?.getChildren('GroupingLabels')[1], text);
}

/** The ways to match on these labels. */
function regrouped({ site, at }: Join, labels: readonly string[]): Edit[][] {
  const { node, text } = site;
  const operator = text.slice(at.from, (node.getChild('BoolModifier') ?? operatorOf(node)).to);
  const copied = copiedLabels(site);
  const grouped = ['group_left', 'group_right'].map((word) => ` ${word} ${labelList(copied)}`);
  const groups = node.getChild('And') === null ? [...(copied.length === 0 ? [''] : []), ...grouped] : [''];
  return groups.map((group) => [replacing(at, `${operator} on ${labelList(labels)}${group}`)]);
}

/** The mends to try, the one that keeps most of the meaning first. */
function mendsOf(join: Join): Edit[][] {
  const { site, left, right, compared } = join;
  const { node, text } = site;
  const [ofLeft, ofRight] = [onlyIn(left, right, compared), onlyIn(right, left, compared)];
  const around = ({ node: side }: Side, write: (inner: string) => string) => replacing(side, write(textOf(side, text)));
  const keeping = ({ node: side }: Side, labels: readonly string[]) =>
    labels.length === 0 ? [] : keepingLabels({ node: side, text }, labels);
  const kept = [...keeping(left, ofRight), ...keeping(right, ofLeft)];
  // A sum of ratios or of quantiles means nothing.
  const isRate = ({ node: side }: Side) =>
    hasCall({ node: side, text }, ...RATES) &&
    !hasCall({ node: side, text }, 'histogram_quantile') &&
    partsIn({ node: side, text }).every((part) => part.node.getChild('Div') === null);
  const summing = (side: Side, labels: readonly string[]) => {
    if (labels.length === 0 || !isRate(side)) return [];
    const inner = withoutParentheses(side.node);
    const value = isComparison(inner) ? binaryOperands(inner)[0] : side.node;
    return replacing(value, `sum without ${labelList(labels)} (${textOf(value, text)})`);
  };
  const apart = compared.filter((label) => !sharesValue(label, join));
  const isOn = node.getChild('MatchingModifierClause')?.getChild('On') != null;
  const canSum = !isOn && !apart.includes('instance');
  const summed = [
    summing(
      left,
      apart.filter((label) => !ofRight.includes(label)),
    ),
    summing(
      right,
      apart.filter((label) => !ofLeft.includes(label)),
    ),
  ].flat();
  const aliases = ofLeft.flatMap((label) =>
    labelNames(right.series)
      .filter((other) => !sharesValue(other, join) && sharesValue(label, join, other))
      .map((other) => around(right, (inner) => `label_replace(${inner}, "${label}", "$1", "${other}", "(.*)")`))
      .flatMap((alias) => regrouped(join, [...sharedLabels(join), label]).map((mend) => [alias, ...mend])),
  );
  const hosts = [left, right].map((side) =>
    around(side, (inner) => `label_replace(${inner}, "instance", "$1", "instance", "(.*):[0-9]+")`),
  );
  const hasPorts = apart.includes('instance') && ![...ofLeft, ...ofRight].includes('instance');
  const byHost = hasPorts
    ? regrouped(join, [...sharedLabels(join), 'instance']).map((mend) => [...hosts, ...mend])
    : [];
  const all = [isOn ? kept : [], canSum ? summed : [], kept, ...aliases, ...byHost];
  return [...all, ...regrouped(join, sharedLabels(join))].filter((mend) => mend.length > 0);
}

/** Returns the edits with which no aggregation of the part drops the labels. */
export function keepingLabels(part: Pick<Site, 'node' | 'text'>, labels: readonly string[]): Edit[] {
  return partsIn(part).flatMap(({ node, text }) => {
    const operator = node.getChild('AggregateOp');
    if (operator === null || /^(top|bottom|limit)/.test(aggregationOf(node, text))) return [];
    const modifier = node.getChild('AggregateModifier');
    if (modifier === null) return replacing(operator, `${textOf(operator, text)} by ${labelList(labels)} `);
    const list = modifier.getChild('GroupingLabels')!;
    const others = listedLabels(list, text).filter((label) => !labels.includes(label));
    return replacing(list, labelList(modifier.getChild('By') === null ? others : [...others, ...labels]));
  });
}
