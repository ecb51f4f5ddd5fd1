/** Opens what is folded away: for a link that points into it, and for printing. */

/** Opens all folds around the element. */
function reveal(element                            )       {
  for (let fold = element?.closest('details'); fold; fold = fold.parentElement?.closest('details')) fold.open = true;
}

/** @param opened is called when the folds are open for printing, before the browser has laid them out */
function startFolds(opened            )       {
  // Older browsers do not open a fold for a link.
  const follow = (hash        ) => {
    const target = document.getElementById(hash.slice(1));
    reveal(target);
    target?.scrollIntoView();
  };
  for (const link of document.querySelectorAll                   ('a[href^="#"]'))
    link.addEventListener('click', () => follow(link.hash));
  follow(location.hash);
  let closed                       = [];
  addEventListener('beforeprint', () => {
    closed = [...document.querySelectorAll                    (':is(.fold, .met):not([open])')];
    for (const fold of closed) fold.open = true;
    opened();
  });
  addEventListener('afterprint', () => {
    for (const fold of closed) fold.open = false;
  });
}

/** Places times on the timeline. The page's script includes this file, so it imports nothing. */

/** A bar of one moment is still this many percent wide. */
const BAR_WIDTH_MIN = 0.3;

/** The position of a time, in percent of the width. */
function percentAt(time        , { from, to }           )         {
  return ((time - from) / (to - from)) * 100;
}

/** Returns the visible part of a bar in percent, or null if there is none. */
function barPlace(bar           , shown           )                                                        {
  if (bar.from >= shown.to || (bar.to <= shown.from && bar.from < shown.from)) return null;
  const x = Math.max(0, percentAt(bar.from, shown));
  const width = Math.max(BAR_WIDTH_MIN, Math.min(100, percentAt(bar.to, shown)) - x);
  return { x: Number(x.toFixed(3)), width: Number(width.toFixed(3)) };
}

const TICK_SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 21_600];
const TICK_MS = [1, 2, 5, 10, 20, 50, 100, 200, 500, ...TICK_SECONDS.map((seconds) => seconds * 1000)];
const HOUR_MS = 3_600_000;

/** Returns round times in milliseconds, and the decimals of a second that tell them apart. */
function roundTicks({ from, to }           , most        )                                        {
  const least = (to - from) / most;
  const step = TICK_MS.find((each) => each >= least) ?? Math.ceil(least / HOUR_MS) * HOUR_MS;
  const times           = [];
  for (let time = Math.ceil(from / step) * step; time <= to; time += step) times.push(time);
  return { times, decimals: Math.max(0, 3 - Math.floor(Math.log10(step))) };
}

/** Places the bars of a lane. A label that does not fit into its bar stands beside it, if there is room. */

/** About the width of a letter. */
const PIXELS_PER_LETTER = 6;

function placeBars(track         , shown           , pixels        )       {
  const bars = [...track.querySelectorAll            ('.bar')].flatMap((bar) => {
    const place = barPlace({ from: Number(bar.dataset.from), to: Number(bar.dataset.to) }, shown);
    bar.setAttribute('x', `${place?.x ?? 0}%`);
    bar.setAttribute('width', `${place?.width ?? 0}%`);
    bar.dataset.label = 'none';
    return place === null ? [] : [{ bar, ...place }];
  });
  bars.sort((a, b) => a.x - b.x);
  const widthOf = (text        ) => (((text.length + 1) * PIXELS_PER_LETTER) / pixels) * 100;
  let takenUpTo = 0;
  for (const [index, { bar, x, width }] of bars.entries()) {
    const label = bar.lastElementChild              ;
    const { long = '', short } = label.dataset;
    const rooms = { inside: width, after: (bars[index + 1]?.x ?? 100) - x - width, before: x - takenUpTo };
    const text = short && widthOf(long) > Math.max(...Object.values(rooms)) ? short : long;
    const needed = widthOf(text);
    label.textContent = text;
    const [side = 'none'] = Object.entries(rooms).find(([, room]) => room >= needed) ?? [];
    bar.dataset.label = side;
    label.setAttribute('dx', `${side === 'after' ? (width / 100) * pixels : side === 'before' ? -10 : 0}`);
    takenUpTo = Math.max(takenUpTo, x + width + (side === 'after' ? needed : 0));
  }
}

/** The data that the timeline passes to its script. Times are milliseconds since the start of the load. */

