/**
 * The colours of a chart's series. Red and amber mean that something is wrong, so only series of failures and doubts
 * get them.
 */
import type { ChartSeries } from './page/data.ts';

/** The colours of the style sheet for each meaning. Series of one meaning take them in turn. */
const COLORS = {
  bad: ['bad', 'bad-2', 'bad-3', 'bad-4'],
  unsure: ['unsure-line', 'unsure'],
  plain: ['series-1', 'series-2', 'series-3', 'series-4', 'series-5', 'series-6', 'series-7', 'series-8'],
  objective: ['muted'],
} as const;

/** These match words of a series' name. A number is an HTTP status only if it is the whole name, or follows `status`. */
const BAD =
  /\b(?:firing|failed|failures?|errors?|lost|stale|dropped|refused|timeouts?|broken|unavailable|not linearizable|divergences)\b|(?:^|status\W+)5\d\d\b/i;
const UNSURE = /\b(?:pending|unknown|retried|rejected)\b|(?:^|status\W+)4\d\d\b/i;

/** Whether the series is a limit, not a measurement. It is drawn dashed. */
export function isLimit(name: string): boolean {
  return /^(?:objective|limit|threshold)\b/.test(name);
}

function classify(name: string): keyof typeof COLORS {
  if (/^(?:objective|threshold)/.test(name)) return 'objective';
  // In a comparison, the names begin with their run.
  const own = name.replace(/^[AB]: /, '');
  if (isLimit(own) || BAD.test(own)) return 'bad';
  return UNSURE.test(own) ? 'unsure' : 'plain';
}

export function seriesColors(series: readonly Pick<ChartSeries, 'name' | 'color'>[]): string[] {
  const taken = { bad: 0, unsure: 0, plain: 0, objective: 0 };
  return series.map(({ name, color: own }) => {
    if (own !== undefined) return own;
    const meaning = classify(name);
    const colors = COLORS[meaning];
    return colors[taken[meaning]++ % colors.length] ?? 'muted';
  });
}
