/**
 * Formats numbers, times and durations for display. The report's script includes this file, so it must import nothing.
 */

const SI = ['', ' K', ' M', ' G', ' T', ' P'];
const IEC = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** Formats a number with about three significant digits or all whole digits, and never with an exponent. */
function plain(value        , decimals         )         {
  if (Math.abs(value) >= 1000) return Math.round(value).toLocaleString('en-US');
  if (decimals !== undefined) return value.toFixed(decimals);
  const magnitude = Math.abs(value);
  if (magnitude === 0) return '0';
  if (magnitude >= 100) return value.toFixed(0);
  const digits = magnitude >= 10 ? 1 : magnitude >= 1 ? 2 : Math.min(6, 2 - Math.floor(Math.log10(magnitude)));
  return String(Number(value.toFixed(digits)));
}

function scaled(value        , base        , names                   , decimals         )         {
  let step = 0;
  let rest = value;
  while (Math.abs(rest) >= base && step < names.length - 1) {
    rest /= base;
    step += 1;
  }
  return `${plain(rest, step === 0 && base === 1024 ? 0 : decimals)}${names[step]}`;
}

/** Formats seconds with a suitable unit: `850 µs`, `12.3 ms`, `1.25 s`, `4 min 10 s`. */
function formatSeconds(seconds        , decimals         )         {
  const magnitude = Math.abs(seconds);
  if (magnitude === 0) return '0 s';
  if (magnitude < 0.001) return `${plain(seconds * 1e6, decimals)} µs`;
  if (magnitude < 1) return `${plain(seconds * 1e3, decimals)} ms`;
  if (magnitude < 120) return `${plain(seconds, decimals)} s`;
  const whole = Math.round(magnitude);
  const sign = seconds < 0 ? '-' : '';
  if (whole < 7200) return `${sign}${Math.floor(whole / 60)} min${whole % 60 === 0 ? '' : ` ${whole % 60} s`}`;
  const minutes = Math.round(whole / 60);
  return `${sign}${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? '' : ` ${minutes % 60} min`}`;
}

/** Grafana's unit ids that the dashboards use. */
const UNITS                                      = {
  s: formatSeconds,
  bytes: (value, decimals) =>
    scaled(
      value,
      1024,
      IEC.map((unit) => ` ${unit}`),
      decimals,
    ),
  Bps: (value, decimals) =>
    scaled(
      value,
      1024,
      IEC.map((unit) => ` ${unit}/s`),
      decimals,
    ),
  // Exactly 0 % and 100 % need no decimals.
  percentunit: (value, decimals) => `${plain(value * 100, value === 1 || value === 0 ? 0 : decimals)} %`,
  ops: (value, decimals) => `${scaled(value, 1000, SI, decimals)}/s`,
  short: (value, decimals) => scaled(value, 1000, SI, decimals),
  none: (value, decimals) => plain(value, decimals),
};

/**
 * Formats a value with one of Grafana's units, and a missing value as `–`. An unknown unit is printed after the number.
 */
function formatValue(value                           , unit        , decimals         )         {
  if (value === null || value === undefined || Number.isNaN(value)) return '–';
  if (!Number.isFinite(value)) return value > 0 ? '∞' : '-∞';
  const format = UNITS[unit];
  return format === undefined ? `${plain(value, decimals)} ${unit}` : format(value, decimals);
}

/** Formats the milliseconds since the start of the load, as in `+0:25`, `+0:25.4` or `+1:02:03`. */
function formatOffset(ms        , decimals = 0)         {
  const seconds = (Math.abs(ms) / 1000).toFixed(decimals);
  const total = Math.floor(Number(seconds));
  const fraction = decimals === 0 ? '' : seconds.slice(-decimals - 1);
  const two = (value        ) => String(value).padStart(2, '0');
  const hours = Math.floor(total / 3600);
  const minutes = Math.floor((total % 3600) / 60);
  const clock = hours > 0 ? `${hours}:${two(minutes)}:${two(total % 60)}` : `${minutes}:${two(total % 60)}`;
  return `${ms < 0 && Number(seconds) > 0 ? '-' : '+'}${clock}${fraction}`;
}

