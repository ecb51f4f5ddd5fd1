/** The table under a chart: each series with its last value and its extreme in the visible time, or its value under the cursor. */

import { formatClock, formatOffset, formatValue } from '../../model/format.ts';
import type { ChartData } from '../page/data.ts';
import { isLimit } from '../series_colors.ts';

export interface Legend {
  /** Shows the values at a point of the grid, or the last ones with null. */
  at(index: number | null, time: number | null): void;
  /** Limits the last value and the extreme to the points `from` up to, but without, `to`. */
  zoom(from: number, to: number): void;
  /** Takes newer values of the same series. */
  update(chart: ChartData): void;
}

/** Formats a time for an axis or for a legend. Both arguments are epoch seconds; see `PageData.origin`. */
export function timeText(time: number, origin: number): string {
  return origin === 0 ? formatClock(time * 1000) : formatOffset((time - origin) * 1000);
}

function lastValue(values: readonly (number | null)[]): number | null {
  return values.findLast((value) => value !== null) ?? null;
}

function extremeValue(values: readonly (number | null)[], { extreme = 'max' }: ChartData): number | null {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? null : Math[extreme](...known);
}

function element(name: string, text: string, className = ''): HTMLElement {
  const made = document.createElement(name);
  made.textContent = text;
  if (className !== '') made.className = className;
  return made;
}

/** `toggle` shows or hides a series by its index. */
export function createLegend(
  host: HTMLElement,
  firstChart: ChartData,
  origin: number,
  colors: readonly string[],
  toggle: (index: number, shown: boolean) => void,
  hidden: ReadonlySet<number> = new Set(),
): Legend {
  let chart = firstChart;
  let visible = [0, Number.POSITIVE_INFINITY];
  const visibleValues = (row: number) => chart.series[row]?.values.slice(...visible) ?? [];
  const text = (value: number | null) => formatValue(value, chart.unit, chart.decimals);
  const table = document.createElement('table');
  const head = document.createElement('tr');
  const now = element('th', 'last', 'number');
  head.append(element('th', 'series'), now, element('th', chart.extreme ?? 'max', 'number'));
  for (const cell of head.children) cell.setAttribute('scope', 'col');
  table.createTHead().append(head);
  const body = table.createTBody();
  const cells = chart.series.map((series, index) => {
    const button = element('button', '', 'series');
    const swatch = element('i', '');
    swatch.style.backgroundColor = `var(--${colors[index] ?? 'muted'})`;
    button.append(swatch, series.name === '' ? 'value' : series.name);
    button.setAttribute('type', 'button');
    button.setAttribute('aria-pressed', String(!hidden.has(index)));
    button.addEventListener('click', () => {
      const shown = button.getAttribute('aria-pressed') !== 'true';
      button.setAttribute('aria-pressed', String(shown));
      toggle(index, shown);
    });
    const name = element('th', '');
    name.setAttribute('scope', 'row');
    name.append(button);
    const cell = element('td', text(lastValue(series.values)), 'number');
    const row = element('tr', '', isLimit(series.name) ? 'limit' : '');
    const max = element('td', text(extremeValue(series.values, chart)), 'number');
    row.append(name, cell, max);
    body.append(row);
    return { cell, max };
  });
  host.replaceChildren(table);
  const refresh = () => {
    for (const [row, { cell, max }] of cells.entries()) {
      if (now.textContent === 'last') cell.textContent = text(lastValue(visibleValues(row)));
      max.textContent = text(extremeValue(visibleValues(row), chart));
    }
  };
  return {
    at(index, time) {
      now.textContent = time === null ? 'last' : timeText(time, origin);
      for (const [row, { cell }] of cells.entries())
        cell.textContent = text(
          index === null ? lastValue(visibleValues(row)) : (chart.series[row]?.values[index] ?? null),
        );
    },
    zoom(from, to) {
      visible = [from, to];
      refresh();
    },
    update(newer) {
      chart = newer;
      refresh();
    },
  };
}
