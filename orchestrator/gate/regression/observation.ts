/** Says what an inconclusive gate measured. It only quotes the trials. */

import { asCost, CHANGE_MIN, FIGURES } from '../figures.ts';
import type { Trials } from '../record.ts';
import { type Measure, sizeText } from './measures.ts';

/** Describes the measure that got worst, preferring one that did so in every pair. */
export function observation(trials: Trials, measures: readonly Measure[]): string | undefined {
  if (measures.length === 0) return undefined;
  const worse = measures
    .filter(({ change }) => change >= CHANGE_MIN)
    .sort((a, b) => b.change - a.change)
    .map((measure) => ({ ...measure, ratios: costRatios(trials, measure) }));
  const shown = worse.find(({ ratios }) => ratios.every((ratio) => ratio > 1)) ?? worse[0];
  const all = `${shown?.ratios.length ?? trials.head.length} ${trials.isPaired ? 'pairs' : 'trials'}`;
  if (shown === undefined) return `averaged over ${all}, no judged metric was ${100 * CHANGE_MIN}% worse`;

  const { name, change, ratios } = shown;
  const count = ratios.filter((ratio) => ratio > 1).length;
  const average = `${name} was ${sizeText(change)} worse on average`;
  if (count < ratios.length) return `the head was slower in ${count} of ${all}: ${average}`;
  return `the head was slower in all ${all}: ${average}, and ${sizeText(Math.min(...ratios) - 1)} worse at best`;
}

/** Returns how many times more each trial of the head cost than its partner, or than the stored base. */
function costRatios({ isPaired, base, head }: Trials, { figure, costOf, base: typical }: Measure): number[] {
  const stored = figure === undefined ? typical : asCost(FIGURES[figure], typical);
  return head.map((trial, pair) => costOf(trial)! / (isPaired ? costOf(base[pair]!)! : stored)).filter(Number.isFinite);
}