/** Formats epoch milliseconds as in `2026-03-04 03:00:25 UTC`. */
function formatInstant(ms        )         {
  return `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

/** Formats epoch milliseconds as the time of day in UTC, such as `03:00:25`. */
function formatClock(ms        )         {
  return new Date(ms).toISOString().slice(11, 19);
}

/**
 * The colours of a chart's series. Red and amber mean that something is wrong, so only series of failures and doubts
 * get them.
 */

/** The colours of the style sheet for each meaning. Series of one meaning take them in turn. */
const COLORS = {
  bad: ['bad', 'bad-2', 'bad-3', 'bad-4'],
  unsure: ['unsure-line', 'unsure'],
  plain: ['series-1', 'series-2', 'series-3', 'series-4', 'series-5', 'series-6', 'series-7', 'series-8'],
  objective: ['muted'],
}         ;

/** These match words of a series' name. A number is an HTTP status only if it is the whole name, or follows `status`. */
const BAD =
  /\b(?:firing|failed|failures?|errors?|lost|stale|dropped|refused|timeouts?|broken|unavailable|not linearizable|divergences)\b|(?:^|status\W+)5\d\d\b/i;
const UNSURE = /\b(?:pending|unknown|retried|rejected)\b|(?:^|status\W+)4\d\d\b/i;

/** Whether the series is a limit, not a measurement. It is drawn dashed. */
function isLimit(name        )          {
  return /^(?:objective|limit|threshold)\b/.test(name);
}

function classify(name        )                      {
  if (/^(?:objective|threshold)/.test(name)) return 'objective';
  // In a comparison, the names begin with their run.
  const own = name.replace(/^[AB]: /, '');
  if (isLimit(own) || BAD.test(own)) return 'bad';
  return UNSURE.test(own) ? 'unsure' : 'plain';
}

function seriesColors(series                                                )           {
  const taken = { bad: 0, unsure: 0, plain: 0, objective: 0 };
  return series.map(({ name, color: own }) => {
    if (own !== undefined) return own;
    const meaning = classify(name);
    const colors = COLORS[meaning];
    return colors[taken[meaning]++ % colors.length] ?? 'muted';
  });
}

/** Chooses the dark or the light theme. The operating system's setting applies until the reader chooses one. */

const STORED = 'gameday-theme';

/** A page opened from a file may have no storage at all. */
function storedTheme()               {
  try {
    const theme = localStorage.getItem(STORED);
    return theme === 'dark' || theme === 'light' ? theme : null;
  } catch {
    return null;
  }
}

function storeTheme(theme       )       {
  try {
    localStorage.setItem(STORED, theme);
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}

function currentTheme()        {
  const chosen = document.documentElement.dataset.theme;
  if (chosen === 'dark' || chosen === 'light') return chosen;
  return matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
}

/** The style sheet's colours in the form that a canvas accepts. The cache is cleared when the theme changes. */
const resolved = new Map                ();

/**
 * Returns the style sheet's colour of this name as `rgb(…)` or `rgba(…)`, so that charts and page use the same colours.
 */
function color(name        )         {
  const known = resolved.get(name);
  if (known !== undefined) return known;
  const probe = document.createElement('i');
  probe.style.color = `var(--${name})`;
  document.body.append(probe);
  const value = getComputedStyle(probe).color;
  probe.remove();
  resolved.set(name, value);
  return value;
}

/** Sets up the theme button. `changed` is called whenever the page's colours change. */
function startTheme(button             , changed            )       {
  const root = document.documentElement;
  const show = () => {
    resolved.clear();
    button.setAttribute('aria-pressed', String(currentTheme() === 'dark'));
    changed();
  };
  const stored = storedTheme();
  if (stored !== null) root.dataset.theme = stored;
  button.addEventListener('click', () => {
    const theme = currentTheme() === 'dark' ? 'light' : 'dark';
    root.dataset.theme = theme;
    storeTheme(theme);
    show();
  });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', show);
  // Print in the light theme. A canvas ignores print style sheets, so it has to be redrawn.
  let before                    ;
  addEventListener('beforeprint', () => {
    before = root.dataset.theme;
    root.dataset.theme = 'light';
    show();
  });
  addEventListener('afterprint', () => {
    if (before === undefined) delete root.dataset.theme;
    else root.dataset.theme = before;
    show();
  });
  button.setAttribute('aria-pressed', String(currentTheme() === 'dark'));
}

/** Draws a histogram over time: one row for each bucket, with darker cells for higher rates. */

function largestCell(panel           )         {
  return panel.series.reduce(
    (max, row) => row.values.reduce        ((top, value) => Math.max(top, value ?? 0), max),
    0,
  );
}

/** A cell with less than this share of the fullest one is left empty: rates of buckets are never quite zero. */
const FAINTEST = 0.0005;

function drawCells(chart       , panel           , data          )       {
  const { ctx, bbox } = chart;
  const step = (data.times[1] ?? 1) - (data.times[0] ?? 0);
  const most = largestCell(panel);
  if (most === 0) return;
  ctx.save();
  ctx.beginPath();
  ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
  ctx.clip();
  ctx.fillStyle = color('heat');
  for (const [row, bucket] of panel.series.entries()) {
    const top = chart.valToPos(row + 1, 'y', true);
    const height = chart.valToPos(row, 'y', true) - top;
    for (const [index, value] of bucket.values.entries()) {
      if (value === null || value <= most * FAINTEST) continue;
      const time = data.times[index] ?? 0;
      const left = chart.valToPos(time - step, 'x', true);
      // The square root keeps the few slow requests visible.
      ctx.globalAlpha = 0.08 + 0.92 * Math.sqrt(value / most);
      ctx.fillRect(left, top + 1, Math.max(1, chart.valToPos(time, 'x', true) - left), Math.max(1, height - 1));
    }
  }
  ctx.restore();
}

/** Returns the label of a bucket, such as `≤ 5 ms`. */
function bucketLabel(panel           , row        )         {
  const bound = panel.series[row]?.name;
  if (bound === undefined) return '';
  const below = panel.series[row - 1]?.name;
  if (bound === '+Inf') return below === undefined ? 'any' : `> ${formatValue(Number(below), panel.unit)}`;
  return `≤ ${formatValue(Number(bound), panel.unit)}`;
}

/** The table under a chart: each series with its last value and its extreme in the visible time, or its value under the cursor. */

/** Formats a time for an axis or for a legend. Both arguments are epoch seconds; see `PageData.origin`. */
function timeText(time        , origin        )         {
  return origin === 0 ? formatClock(time * 1000) : formatOffset((time - origin) * 1000);
}

function lastValue(values                            )                {
  return values.findLast((value) => value !== null) ?? null;
}

function extremeValue(values                            , { extreme = 'max' }           )                {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? null : Math[extreme](...known);
}

function element(name        , text        , className = '')              {
  const made = document.createElement(name);
  made.textContent = text;
  if (className !== '') made.className = className;
  return made;
}

/** `toggle` shows or hides a series by its index. */
function createLegend(
  host             ,
  firstChart           ,
  origin        ,
  colors                   ,
  toggle                                         ,
  hidden                      = new Set(),
)         {
  let chart = firstChart;
  let visible = [0, Number.POSITIVE_INFINITY];
  const visibleValues = (row        ) => chart.series[row]?.values.slice(...visible) ?? [];
  const text = (value               ) => formatValue(value, chart.unit, chart.decimals);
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

/** Draws fault windows, the starts of phases and firing alerts into a chart. */

/** The height of the strip at the top of a chart that is red while an alert fires, in CSS pixels. */
const STRIP = 4;

function between(chart       , from        , to        )                                      {
  const { left, width } = chart.bbox;
  const a = Math.max(left, chart.valToPos(from, 'x', true));
  const b = Math.min(left + width, chart.valToPos(to, 'x', true));
  return b < left || a > left + width || b < a ? null : { x: a, width: Math.max(2, b - a) };
}

function drawFaults(chart       , data          )       {
  const { ctx, bbox } = chart;
  ctx.save();
  ctx.fillStyle = color('fault-shade');
  for (const fault of data.faults) {
    const span = between(chart, fault.from, fault.to);
    if (span !== null) ctx.fillRect(span.x, bbox.top, span.width, bbox.height);
  }
  ctx.restore();
}

function drawPhasesAndAlerts(chart       , data          )       {
  const { ctx, bbox } = chart;
  const ratio = devicePixelRatio;
  ctx.save();
  ctx.strokeStyle = color('phase-line');
  ctx.lineWidth = ratio;
  ctx.setLineDash([3 * ratio, 3 * ratio]);
  for (const phase of data.phases) {
    const at = between(chart, phase.from, phase.from);
    if (at === null || at.x <= bbox.left) continue;
    ctx.beginPath();
    ctx.moveTo(at.x, bbox.top);
    ctx.lineTo(at.x, bbox.top + bbox.height);
    ctx.stroke();
  }
  ctx.fillStyle = color('bad');
  for (const alert of data.firing) {
    const span = between(chart, alert.from, alert.to);
    if (span !== null) ctx.fillRect(span.x, bbox.top, span.width, STRIP * ratio);
  }
  ctx.restore();
}

/** Draws one panel as a uPlot chart, with its legend and the marks of the run. */

/** The page loads uPlot's script before this one. */

const HEIGHT = 190;
const SYNC = 'gameday';
const POWERS_OF_TWO = Array.from({ length: 52 }, (_, power) => 2 ** power);
const WHOLE_NUMBERS = Array.from({ length: 15 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat();

/** Stacked series hold their own value plus those below them; a gap counts as nothing. */
function stackedValues(panel           , hidden                     )                      {
  const sums           = [];
  return panel.series.map(({ values }, row) =>
    values.map((value, index) => {
      if (hidden.has(row)) return null;
      sums[index] = (sums[index] ?? 0) + (value ?? 0);
      return value === null ? null : (sums[index] ?? null);
    }),
  );
}

function alignedData(panel           , data          , hidden                     )                        {
  if (panel.kind === 'heatmap') return [[...data.times], data.times.map(() => null)];
  const rows = panel.stacked ? stackedValues(panel, hidden) : panel.series.map(({ values }) => [...values]);
  return [[...data.times], ...rows];
}

/** Fills the area between each stacked series and the one below. Otherwise each fill would reach down to zero and cover the others. */
function stackBands(panel           )                   {
  return panel.series.slice(1).map((_, index) => ({ series: [index + 2, index + 1] }));
}

/** The range of the y axis: the panel's limits, or else those of the data with a margin. It is never empty. */
function yRange(panel           )                        {
  if (panel.kind === 'heatmap') return [0, panel.series.length];
  return (_, low, high) => {
    const bottom = panel.min ?? low ?? 0;
    const top = panel.max ?? high ?? 1;
    if (panel.max === 1 && panel.min === undefined) return [Math.min(bottom, 0.98) - 0.002, 1.002];
    const room = (top - bottom || Math.abs(top) || 1) * 0.08;
    return [panel.min === undefined ? bottom - room : bottom, top + room];
  };
}

function seriesOptions(panel           , colors                   )                     {
  if (panel.kind === 'heatmap') return [{}, { show: true, points: { show: false } }];
  const stepped = uPlot.paths.stepped?.({ align: 1 });
  const lines = panel.series.map(({ name }, index)                   => {
    const dashed = isLimit(name);
    return {
      label: name,
      stroke: () => color(colors[index] ?? 'muted'),
      // A stacked series is only an area. Where it is 0, its line would run along the top of the series below.
      width: panel.stacked ? 0 : 1.5,
      ...(dashed ? { dash: [6, 4] } : {}),
      ...(panel.stacked
        ? {
            fill: () =>
              color(colors[index] ?? 'muted')
                .replace('rgb(', 'rgba(')
                .replace(')', ', 0.6)'),
          }
        : {}),
      ...(panel.steps && stepped !== undefined ? { paths: stepped } : {}),
      // Draw a point for a sample between two gaps, since no line shows it.
      points: {
        show: (plot, series, first, last) =>
          !dashed && !panel.stacked && hasIsolatedSample(plot.data[series] ?? [], first, last),
        size: 4,
      },
      spanGaps: false,
    };
  });
  return [{}, ...lines];
}

function hasIsolatedSample(values                                      , first        , last        )          {
  for (let index = first; index <= last; index += 1) {
    if (values[index] != null && values[index - 1] == null && values[index + 1] == null) return true;
  }
  return false;
}

/** The tick increments: whole numbers for counts, and powers of two for bytes. */
function tickIncrements(panel           )                       {
  if (panel.steps) return { incrs: WHOLE_NUMBERS };
  return panel.unit === 'bytes' || panel.unit === 'Bps' ? { incrs: POWERS_OF_TWO } : {};
}

function axisOptions(panel           , data          )                   {
  const line = { stroke: () => color('muted'), font: '11px system-ui, sans-serif' };
  const grid = { stroke: () => color('grid'), width: 1 };
  const ticks = { show: false };
  const x = (_           , splits          ) => splits.map((time) => timeText(time, data.origin));
  const increments = tickIncrements(panel);
  const y =
    panel.kind === 'heatmap'
      ? {
          values: (_           , splits          ) => splits.map((middle) => bucketLabel(panel, Math.floor(middle))),
          splits: () => bucketSplits(panel),
        }
      : {
          values: (_           , splits          ) => splits.map((value) => formatValue(value, panel.unit)),
          ...increments,
        };
  return [
    // Ticks are at round offsets from the start of the load, not from the hour.
    {
      ...line,
      grid,
      ticks,
      values: x,
      splits: (plot, _, from, to) => timeSplits(from, to, data.origin, plot.width),
      size: 24,
    },
    { ...line, grid, ticks, ...y, size: widthOfLabels, gap: 4, space: 24 },
  ];
}

/** The axis is wider only for long labels, such as `166 h 40 min`, so that most charts line up. */
function widthOfLabels(_           , labels                                   )         {
  const longest = Math.max(0, ...(labels ?? []).map((label) => label?.length ?? 0));
  return Math.max(66, 7 * longest + 6);
}

function timeSplits(from        , to        , origin        , width        )           {
  // A narrow screen has no room for seven labels with the time of day.
  const most = origin === 0 && width < 560 ? 4 : 7;
  const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 21_600];
  const step = steps.find((candidate) => (to - from) / candidate <= most) ?? 43_200;
  const splits           = [];
  for (let time = origin + Math.ceil((from - origin) / step) * step; time <= to; time += step) splits.push(time);
  return splits;
}

/** The positions of at most eight bucket labels, each in the middle of its row. */
function bucketSplits(panel           )           {
  const every = Math.ceil(panel.series.length / 8);
  return panel.series.map((_, row) => row + 0.5).filter((_, row) => row % every === 0);
}

function createChart(
  host             ,
  legendHost                    ,
  firstPanel           ,
  firstData          ,
  zoomed                                    ,
)        {
  let panel = firstPanel;
  let data = firstData;
  let hidden = new Set        ();
  let plot                   = null;
  let legend                = null;

  const resetZoom = () => {
    zoomed(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
    return null;
  };

  const zoomLegend = ({ scales }           ) => {
    const { min = Number.NEGATIVE_INFINITY, max = Number.POSITIVE_INFINITY } = scales.x ?? {};
    legend?.zoom(
      data.times.findLastIndex((time) => time < min) + 1,
      data.times.findLastIndex((time) => time <= max) + 1,
    );
  };

  const make = (width        )            =>
    new uPlot(
      {
        width,
        height: panel.height ?? HEIGHT,
        legend: { show: false },
        padding: [8, 18, 0, 0],
        cursor: {
          sync: { key: SYNC, scales: ['x', null] },
          drag: { x: true, y: false, setScale: false },
          points: { show: panel.kind !== 'heatmap', size: 5 },
          y: false,
          bind: { dblclick: () => resetZoom },
        },
        scales: { x: { time: false }, y: { range: yRange(panel) } },
        series: seriesOptions(panel, seriesColors(panel.series)).map((each, index) => ({
          ...each,
          show: !hidden.has(index - 1),
        })),
        axes: axisOptions(panel, data),
        ...(panel.stacked ? { bands: stackBands(panel) } : {}),
        hooks: {
          drawClear: [(chart) => drawFaults(chart, data)],
          drawSeries: panel.kind === 'heatmap' ? [(chart) => drawCells(chart, panel, data)] : [],
          draw: [(chart) => drawPhasesAndAlerts(chart, data), zoomLegend],
          setCursor: [
            (chart) =>
              legend?.at(
                chart.cursor.idx ?? null,
                chart.cursor.idx == null ? null : (data.times[chart.cursor.idx] ?? null),
              ),
          ],
          setSelect: [
            (chart) => {
              if (chart.select.width > 4)
                zoomed(
                  chart.posToVal(chart.select.left, 'x'),
                  chart.posToVal(chart.select.left + chart.select.width, 'x'),
                );
              chart.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
            },
          ],
        },
      },
      alignedData(panel, data, hidden),
      host,
    );

  const toggle = (index        , shown         ) => {
    if (shown) hidden.delete(index);
    else hidden.add(index);
    plot?.setSeries(index + 1, { show: shown });
    if (panel.stacked) plot?.setData(alignedData(panel, data, hidden), false);
    plot?.redraw();
  };

  const makeLegend = () => {
    if (legendHost === null) return;
    if (panel.kind === 'heatmap') legendHost.textContent = `Darkest cell: ${formatValue(largestCell(panel), 'ops')}`;
    else legend = createLegend(legendHost, panel, data.origin, seriesColors(panel.series), toggle, hidden);
  };

  return {
    fit(width) {
      if (plot !== null) return plot.setSize({ width, height: panel.height ?? HEIGHT });
      plot = make(width);
      makeLegend();
    },
    update(nextPanel, nextData) {
      const names = panel.series.map(({ name }) => name);
      const nextNames = nextPanel.series.map(({ name }) => name);
      const hasSameLines = nextData.origin === data.origin && nextNames.join('\n') === names.join('\n');
      panel = nextPanel;
      data = nextData;
      if (plot === null) return;
      const { min = 0, max = 1 } = plot.scales.x ?? {};
      if (hasSameLines) {
        plot.setData(alignedData(panel, data, hidden), false);
      } else {
        hidden = new Set([...hidden].map((index) => nextNames.indexOf(names[index] ?? '')).filter((at) => at >= 0));
        plot.destroy();
        plot = make(plot.width);
      }
      if (hasSameLines && legend !== null) legend.update(panel);
      else makeLegend();
      plot.setScale('x', { min, max });
    },
    destroy() {
      plot?.destroy();
    },
    repaint() {
      plot?.redraw(false, true);
    },
    zoom(from, to) {
      plot?.setScale('x', { min: from, max: to });
    },
  };
}
