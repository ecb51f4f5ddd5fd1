/**
 * Keeps texts and lists of the page up to date. Elements are reused where possible, which preserves focus and
 * selection.
 */

function byId(id        )              {
  return document.getElementById(id) ;
}

function setText(target         , text        )       {
  if (target.textContent !== text) target.textContent = text;
}

/** Appends a new element to `parent`. */
function child                                          (parent         , name      , className = '') {
  const made = parent.appendChild(document.createElement(name));
  made.className = className;
  return made;
}

/** The element of one item of a list. */

/** Returns a function that makes `host` show a list of items. Items with the same key keep their element. */
function listView      (host         , keyOf                        , create                            ) {
  let views = new Map                    ();
  return (items                 )       => {
    const byKey = new Map(items.map((item) => [keyOf(item), item]));
    for (const [key, view] of views) {
      if (byKey.has(key)) continue;
      view.remove?.();
      view.root.remove();
    }
    views = new Map([...byKey].map(([key, item]) => [key, views.get(key) ?? create(item)]));
    for (const [place, [key, view]] of [...views].entries()) {
      if (host.children[place] !== view.root) host.insertBefore(view.root, host.children[place] ?? null);
      view.show(byKey.get(key) );
    }
  };
}

function tileList(host         )                                   {
  const create = ()             => {
    const root = child(host, 'li', 'tile');
    const value = child(root, 'span', 'value');
    const name = child(root, 'span', 'name');
    return {
      root,
      show(tile) {
        root.dataset.tone = tile.tone;
        setText(value, tile.value);
        setText(name, tile.name);
      },
    };
  };
  return listView(host, (tile) => tile.name, create);
}

/** @param zoomTo shows the time of an entry in the charts */
function entryList(host         , zoomTo                                            ) {
  const create = ()              => {
    const root = child(host, 'li');
    const head = child(root, 'p');
    const badge = child(head, 'span', 'kind');
    const name = child(head, 'span', 'name');
    const line = child(root, 'p');
    const when = child(line, 'span', 'when');
    const zoom = Object.assign(child(line, 'button'), { type: 'button', textContent: 'zoom' });
    const runbook = Object.assign(child(line, 'a'), { target: '_blank', textContent: 'runbook' });
    const text = child(root, 'p');
    return {
      root,
      show(entry) {
        root.dataset.tone = entry.tone;
        setText(badge, entry.badge);
        setText(name, entry.name);
        setText(when, entry.when);
        setText(text, entry.text);
        zoom.hidden = entry.span === undefined;
        zoom.onclick = () => entry.span && zoomTo(entry.span);
        runbook.hidden = entry.runbook === undefined;
        runbook.href = entry.runbook ?? '';
      },
    };
  };
  return listView(host, (entry) => `${entry.name} ${entry.span?.from}`, create);
}

/** A group of charts that one request fills: the large ones, or a dashboard's. */

/** The visible time range, in epoch milliseconds. */

/** The wait before the next request is at least this many times as long as the last one took. */
const BACKOFF_FACTOR = 5;
const BACKOFF_MS_MAX = 60_000;
const EVERY_MS = { large: 900, dashboard: 5000 };
const NAME_ROW_PIXELS = 19;