/** Rows that are stored compressed in an element of their own, and unpacked when they are looked at. */

/** Something that Gameday did or saw, to be shown between the lines of the logs. */

/** In the order in which they are drawn. `wrong`: a checker has found something wrong with it. */
const DOT_KINDS = ['ok', 'unknown', 'failed', 'wrong']         ;

/** An operation. Its latency is null if it has no end. */

/** Shorter latencies share the lowest row. */
const LATENCY_MS_MIN = 0.1;

/** Finds and makes the elements of the timeline. Text from a run is only ever set as text. */

function part                       (id        )    {
  return document.getElementById(id)     ;
}

function textElement(tag        , text        , className = '')              {
  return Object.assign(document.createElement(tag), { textContent: text, className });
}

/** Unpacks the compressed rows of the page, and keeps those that were used last. */

const PACKS_KEPT = 40;

/** The packs follow the script. */
const packsArrived = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

async function inflate     (id        )                                 {
  await packsArrived;
  const base64 = document.querySelector                     (`#${id}`)?.content.textContent;
  if (!base64) return null;
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let place = 0; place < bytes.length; place += 1) bytes[place] = binary.charCodeAt(place);
  return new Response(new Response(bytes).body .pipeThrough(new DecompressionStream('deflate'))).json();
}

/** Returns a function that resolves to the rows of a pack, or to null if the page lacks it. */
function unpacker     (name        )                                                 {
  const kept = new Map                                        ();
  return ({ id }) => {
    const rows = kept.get(id) ?? inflate     (`${name}-${id}`);
    kept.delete(id);
    kept.set(id, rows);
    if (kept.size > PACKS_KEPT) kept.delete(kept.keys().next().value );
    return rows;
  };
}

/** Draws a dot for each operation, at its start and its latency, and finds the one under the pointer. */

/** Sizes are CSS pixels. */
const DOT_SIZES                                    = { ok: 2, unknown: 3.5, failed: 3.5, wrong: 4 };
const DOT_MARGIN = 7;
/** The room at the top for operations without a latency. */
const UNANSWERED_HEIGHT = 16;
const CLICK_RADIUS = 7;

class DotChart {
           #canvas = part                   ('dots');
           #unpack = unpacker     ('operations');
           #timeline              ;
           #data               ;
  /** The axis is logarithmic, between these powers of ten. */
           #lowest        ;
           #highest        ;
           #hasUnanswered         ;
  #size = { width: 0, height: 0 };
  #shown           ;
  #dots                 = [];
  #chosen                 ;

  constructor(timeline              , data               ) {
    this.#timeline = timeline;
    this.#data = data;
    this.#shown = timeline;
    const powers = data.overview.flatMap(([, ms]) => (ms ? [Math.log10(Math.max(LATENCY_MS_MIN, ms))] : []));
    this.#lowest = Math.floor(powers.reduce((a, b) => Math.min(a, b), powers[0] ?? 0));
    this.#highest = Math.ceil(powers.reduce((a, b) => Math.max(a, b), this.#lowest + 1));
    this.#hasUnanswered = data.overview.some(([, ms]) => ms === null);
  }

