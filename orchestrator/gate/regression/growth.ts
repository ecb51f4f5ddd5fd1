/** Says in words which coarse figures have grown. */

import { FIGURES, notableDifference } from '../figures.ts';
import { figureText, isCertain, isLarge, type Measure } from './measures.ts';

/** Whether a measure has to be named even if it does not fail: it is over its limit, or has certainly grown. */
function isNotable(measure: Measure): boolean {
  const { limit, base, head } = measure;
  if (limit.kind !== 'coarse') return false;
  return isLarge(measure) || (isCertain(measure) && head - base >= notableDifference(limit));
}

/** Returns a clause for each figure, on the route or service in which it has grown most. */
export function growthTexts(measures: readonly Measure[]): string[] {
  return [...Map.groupBy(measures, ({ figure }) => figure!)].map(([figure, alike]) => {
    const { name, base, head, part } = alike.toSorted((a, b) => b.change - a.change)[0]!;
    const parts = alike.filter((each) => each.part !== undefined).length;
    const others = part !== undefined && parts > 1 ? ` (the worst of ${parts})` : '';
    return `${name} went from ${figureText(FIGURES[figure], base)} to ${figureText(FIGURES[figure], head)}${others}`;
  });
}

/** Names what has grown without failing the gate, and says why it does not fail. */
export function unconfirmedTexts(measures: readonly Measure[]): string[] {
  const notable = measures.filter(isNotable);
  const large = notable.filter(isLarge);
  const smaller = notable.filter(({ figure }) => !large.some((each) => each.figure === figure));
  return [
    ...growthTexts(large).map((text) => `${text}, which is over its limit but not certain`),
    ...growthTexts(smaller).map((text) => `${text}, which is within its limit`),
  ];
}
