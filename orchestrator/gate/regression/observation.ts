/** Says what an inconclusive gate measured. It only quotes the trials, since the bounds assume a quiet machine. */

import type { FigureResult, Trials } from '../record.ts';

/** A smaller change would not fail the gate. */
const CHANGE_MIN = 0.1;

/**
 * Describes the figure that got worst, preferring one that did so in every pair.
 * @param figures the judged figures, each with its name for people
 */
export function observation(
  trials: Trials,
  figures: readonly (FigureResult & { readonly name: string })[],
): string | undefined {
  if (figures.length === 0) return undefined;
  const worse = figures
    .filter(({ change }) => change >= CHANGE_MIN)
    .sort((a, b) => b.change - a.change)
    .map((result) => ({ ...result, ratios: costRatios(trials, result) }));
  const shown = worse.find(({ ratios }) => ratios.every((ratio) => ratio > 1)) ?? worse[0];
  const all = `${trials.head.length} ${trials.isPaired ? 'pairs' : 'trials'}`;
  if (shown === undefined) return `averaged over ${all}, no judged figure was ${100 * CHANGE_MIN}% worse`;

  const { name, change, ratios } = shown;
  const count = ratios.filter((ratio) => ratio > 1).length;
  const average = `${name} was ${sizeText(1 + change)} worse on average`;
  if (count < ratios.length) return `the head was slower in ${count} of ${all}: ${average}`;
  return `the head was slower in all ${all}: ${average}, and ${sizeText(Math.min(...ratios))} worse at best`;
}

/** Returns how many times more each trial of the head cost than its partner, or than the stored base. */
function costRatios({ isPaired, base, head }: Trials, { figure, base: stored }: FigureResult): number[] {
  return head.map((trial, pair) => {
    const ratio = trial[figure]! / (isPaired ? base[pair]![figure]! : stored);
    return figure === 'throughput' ? 1 / ratio : ratio;
  });
}

function sizeText(ratio: number): string {
  return ratio >= 2 ? `${ratio.toFixed(1)} times` : `${(100 * (ratio - 1)).toFixed(1)}%`;
}
