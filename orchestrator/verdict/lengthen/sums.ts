/**
 * Most rules only add up the rates of many series, as in `sum by (le) (rate(…))`. The rate of a sum is the sum of the rates,
 * so one series for each sum shows whether such a rule is quiet. Pure.
 */

import type { SyntaxNode } from '@lezer/common';
import { calledFunction, operands, textOf } from '../../inputs/rules/expression.ts';
import { meets } from '../../inputs/rules/matching.ts';
import { evaluateConstant, type Part, partsOf } from '../../inputs/rules/stretch/parts.ts';
import { aggregationOf, listedLabels, selectorsIn } from '../dead_ends/site.ts';
import type { Subject } from './layout.ts';
import type { Track } from './tracks.ts';

/** Gives what one sum can tell of a series' labels. */
type View = (labels: Track['labels']) => unknown;

/** Tracks in which one stands for several that the rule only adds up. It has the labels of the first of them. */
export interface Summed {
  /** Only counters that never rose are added up, which changes no result. */
  readonly exact: readonly Track[];
  /**
   * All are added up. `rate` extrapolates no counter below 0, so it may read their sum a little too high. These are the exact
   * tracks if that could silence the rule.
   */
  readonly rough: readonly Track[];
}

/** @param intervalOf gives the time between two samples of a track */
export function summedTracks({ tracks, rule, rules }: Subject, intervalOf: (track: Track) => number): Summed {
  const parts = partsOf(rule, rules);
  const selectors = parts.filter(({ node }) => node.name === 'VectorSelector');
  const uses = Map.groupBy(selectors, (part) => selectorsIn(part)[0]!.name);
  const sums = new Map([...uses].map(([name, same]) => [name, same.map(sumAround)]));
  const alike = Map.groupBy(tracks, (track) => {
    const around = sums.get(track.labels.__name__!);
    if (around === undefined || around.includes(undefined) || !isAddable(track)) return track;
    const seen = around.map((view) => view!(track.labels));
    return JSON.stringify([track.labels.__name__, seen, intervalOf(track), track.isPresent.join('')]);
  });
  const groups = [...alike.values()];
  const apart = groups.flatMap((same) => [
    ...Map.groupBy(same, (track) => track.totals.at(-1) === 0 || track).values(),
  ]);
  const exact = apart.map((same) => same.reduce(add));
  return { exact, rough: parts.every(keepsOrder) ? groups.map((same) => same.reduce(add)) : exact };
}

/** Whether higher operands can neither lower the part's value nor take it away. A divisor or a bucket can. */
function keepsOrder({ node, text }: Part): boolean {
  if (node.name === 'BinaryExpr') {
    const limit = evaluateConstant({ node: operands(node)[1]!, text });
    const operator = textOf(node.firstChild!.nextSibling!, text);
    return (
      /^(\+|and)$/.test(operator) || (/^>=?$/.test(operator) && limit >= 0) || (/^[*/]$/.test(operator) && limit > 0)
    );
  }
  const name = calledFunction(node, text) || aggregationOf(node, text) || node.name;
  return /^(rate|increase|sum|max|(Vector|Matrix)Selector|(Paren|Offset)Expr|NumberDurationLiteral)$/.test(name);
}

/** A sum would hide the reset of one counter, or take it for a reset of all. */
function isAddable({ kind, part, pushedAtHomeMs, lastSetAt, values }: Track): boolean {
  const isPlain = kind === 'counter' && part === undefined && pushedAtHomeMs === undefined;
  return isPlain && lastSetAt.at(-1)! < 0 && values.every((value) => Number.isFinite(value) && value >= 0);
}

function add(one: Track, other: Track): Track {
  const sum = (field: 'values' | 'totals') => one[field].map((value, tick) => value + other[field][tick]!);
  return { ...one, values: sum('values'), totals: sum('totals') };
}

/** Undefined unless the selector stands in a `rate` or an `increase`, and that in a `sum`. */
function sumAround(selector: Part): View | undefined {
  const { node, text } = selector;
  const call = node.parent?.name === 'MatrixSelector' ? outerOf(node.parent) : undefined;
  const sum = call && /^(rate|increase)$/.test(calledFunction(call, text)) ? outerOf(call) : undefined;
  if (sum === undefined || aggregationOf(sum, text) !== 'sum') return undefined;
  const modifier = sum.getChild('AggregateModifier');
  const listed = listedLabels(modifier?.getChild('GroupingLabels'), text);
  const isWithout = modifier?.getChild('Without') != null;
  const { matchers } = selectorsIn(selector)[0]!;
  return (labels) => [
    Object.entries(labels).filter(([label]) => listed.includes(label) !== isWithout),
    // A selector of errors may be replaced by one that asks only whether the label is there.
    matchers.map((matcher) => [meets(labels, matcher), matcher.label in labels]),
  ];
}

/** The expression of which the node is an operand. */
function outerOf({ parent }: SyntaxNode): SyntaxNode | undefined {
  return parent && /^(ParenExpr|OffsetExpr|FunctionCallBody)$/.test(parent.name)
    ? outerOf(parent)
    : (parent ?? undefined);
}
