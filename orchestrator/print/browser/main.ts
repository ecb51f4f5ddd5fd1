/** The entry point of the page's script: creates the timeline, the visible charts, their shared zoom, and the theme button. */
import type { PageData } from '../page/data.ts';
import type { TimelineData } from '../timeline/data.ts';
import { type Chart, createChart } from './chart.ts';
import { reveal, startFolds } from './folds.ts';
import { startTheme } from './theme.ts';
import { Timeline } from './timeline/timeline.ts';

function embedded<Data>(id: string): Data | null {
  return JSON.parse(document.getElementById(id)?.textContent ?? 'null') as Data | null;
}

function start(): void {
  const charts = new Map<Element, Chart>();
  const timelineData = embedded<TimelineData>('timeline-data');
  const timeline = timelineData && new Timeline(timelineData, (from, to) => zoom(from, to));
  const button = document.getElementById('theme');
  if (button !== null) {
    startTheme(button, () => {
      for (const chart of charts.values()) chart.repaint();
      timeline?.repaint();
    });
  }
  const rows = [...document.querySelectorAll<HTMLDetailsElement>('details.row')];
  const unfold = document.getElementById('unfold');
  unfold?.addEventListener('click', () => {
    const open = unfold.getAttribute('aria-pressed') !== 'true';
    unfold.setAttribute('aria-pressed', String(open));
    for (const row of rows) row.open = open;
    if (open) [...rows, ...charts.keys()].forEach(reveal);
  });
  const data = embedded<PageData>('data');
  const first = data?.times[0] ?? Number.NEGATIVE_INFINITY;
  const last = data?.times.at(-1) ?? Number.POSITIVE_INFINITY;
  let shown = { from: first, to: last };
  const resets = document.querySelectorAll('#reset, .reset');

  const zoom = (from: number, to: number) => {
    timeline?.zoom(from, to);
    for (const reset of resets) reset.toggleAttribute('hidden', from <= first && to >= last);
    if (to <= first || from >= last) return;
    shown = { from: Math.max(first, from), to: Math.min(last, to) };
    for (const chart of charts.values()) chart.zoom(shown.from, shown.to);
  };
  for (const reset of resets)
    reset.addEventListener('click', () => zoom(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY));
  for (const zoomButton of document.querySelectorAll<HTMLElement>('button.zoom')) {
    zoomButton.addEventListener('click', () => {
      zoom(Number(zoomButton.dataset.from) / 1000, Number(zoomButton.dataset.to) / 1000);
      reveal(rows.find((row) => row.open) ?? rows.find((row) => row.querySelector('.chart')));
      document.querySelector('.key')?.scrollIntoView({ block: 'start' });
    });
  }

  // A closed row has no width, so its charts are created when it is opened.
  const resize = (host: Element, width: number) => {
    if (width === 0) return;
    charts.get(host)?.fit(Math.floor(width));
    charts.get(host)?.zoom(shown.from, shown.to);
  };
  const observer = new ResizeObserver((entries) => {
    for (const { target, contentRect } of entries) resize(target, contentRect.width);
  });
  startFolds(() => {
    for (const host of charts.keys()) if (host.checkVisibility()) resize(host, host.clientWidth);
  });
  for (const host of document.querySelectorAll<HTMLElement>('[data-chart]')) {
    const id = host.dataset.chart ?? '';
    const panel = data?.charts[id];
    if (data === null || panel === undefined) continue;
    const { times = data.times, firing = data.firing } = panel;
    const legend = document.querySelector<HTMLElement>(`[data-legend="${id}"]`);
    charts.set(host, createChart(host, legend, panel, { ...data, times, firing }, zoom));
    observer.observe(host);
  }
}

start();
