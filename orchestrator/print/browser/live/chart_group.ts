/** A group of charts that one request fills: the large ones, or a dashboard's. */
import type { LiveCharts, LivePanel } from '../../live_data.ts';
import type { PageData } from '../../page/data.ts';
import { type Chart, createChart } from '../chart.ts';
import { child, listView, setText, tileList, type View } from './lists.ts';

/** The visible time range, in epoch milliseconds. */
export interface VisibleRange {
  readonly from: number;
  readonly to: number;
}

export interface ChartGroup {
  /** Asks the server for newer data, unless the last answer is fresh. */
  refresh(shown: VisibleRange): void;
  /** Makes the next `refresh` ask at once. */
  invalidate(): void;
  repaint(): void;
}

/** The wait before the next request is at least this many times as long as the last one took. */
const BACKOFF_FACTOR = 5;
const BACKOFF_MS_MAX = 60_000;
const EVERY_MS = { large: 900, dashboard: 5000 };
const NAME_ROW_PIXELS = 19;

/** Writes the names of faults and alerts on a chart, where they begin. A name that would cover another is left out. */
function nameMarks(host: HTMLElement, data: PageData, shown: VisibleRange): void {
  const over = host.querySelector('.u-over');
  if (over === null) return;
  const layer = over.querySelector('.mark-names') ?? child(over, 'div', 'mark-names');
  layer.replaceChildren();
  const rows = [
    { marks: data.firing, tone: 'bad', side: 'top' },
    { marks: data.faults, tone: 'unsure', side: 'bottom' },
  ] as const;
  for (const { marks, tone, side } of rows) {
    // The first free pixel in each of two lines.
    const free = [0, 0];
    for (const { name, from } of marks.toSorted((one, other) => one.from - other.from)) {
      const left = Math.max(0, ((from * 1000 - shown.from) / (shown.to - shown.from)) * over.clientWidth);
      const line = free.findIndex((pixel) => pixel <= left);
      if (line < 0) continue;
      const label = Object.assign(child(layer, 'span'), { textContent: name });
      label.dataset.tone = tone;
      label.style[side] = `${5 + line * NAME_ROW_PIXELS}px`;
      // Near the right edge, a name stands before its mark.
      const isBefore = left + label.offsetWidth > over.clientWidth && left - label.offsetWidth >= free[line]!;
      label.classList.toggle('before', isBefore);
      label.style.left = `${isBefore ? left - label.offsetWidth : left}px`;
      free[line] = left + label.offsetWidth;
    }
  }
}

/**
 * @param root has the elements `.panels` and `.lead`, and for a dashboard `.tiles` and `data-dashboard`
 * @param zoomed takes epoch seconds; infinite ones reset the zoom
 */
export function createChartGroup(root: HTMLElement, zoomed: (from: number, to: number) => void): ChartGroup {
  const { dashboard } = root.dataset;
  const grid = root.querySelector('.panels')!;
  const remark = root.querySelector('.lead')!;
  const tiles = root.querySelector('.tiles');
  const showTiles = tiles && tileList(tiles);
  const charts = new Set<Chart>();
  let latest: { readonly answer: LiveCharts; readonly shown: VisibleRange };
  let askAt = 0;
  let isAsking = false;

  const createPanel = ({ id }: LivePanel): View<LivePanel> => {
    const figure = child(grid, 'figure', 'panel');
    const caption = child(figure, 'figcaption');
    const title = child(caption, 'h4');
    const description = child(caption, 'p');
    const host = child(figure, 'div', 'chart');
    const legend = child(figure, 'div', 'legend');
    const error = child(figure, 'p', 'error');
    const chart = createChart(host, legend, latest.answer.data.charts[id]!, latest.answer.data, zoomed);
    const place = () => {
      chart.zoom(latest.shown.from / 1000, latest.shown.to / 1000);
      // uPlot lays a chart out in a microtask.
      if (dashboard === undefined && latest.answer.panels[0]?.id === id)
        queueMicrotask(() => nameMarks(host, latest.answer.data, latest.shown));
    };
    const observer = new ResizeObserver(() => {
      if (host.clientWidth === 0) return;
      chart.fit(host.clientWidth);
      place();
    });
    observer.observe(host);
    charts.add(chart);
    return {
      root: figure,
      show(panel) {
        setText(title, panel.title);
        setText(description, panel.description);
        setText(error, panel.error);
        chart.update(latest.answer.data.charts[id]!, latest.answer.data);
        place();
      },
      remove() {
        observer.disconnect();
        charts.delete(chart);
        chart.destroy();
      },
    };
  };
  const showPanels = listView(grid, (panel) => panel.id, createPanel);

  const ask = async (shown: VisibleRange) => {
    const query = new URLSearchParams({
      from: String(shown.from),
      to: String(shown.to),
      ...(dashboard && { dashboard }),
    });
    const response = await fetch(`/charts?${query}`);
    if (!response.ok) throw new Error(await response.text());
    const answer = (await response.json()) as LiveCharts;
    latest = { answer, shown };
    showPanels(answer.panels);
    showTiles?.(answer.tiles);
    setText(remark, answer.remark);
  };

  return {
    refresh(shown) {
      const startedAt = performance.now();
      if (isAsking || startedAt < askAt) return;
      isAsking = true;
      askAt = Number.POSITIVE_INFINITY;
      void ask(shown)
        .catch((error: Error) => setText(remark, `These charts are out of date: ${error.message}`))
        .finally(() => {
          const backoffMs = Math.min(BACKOFF_MS_MAX, BACKOFF_FACTOR * (performance.now() - startedAt));
          const everyMs = dashboard === undefined ? EVERY_MS.large : EVERY_MS.dashboard;
          // `askAt` is 0 if the range has changed meanwhile.
          askAt = Math.min(askAt, startedAt + Math.max(everyMs, backoffMs));
          isAsking = false;
        });
    },
    invalidate() {
      askAt = 0;
    },
    repaint() {
      for (const chart of charts) chart.repaint();
    },
  };
}