  /** Draws the overview at once, and then every operation of the range if there are not too many. */
  async show(range           )                {
    const { overview, packs } = this.#data;
    const isShown = (dot     ) => this.#startOf(dot) >= range.from && dot[0] <= range.to;
    const needed = packs.filter(({ from, to }) => to >= range.from && from <= range.to);
    this.#shown = range;
    this.#dots = overview.filter(isShown);
    this.#paint();
    part('thinned').textContent =
      needed.length === 0 ? '' : 'Some overlapping dots are hidden: zoom in to see all of them.';
    if (needed.length === 0 || needed.length > PACKS_KEPT) return;
    const rows = await Promise.all(needed.map(this.#unpack));
    if (this.#shown !== range) return;
    const isWhole = !rows.includes(null);
    this.#dots = [...(isWhole ? [] : overview), ...rows.flatMap((each) => each ?? [])].filter(isShown);
    part('thinned').textContent = isWhole
      ? ''
      : 'Some overlapping dots are hidden: this time range has too many to fit in the report.';
    this.#paint();
  }

  /** Returns the nearest dot. One that went wrong wins over a success that is hardly nearer. */
  dotAt({ clientX, clientY }            )                  {
    const { left, top } = this.#canvas.getBoundingClientRect();
    let nearest                 ;
    let least = CLICK_RADIUS;
    for (const dot of this.#dots) {
      const across = left + this.#x(this.#startOf(dot)) - clientX;
      if (Math.abs(across) > CLICK_RADIUS) continue;
      const away = Math.hypot(across, top + this.#y(dot[1]) - clientY) - DOT_KINDS.indexOf(dot[2]);
      if (away >= least) continue;
      nearest = dot;
      least = away;
    }
    return nearest;
  }

  choose(dot                 )       {
    this.#chosen = dot;
    this.#paint();
  }

  /** An operation of the load's set-up is drawn at the left edge. */
  #startOf([start]     )         {
    return Math.max(start, this.#timeline.from);
  }

  #x(time        )         {
    return (percentAt(time, this.#shown) / 100) * this.#size.width;
  }

  #y(ms               )         {
    if (ms === null) return DOT_MARGIN;
    const share = Math.max(0, Math.log10(ms) - this.#lowest) / (this.#highest - this.#lowest);
    const bottom = this.#size.height - DOT_MARGIN;
    return bottom - share * (bottom - DOT_MARGIN - (this.#hasUnanswered ? UNANSWERED_HEIGHT : 0));
  }

  #paint()       {
    const { width, height } = this.#canvas.getBoundingClientRect();
    this.#size = { width, height };
    this.#canvas.width = width * devicePixelRatio;
    this.#canvas.height = height * devicePixelRatio;
    const context = this.#canvas.getContext('2d') ;
    context.scale(devicePixelRatio, devicePixelRatio);
    context.fillStyle = color('fault-shade');
    for (const { from, to } of this.#timeline.faults)
      context.fillRect(this.#x(from), 0, Math.max(2, this.#x(to) - this.#x(from)), height);
    this.#paintAxis(context);
    for (const kind of DOT_KINDS) {
      const size = DOT_SIZES[kind] + (this.#dots.length < width ? 1.5 : 0);
      context.fillStyle = color(`dot-${kind}`);
      for (const dot of this.#dots)
        if (dot[2] === kind)
          context.fillRect(this.#x(this.#startOf(dot)) - size / 2, this.#y(dot[1]) - size / 2, size, size);
    }
    if (this.#chosen === undefined) return;
    context.strokeStyle = color('text');
    context.lineWidth = 2;
    context.arc(this.#x(this.#startOf(this.#chosen)), this.#y(this.#chosen[1]), 6, 0, 2 * Math.PI);
    context.stroke();
  }

  #paintAxis(context                          )       {
    const powers = Array.from({ length: this.#highest - this.#lowest + 1 }, (_, place) => 10 ** (this.#lowest + place));
    context.fillStyle = color('grid');
    const labels = [...powers, ...(this.#hasUnanswered ? [null] : [])].map((ms) => {
      context.fillRect(0, Math.round(this.#y(ms)), this.#size.width, 1);
      const label = textElement('span', ms === null ? 'no answer' : formatSeconds(ms / 1000));
      label.style.top = `${this.#y(ms)}px`;
      return label;
    });
    part('latencies').replaceChildren(...labels);
  }
}

/** Finds the lines of all logs around a moment. The page's script includes this file, so it imports only types. */

/** Lines are ordered by their time, then by their log, and then as in that log. */

function comparePositions(a             , b             )         {
  return a.at - b.at || a.source - b.source || a.line - b.line;
}

function filterTest(filter        )                            {
  const terms = [...filter.toLowerCase().matchAll(/(-?)(?:"([^"]+)"|(\S+))/g)];
  return (text) => {
    const lower = text.toLowerCase();
    return terms.every(([, minus, quoted, word]) => lower.includes(quoted ?? word ?? '') === (minus === ''));
  };
}

/**
 * Returns up to `count` matching lines, the nearest first.
 * @param direction 1 for those from `start` on, -1 for those before it
 */
async function findLines(
  search           ,
  start             ,
  direction        ,
  count        ,
)                       {
  const { sources, query } = search;
  const matches = filterTest(query.filter);
  const found = sources.map(async ({ name, file, packs, newPatterns }, source) => {
    const lines              = [];
    const news = new Set(newPatterns);
    if ((query.source !== '' && query.source !== name) || (query.isOnlyNew && news.size === 0)) return lines;
    const ahead =
      direction === 1
        ? packs.filter(({ to }) => to >= start.at)
        : packs.filter(({ from }) => from <= start.at).reverse();
    for (const pack of ahead) {
      if (lines.length >= count) break;
      const rows = await search.unpack(pack);
      if (rows === null && lines.at(-1)?.kind !== 'gap') {
        const at = direction === 1 ? Math.max(start.at, pack.from) : Math.min(start.at, pack.to);
        const text = `This part of the log does not fit in the report: see ${file}`;
        lines.push({ at, source, line: (lines.at(-1)?.line ?? 0) + direction, kind: 'gap', text });
      }
      for (const [at, line, pattern, text] of (direction === 1 ? rows : rows?.toReversed()) ?? []) {
        const isBefore = comparePositions({ at, source, line }, start) < 0;
        if (isBefore === (direction === 1) || (query.isOnlyNew && !news.has(pattern)) || !matches(text)) continue;
        lines.push({ at, source, line, text, kind: news.has(pattern) ? 'new' : 'line' });
      }
    }
    return lines.slice(0, count);
  });
  const merged = (await Promise.all(found)).flat().sort((a, b) => direction * comparePositions(a, b));
  return merged.slice(0, count);
}

/** Shows the lines of all logs around a moment, with faults and alerts between them. */

const LINES_EACH_WAY = 150;
/** The colours `--series-1` and so on. */
const SOURCE_COLORS = 7;

class LogView {
           #box = part                    ('logs');
           #list = part('log-lines');
           #filter = part                  ('log-filter');
           #source = part                   ('log-source');
           #onlyNew = part                  ('log-new');
           #unpack = unpacker        ('logs');
           #data         ;
           #moments                      ;
           #onMove                      ;
  #position              = { at: 0, source: -1, line: 0 };
  #search                             ;

  /** @param onMove called when the reader goes to another time within the logs */
  constructor(data         , moments                      , onMove                      ) {
    this.#data = data;
    this.#onMove = onMove;
    const earlier = moments.filter(({ at }) => at <= data.end.at);
    this.#moments = [...earlier, data.end].map((moment, line) => ({ ...moment, source: -1, line, kind: 'moment' }));
    this.#box.addEventListener('input', () => this.#update());
    this.#box.addEventListener('toggle', () => this.#search ?? this.#update());
  }

  showMoment(at        )       {
    this.#go({ at, source: -1, line: 0 });
  }

  /** Shows one line among all others, whatever the filter was. */
  showLine(at        , file        , line        )       {
    this.#filter.value = '';
    this.#source.value = '';
    this.#onlyNew.checked = false;
    this.#go({ at, source: this.#data.sources.findIndex((each) => each.file === file), line });
  }

  #go(position             )       {
    this.#position = position;
    this.#box.open = true;
    void this.#update();
  }

  async #update()                {
    this.#search?.abort();
    this.#search = new AbortController();
    const { signal } = this.#search;
    const search = {
      sources: this.#data.sources,
      query: { filter: this.#filter.value, source: this.#source.value, isOnlyNew: this.#onlyNew.checked },
      unpack: async (pack      ) => (signal.aborted ? [] : this.#unpack(pack)),
    };
    part('log-status').textContent = 'Searching…';
    const [before, after] = await Promise.all([
      findLines(search, this.#position, -1, LINES_EACH_WAY),
      findLines(search, this.#position, 1, LINES_EACH_WAY),
    ]);
    if (signal.aborted) return;
    const isEmpty = before.length + after.length === 0;
    part('log-status').textContent = isEmpty ? 'No line matches.' : `Around ${formatOffset(this.#position.at, 3)}`;
    this.#render(before, after);
  }

  #render(before                      , after                      )       {
    const first = before[LINES_EACH_WAY - 1];
    const last = after[LINES_EACH_WAY - 1];
    const moments = this.#moments.filter(({ at }) => at >= (first?.at ?? at) && at <= (last?.at ?? at));
    const lines = [...before, ...after, ...moments].sort(comparePositions);
    const rows = lines.map((line) => this.#row(line));
    this.#list.replaceChildren(
      ...this.#pageButton('Earlier lines', first),
      ...rows,
      ...this.#pageButton('Later lines', last),
    );
    const here = rows.at(lines.findIndex((line) => comparePositions(line, this.#position) >= 0));
    here?.classList.add('here');
    this.#list.scrollTop = (here?.offsetTop ?? 0) - this.#list.clientHeight / 3;
  }

  #pageButton(text        , to                         )                {
    if (to === undefined) return [];
    const button = textElement('button', text);
    button.addEventListener('click', () => {
      this.#onMove(to.at);
      this.#go(to);
    });
    return [button];
  }

  #row({ at, source, line, text, kind }           )              {
    const log = this.#data.sources[source];
    const hasTime = at < this.#data.end.at;
    const time = textElement('time', hasTime ? formatOffset(at, 3) : '');
    const name = textElement('span', log?.name ?? 'Gameday', 'source');
    if (log !== undefined && kind !== 'gap') {
      name.style.color = `var(--series-${(source % SOURCE_COLORS) + 1})`;
      name.title = `${log.file}:${line}`;
      time.title = 'Show all lines around this one';
      time.addEventListener('click', () => {
        this.#onMove(at);
        this.showLine(at, log.file, line);
      });
    }
    const row = textElement('div', '', `log-line ${kind === 'new' && !hasTime ? 'line' : kind}`);
    row.append(time, name, textElement('span', text));
    return row;
  }
}

/** Makes the timeline answer the pointer: a drag zooms, and a click chooses an operation or a moment. */

const DRAG_PIXELS_MIN = 5;
const RANGE_MS_MIN = 10;
const PIXELS_PER_TICK = 100;

class Timeline {
           #data              ;
           #lanes = part('lanes');
           #dots                      ;
           #logs                     ;
  #shown           ;
  #cursor                    ;

  /** @param onZoom called with epoch seconds, to zoom the whole page */
  constructor(data              , onZoom                                    ) {
    this.#data = data;
    this.#shown = data;
    this.#dots = data.operations && new DotChart(data, data.operations);
    if (data.logs?.sources.length) this.#logs = new LogView(data.logs, data.moments, (at) => this.#choose(at));
    this.#followPointer((from, to) => onZoom((data.origin + from) / 1000, (data.origin + to) / 1000));
    for (const clue of document.querySelectorAll             ('.clue'))
      clue.addEventListener('click', () => {
        const { at, file = '', line } = clue.dataset;
        if (Number(at) < this.#shown.from || Number(at) > this.#shown.to)
          onZoom(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
        this.#choose(Number(at));
        this.#logs?.showLine(Number(at), file, Number(line));
        this.#revealLogs();
      });
    new ResizeObserver(() => this.repaint()).observe(part('ticks'));
  }

  /** Takes epoch seconds. */
  zoom(from        , to        )       {
    const data = this.#data;
    const start = Math.min(data.to - RANGE_MS_MIN, Math.max(data.from, from * 1000 - data.origin));
    this.#shown = { from: start, to: Math.max(start + RANGE_MS_MIN, Math.min(data.to, to * 1000 - data.origin)) };
    this.repaint();
  }

  repaint()       {
    const width = part('ticks').clientWidth;
    for (const track of this.#lanes.querySelectorAll('svg.track')) placeBars(track, this.#shown, width);
    const { times, decimals } = roundTicks(this.#shown, Math.max(2, width / PIXELS_PER_TICK));
    const labels = times.map((time) => {
      const label = textElement('span', `${formatOffset(time, decimals)}\n${formatClock(this.#data.origin + time)}`);
      label.style.left = `min(${percentAt(time, this.#shown)}%, 100% - 1rem)`;
      return label;
    });
    part('ticks').replaceChildren(...labels);
    this.#cover(part('cursor'), this.#cursor);
    void this.#dots?.show(this.#shown);
  }

  #followPointer(zoom                                    )       {
    const isOnTrack = ({ target }       ) => (target           ).closest('.track') !== null;
    let pressed                          ;
    const release = () => {
      pressed = undefined;
      part('brush').hidden = true;
    };
    const dragged = (event            ) =>
      [this.#timeAt(pressed ), this.#timeAt(event)].sort((a, b) => a - b)                    ;
    this.#lanes.addEventListener('pointerdown', (event) => {
      if (event.button === 0 && isOnTrack(event)) pressed = event;
    });
    addEventListener('pointermove', (event) => pressed && this.#cover(part('brush'), ...dragged(event)));
    addEventListener('pointercancel', release);
    addEventListener('pointerup', (event) => {
      if (pressed === undefined) return;
      if (Math.abs(event.clientX - pressed.clientX) >= DRAG_PIXELS_MIN) zoom(...dragged(event));
      else this.#click(event);
      release();
    });
    this.#lanes.addEventListener('dblclick', () => zoom(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY));
  }

  #click(event            )       {
    const dot = this.#dots?.dotAt(event);
    const at = dot?.[0] ?? Math.round(this.#timeAt(event));
    this.#choose(at, dot);
    this.#logs?.showMoment(at);
    this.#revealLogs();
  }

  #revealLogs()       {
    (this.#logs === undefined ? part('chosen') : part('logs')).scrollIntoView({ block: 'nearest', behavior: 'smooth' });
  }

  #choose(at        , dot      )       {
    this.#cursor = at;
    this.#cover(part('cursor'), at);
    this.#dots?.choose(dot);
    part('chosen').hidden = dot === undefined;
    if (dot === undefined) return;
    const [start, ms, kind, text] = dot;
    const took = ms === null ? 'no answer' : `took ${formatSeconds(ms / 1000)}`;
    part('chosen').className = kind;
    part('chosen').replaceChildren(textElement('b', `${formatOffset(start, 3)}, ${took}. `), text);
  }

  #timeAt({ clientX }            )         {
    const { left, width } = part('ticks').getBoundingClientRect();
    const { from, to } = this.#shown;
    return from + Math.min(1, Math.max(0, (clientX - left) / width)) * (to - from);
  }

  /** Lays an element over all lanes, from one time to another. */
  #cover(element             , from                    , to = from)       {
    element.hidden = from === undefined || from < this.#shown.from || from > this.#shown.to;
    const { offsetLeft, clientWidth } = part('ticks');
    const x = (time = 0) => offsetLeft + (percentAt(time, this.#shown) / 100) * clientWidth;
    element.style.left = `${x(from)}px`;
    element.style.width = `${x(to) - x(from)}px`;
  }
}

/** The entry point of the page's script: creates the timeline, the visible charts, their shared zoom, and the theme button. */

function embedded      (id        )              {
  return JSON.parse(document.getElementById(id)?.textContent ?? 'null')               ;
}

function start()       {
  const charts = new Map                ();
  const timelineData = embedded              ('timeline-data');
  const timeline = timelineData && new Timeline(timelineData, (from, to) => zoom(from, to));
  const button = document.getElementById('theme');
  if (button !== null) {
    startTheme(button, () => {
      for (const chart of charts.values()) chart.repaint();
      timeline?.repaint();
    });
  }
  const rows = [...document.querySelectorAll                    ('details.row')];
  const unfold = document.getElementById('unfold');
  unfold?.addEventListener('click', () => {
    const open = unfold.getAttribute('aria-pressed') !== 'true';
    unfold.setAttribute('aria-pressed', String(open));
    for (const row of rows) row.open = open;
    if (open) [...rows, ...charts.keys()].forEach(reveal);
  });
  const data = embedded          ('data');
  const first = data?.times[0] ?? Number.NEGATIVE_INFINITY;
  const last = data?.times.at(-1) ?? Number.POSITIVE_INFINITY;
  let shown = { from: first, to: last };
  const resets = document.querySelectorAll('#reset, .reset');

  const zoom = (from        , to        ) => {
    timeline?.zoom(from, to);
    for (const reset of resets) reset.toggleAttribute('hidden', from <= first && to >= last);
    if (to <= first || from >= last) return;
    shown = { from: Math.max(first, from), to: Math.min(last, to) };
    for (const chart of charts.values()) chart.zoom(shown.from, shown.to);
  };
  for (const reset of resets)
    reset.addEventListener('click', () => zoom(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY));
  for (const zoomButton of document.querySelectorAll             ('button.zoom')) {
    zoomButton.addEventListener('click', () => {
      zoom(Number(zoomButton.dataset.from) / 1000, Number(zoomButton.dataset.to) / 1000);
      reveal(rows.find((row) => row.open) ?? rows.find((row) => row.querySelector('.chart')));
      document.querySelector('.key')?.scrollIntoView({ block: 'start' });
    });
  }

  // A closed row has no width, so its charts are created when it is opened.
  const resize = (host         , width        ) => {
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
  for (const host of document.querySelectorAll             ('[data-chart]')) {
    const id = host.dataset.chart ?? '';
    const panel = data?.charts[id];
    if (data === null || panel === undefined) continue;
    const { times = data.times, firing = data.firing } = panel;
    const legend = document.querySelector             (`[data-legend="${id}"]`);
    charts.set(host, createChart(host, legend, panel, { ...data, times, firing }, zoom));
    observer.observe(host);
  }
}

start();
