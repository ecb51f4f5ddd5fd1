/** The entry point of the live page's script: shows each state that the server sends, and keeps the charts up to date. */
import { formatClock } from '../../../model/format.ts';
import type { Entry, Headline, LiveState } from '../../live_data.ts';
import { startTheme } from '../theme.ts';
import { createChartGroup, type VisibleRange } from './chart_group.ts';
import { byId, entryList, setText, tileList } from './lists.ts';

/** The server sends a state every second. After this long without one, it counts as gone. */
const SILENT_MS_MAX = 5000;
const ZOOM_MARGIN_MS = 20_000;
const ZOOM_MS_MIN = 5000;

function showHeadline({ tone, symbol, word, what, details }: Headline, notice: string): void {
  byId('headline').dataset.tone = tone;
  for (const [id, text] of Object.entries({ symbol, word, what, details, notice })) setText(byId(id), text);
  byId('notice').hidden = notice === '';
  document.title = `${symbol} ${word} · ${document.querySelector('h1')?.textContent}`;
}

function showGone({ now, headline, adviceIfGone }: LiveState): void {
  const what = `Gameday has not answered since ${formatClock(now)} UTC, so this page is out of date.`;
  // A run that has failed stays red. Any other state may have changed since.
  if (headline.word === 'FAILING') showHeadline(headline, `${what} ${adviceIfGone}`);
  else showHeadline({ tone: 'unsure', symbol: '?', word: 'OFFLINE', what, details: adviceIfGone }, '');
  document.querySelector('.live')?.toggleAttribute('data-gone', true);
}

/** Sets up the charts, their range and their zoom. */
function startCharts(): { show(state: LiveState): void; zoomTo(span: NonNullable<Entry['span']>): void } {
  const ranges = [...document.querySelectorAll<HTMLElement>('[data-range]')];
  let state: LiveState | undefined;
  let zoom: VisibleRange | undefined;

  const refresh = () => {
    if (state?.whole === undefined || !state.hasCharts || document.hidden) return;
    const { whole, now } = state;
    const rangeMs = Number(ranges.find((button) => button.ariaPressed === 'true')?.dataset.range);
    const shown = zoom ?? (now - rangeMs > whole.from ? { from: now - rangeMs, to: now } : whole);
    for (const { root, group } of groups) if (!root.matches('details:not([open])')) group.refresh(shown);
  };
  const setZoom = (next: VisibleRange | undefined) => {
    zoom = next;
    byId('reset').hidden = zoom === undefined;
    for (const { group } of groups) group.invalidate();
    refresh();
  };
  const zoomed = (from: number, to: number) => {
    if (!Number.isFinite(from)) return setZoom(undefined);
    // The axis of a short run reaches into the future, where there is nothing to see.
    const start = Math.round(Math.min(from * 1000, (state?.now ?? 0) - ZOOM_MS_MIN));
    setZoom({ from: start, to: Math.round(Math.max(to * 1000, start + ZOOM_MS_MIN)) });
  };
  const groups = [...document.querySelectorAll<HTMLElement>('#large, [data-dashboard]')].map((root) => {
    root.addEventListener('toggle', refresh);
    return { root, group: createChartGroup(root, zoomed) };
  });

  for (const button of ranges) {
    button.addEventListener('click', () => {
      for (const each of ranges) each.ariaPressed = String(each === button);
      setZoom(undefined);
    });
  }
  byId('reset').addEventListener('click', () => setZoom(undefined));
  document.addEventListener('visibilitychange', refresh);
  startTheme(byId('theme'), () => {
    for (const { group } of groups) group.repaint();
  });
  return {
    show(next) {
      state = next;
      refresh();
    },
    zoomTo: ({ from, to = state?.now ?? from }) => setZoom({ from: from - ZOOM_MARGIN_MS, to: to + ZOOM_MARGIN_MS }),
  };
}

function startLivePage(): void {
  const charts = startCharts();
  const showTiles = tileList(byId('tiles'));
  const showAlerts = entryList(byId('alerts'), charts.zoomTo);
  const showGrowth = entryList(byId('growth'), charts.zoomTo);
  const showFaults = entryList(byId('faults'), charts.zoomTo);
  const events = new EventSource('/events');
  let last: LiveState | undefined;
  let silence: ReturnType<typeof setTimeout> | undefined;

  events.addEventListener('message', ({ data }) => {
    const state = JSON.parse(data) as LiveState;
    last = state;
    clearTimeout(silence);
    silence = setTimeout(() => showGone(state), SILENT_MS_MAX);
    document.querySelector('.live')?.removeAttribute('data-gone');
    showHeadline(state.headline, state.notice);
    setText(byId('progress'), state.progress);
    showTiles(state.tiles);
    showAlerts(state.alerts);
    showFaults(state.faults);
    showGrowth(state.growth);
    byId('growth').parentElement!.hidden = state.growth.length === 0;
    charts.show(state);
  });
  events.addEventListener('error', () => last && showGone(last));
  // The run is over, and the server answers with its report for a moment.
  events.addEventListener('report', async ({ data }) => {
    events.close();
    clearTimeout(silence);
    showHeadline(
      { tone: 'plain', symbol: '■', word: 'ENDED', what: 'The run has ended.', details: JSON.parse(data) },
      '',
    );
    // A tab that wakes up too late would reload into the browser's error page.
    if ((await fetch('/ready').catch(() => undefined)) === undefined) return;
    scrollTo(0, 0);
    location.reload();
  });
}

startLivePage();