/** Writes the names of faults and alerts on a chart, where they begin. A name that would cover another is left out. */
function nameMarks(host             , data          , shown              )       {
  const over = host.querySelector('.u-over');
  if (over === null) return;
  const layer = over.querySelector('.mark-names') ?? child(over, 'div', 'mark-names');
  layer.replaceChildren();
  const rows = [
    { marks: data.firing, tone: 'bad', side: 'top' },
    { marks: data.faults, tone: 'unsure', side: 'bottom' },
  ]         ;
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
      const isBefore = left + label.offsetWidth > over.clientWidth && left - label.offsetWidth >= free[line] ;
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
function createChartGroup(root             , zoomed                                    )             {
  const { dashboard } = root.dataset;
  const grid = root.querySelector('.panels') ;
  const remark = root.querySelector('.lead') ;
  const tiles = root.querySelector('.tiles');
  const showTiles = tiles && tileList(tiles);
  const charts = new Set       ();
  let latest                                                               ;
  let askAt = 0;
  let isAsking = false;

  const createPanel = ({ id }           )                  => {
    const figure = child(grid, 'figure', 'panel');
    const caption = child(figure, 'figcaption');
    const title = child(caption, 'h4');
    const description = child(caption, 'p');
    const host = child(figure, 'div', 'chart');
    const legend = child(figure, 'div', 'legend');
    const error = child(figure, 'p', 'error');
    const chart = createChart(host, legend, latest.answer.data.charts[id] , latest.answer.data, zoomed);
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
        chart.update(latest.answer.data.charts[id] , latest.answer.data);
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

  const ask = async (shown              ) => {
    const query = new URLSearchParams({
      from: String(shown.from),
      to: String(shown.to),
      ...(dashboard && { dashboard }),
    });
    const response = await fetch(`/charts?${query}`);
    if (!response.ok) throw new Error(await response.text());
    const answer = (await response.json())              ;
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
        .catch((error       ) => setText(remark, `These charts are out of date: ${error.message}`))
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

/** The entry point of the live page's script: shows each state that the server sends, and keeps the charts up to date. */

/** The server sends a state every second. After this long without one, it counts as gone. */
const SILENT_MS_MAX = 5000;
const ZOOM_MARGIN_MS = 20_000;
const ZOOM_MS_MIN = 5000;

function showHeadline({ tone, symbol, word, what, details }          , notice        )       {
  byId('headline').dataset.tone = tone;
  for (const [id, text] of Object.entries({ symbol, word, what, details, notice })) setText(byId(id), text);
  byId('notice').hidden = notice === '';
  document.title = `${symbol} ${word} · ${document.querySelector('h1')?.textContent}`;
}

function showGone({ now, headline, adviceIfGone }           )       {
  const what = `Gameday has not answered since ${formatClock(now)} UTC, so this page is out of date.`;
  // A run that has failed stays red. Any other state may have changed since.
  if (headline.word === 'FAILING') showHeadline(headline, `${what} ${adviceIfGone}`);
  else showHeadline({ tone: 'unsure', symbol: '?', word: 'OFFLINE', what, details: adviceIfGone }, '');
  document.querySelector('.live')?.toggleAttribute('data-gone', true);
}

/** Sets up the charts, their range and their zoom. */
function startCharts()                                                                                   {
  const ranges = [...document.querySelectorAll             ('[data-range]')];
  let state                       ;
  let zoom                          ;

  const refresh = () => {
    if (state?.whole === undefined || !state.hasCharts || document.hidden) return;
    const { whole, now } = state;
    const rangeMs = Number(ranges.find((button) => button.ariaPressed === 'true')?.dataset.range);
    const shown = zoom ?? (now - rangeMs > whole.from ? { from: now - rangeMs, to: now } : whole);
    for (const { root, group } of groups) if (!root.matches('details:not([open])')) group.refresh(shown);
  };
  const setZoom = (next                          ) => {
    zoom = next;
    byId('reset').hidden = zoom === undefined;
    for (const { group } of groups) group.invalidate();
    refresh();
  };
  const zoomed = (from        , to        ) => {
    if (!Number.isFinite(from)) return setZoom(undefined);
    // The axis of a short run reaches into the future, where there is nothing to see.
    const start = Math.round(Math.min(from * 1000, (state?.now ?? 0) - ZOOM_MS_MIN));
    setZoom({ from: start, to: Math.round(Math.max(to * 1000, start + ZOOM_MS_MIN)) });
  };
  const groups = [...document.querySelectorAll             ('#large, [data-dashboard]')].map((root) => {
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

function startLivePage()       {
  const charts = startCharts();
  const showTiles = tileList(byId('tiles'));
  const showAlerts = entryList(byId('alerts'), charts.zoomTo);
  const showGrowth = entryList(byId('growth'), charts.zoomTo);
  const showFaults = entryList(byId('faults'), charts.zoomTo);
  const events = new EventSource('/events');
  let last                       ;
  let silence                                           ;

  events.addEventListener('message', ({ data }) => {
    const state = JSON.parse(data)             ;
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
    byId('growth').parentElement .hidden = state.growth.length === 0;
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
