/** Judges the queries of a runbook by the series that the drill stored. */

import { hasCode } from '../../model/error.ts';
import { formatValue } from '../../model/format.ts';
import { expanded, type Variables } from '../../model/runbook_variables.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import type { MatrixSeries, PromApi, VectorElement } from '../../programs/prometheus/api.ts';
import { meets } from './expectations.ts';
import type { StepResult } from './result.ts';
import type { Query } from './steps.ts';

type Values = Pick<VectorElement, 'labels' | 'value'>[];

const STEP_MS = 1000;
const VALUES_MAX = 3;

/** A query passes if it showed what the runbook says at some second of the alert's firing. */
export async function checkQuery(
  api: Pick<PromApi, 'queryRange'>,
  { text, shows }: Query,
  { firing, stretch, window }: Pick<CriterionResult, 'firing' | 'stretch' | 'window'>,
  variables: Variables,
): Promise<StepResult> {
  const expand = (part: string) => expanded(part, variables);
  // A drill in stretched time is over before rules with long intervals have recorded it.
  const spans = stretch === undefined ? firing : [{ from: firing[0]!.from, to: window.to }];
  const results: Values[] = [];
  try {
    for (const { from, to } of spans) {
      const grid = { fromMs: Math.round(from), toMs: Math.round(to), stepMs: STEP_MS };
      results.push(...bySecond(await api.queryRange(expand(text), grid)));
    }
  } catch (error) {
    if (!hasCode(error, 'QUERY_FAILED')) throw error;
    return {
      text,
      result: 'fail',
      reason: `was rejected by Prometheus: ${error.message.replace(`${expand(text)}: `, '')}`,
    };
  }
  if (results.some((result) => meets(result, shows, expand))) return { text, result: 'pass' };
  const expected = shows.length === 0 ? 'a result' : expand(shows.map((each) => each.text).join(' and '));
  return { text, result: 'fail', reason: `should show ${expected}, but showed ${valuesText(results[0] ?? [])}` };
}

function bySecond(series: readonly MatrixSeries[]): Values[] {
  const results = new Map<number, Values>();
  for (const { labels, points } of series)
    for (const [timeMs, value] of points) results.set(timeMs, [...(results.get(timeMs) ?? []), { labels, value }]);
  return [...results].sort(([a], [b]) => a - b).map(([, values]) => values);
}

/** Formats the largest values and the smallest, each with the labels that distinguish it from the others. */
export function valuesText(elements: Readonly<Values>): string {
  const found = elements.filter(({ value }) => !Number.isNaN(value)).sort((a, b) => b.value - a.value);
  const shown = found.map(({ value }) => formatValue(value, 'none'));
  if (found.length === 0) return 'no result';
  if (found.length > 1 && new Set(shown).size === 1) return `${shown[0]} (all ${found.length})`;
  const isDistinctive = ([name, value]: [string, string]) =>
    !['__name__', 'instance', 'job', 'run_id', 'segment'].includes(name) &&
    (found.length === 1 || found.some(({ labels }) => labels[name] !== value));
  const texts = found.map(({ labels }, place) => {
    const which = Object.entries(labels)
      .filter(isDistinctive)
      .map((label) => label.join(' '))
      .join(', ');
    return which === '' ? shown[place] : `${shown[place]} (${which})`;
  });
  return (texts.length > VALUES_MAX ? [...texts.slice(0, VALUES_MAX - 1), '…', texts.at(-1)] : texts).join('; ');
}
