/** What changed during the run, under the verdict. Each difference has a small chart that needs no script. */

import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import { type Difference, type DifferenceChart, tellingDifferences } from '../../model/differences.ts';
import { formatOffset, formatValue } from '../../model/format.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Span } from '../../model/verdict.ts';
import { DIFFERENCES_TITLE, foldedDifferences } from '../differences.ts';
import { loadStart, type ReportInput, runEnd, spanText } from '../input.ts';
import { barPlace, percentAt } from '../timeline/scale.ts';
import { renderSection } from './section.ts';
import { renderSentence } from './sentence.ts';

const UNITS: Readonly<Record<DifferenceChart['unit'], string>> = {
  bytes: 'bytes',
  'bytes/s': 'Bps',
  count: 'short',
  'count/s': 'ops',
  seconds: 's',
  cores: 'cores',
  ratio: 'percentunit',
};

/** The axis of these kinds begins at the lowest value, since slow growth is a flat line on an axis from zero. */
const RISING: readonly Difference['kind'][] = ['growth', 'stored', 'too short'];

/** Renders nothing for a run without telling differences. */
export function renderDifferences({ record }: ReportInput): Markup | false {
  const telling = tellingDifferences(record.verdict?.differences);
  if (telling.length === 0) return false;
  const { length } = foldedDifferences(record);
  const more = length > 0 && html` <a class="note" href="#lesser-changes">and ${counted(length, 'minor change')}</a>`;
  return html`<section id="changes"><div class="changes"><h2>${DIFFERENCES_TITLE}</h2>${more}${renderList(telling, record)}</div></section>`;
}

/** Renders the other differences, folded away. */
export function renderLesserDifferences({ record }: ReportInput): Markup | false {
  const folded = foldedDifferences(record);
  const gist = [...new Set(folded.map(({ subject }) => subject))].join(' · ');
  const section = { id: 'lesser-changes', title: 'Minor changes', gist };
  return folded.length > 0 && renderSection(section, renderList(folded, record));
}

function renderList(differences: readonly Difference[], record: RunRecord): Markup {
  return html`<ul>${differences.map((difference) => renderDifference(difference, record))}</ul>`;
}

function renderDifference(difference: Difference, record: RunRecord): Markup {
  const { text, span, chart } = difference;
  const when = spanText(span, loadStart(record));
  return html`<li class="change"><p>${renderSentence(text)}<span class="note">${chart.title}; <span class="seen">seen ${when}</span></span></p>${renderChart(difference, record)}</li>`;
}

function isNumber(value: number | null): value is number {
  return Number.isFinite(value);
}

/** Draws the signal, and shades the faults and the time in which the difference was seen. */
function renderChart({ kind, span, chart }: Difference, record: RunRecord): Markup | false {
  const { title, unit, points } = chart;
  const values = points.map(([, value]) => value).filter(isNumber);
  if (values.length < 2) return false;
  const shown = { from: points[0]![0], to: points.at(-1)![0] };
  const low = Math.min(...values, ...(RISING.includes(kind) ? [] : [0]));
  const high = Math.max(...values);
  const bar = (name: string, each: Span) => {
    const place = barPlace(each, shown);
    return place && html`<rect class="${name}" x="${place.x}" width="${place.width}" height="100"/>`;
  };
  const faults = record.faults.map(({ injectedAt, healedAt = runEnd(record) }) =>
    injectedAt === undefined ? null : bar('fault', { from: injectedAt, to: healedAt }),
  );
  const [top, bottom] = [high, low].map((value) => formatValue(value, UNITS[unit]));
  const [first, last] = [shown.from, shown.to].map((at) => formatOffset(at - loadStart(record)));
  return html`<figure role="img" aria-label="${title}, between ${bottom} and ${top}"><div class="values"><span>${top}</span><span>${bottom}</span></div><svg viewBox="0 0 100 100" preserveAspectRatio="none">${bar('seen', span)}${faults}<path d="${linePath(chart, shown, { from: low, to: high })}"/></svg><div class="times"><span>${first}</span><span>${last}</span></div></figure>`;
}

/** Returns the line in a box of 100 × 100. It breaks where the signal had no value, and a lone value is a dot. */
function linePath({ points }: DifferenceChart, times: Span, values: Span): string {
  const steps = points.map(([at, value], place) => {
    if (!isNumber(value)) return '';
    const height = values.from === values.to ? 0 : percentAt(value, values);
    const point = `${percentAt(at, times).toFixed(1)} ${(100 - height).toFixed(0)}`;
    return isNumber(points[place - 1]?.[1] ?? null) ? `L${point}` : `M${point}h0`;
  });
  return steps.join('');
}
