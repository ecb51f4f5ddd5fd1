/** The entry point of the page's script: creates the visible charts, their shared zoom, and the theme button. */

function start()       {
  const charts = new Map                ();
  const button = document.getElementById('theme');
  if (button !== null) {
    startTheme(button, () => {
      for (const chart of charts.values()) chart.repaint();
    });
  }
  const rows = [...document.querySelectorAll                    ('details.row')];
  const unfold = document.getElementById('unfold');
  unfold?.addEventListener('click', () => {
    const open = unfold.getAttribute('aria-pressed') !== 'true';
    unfold.setAttribute('aria-pressed', String(open));
    for (const row of rows) row.open = open;
  });
  const block = document.getElementById('data');
  if (block === null) return;
  const data = JSON.parse(block.textContent ?? '')            ;
  const first = data.times[0] ?? 0;
  const last = data.times.at(-1) ?? 1;
  let shown = { from: first, to: last };
  const reset = document.getElementById('reset');

  const zoom = (from        , to        ) => {
    shown = { from: Math.max(first, from), to: Math.min(last, to) };
    if (shown.to <= shown.from) return;
    for (const chart of charts.values()) chart.zoom(shown.from, shown.to);
    reset?.toggleAttribute('hidden', shown.from === first && shown.to === last);
  };
  reset?.addEventListener('click', () => zoom(first, last));
  for (const zoomButton of document.querySelectorAll             ('button.zoom')) {
    zoomButton.addEventListener('click', () => {
      zoom(Number(zoomButton.dataset.from) / 1000, Number(zoomButton.dataset.to) / 1000);
      if (!rows.some((row) => row.open)) rows.find((row) => row.querySelector('.chart'))?.setAttribute('open', '');
      document.querySelector('.key')?.scrollIntoView({ block: 'start' });
    });
  }

  // A closed row has no width, so its charts are created when it is opened.
  const observer = new ResizeObserver((entries) => {
    for (const { target, contentRect } of entries) {
      if (contentRect.width === 0) continue;
      const chart = charts.get(target);
      chart?.fit(Math.floor(contentRect.width));
      chart?.zoom(shown.from, shown.to);
    }
  });
  for (const host of document.querySelectorAll             ('[data-chart]')) {
    const id = host.dataset.chart ?? '';
    const panel = data.charts[id];
    if (panel === undefined) continue;
    const { times = data.times, firing = data.firing } = panel;
    const legend = document.querySelector             (`[data-legend="${id}"]`);
    charts.set(host, createChart(host, legend, panel, { ...data, times, firing }, zoom));
    observer.observe(host);
  }
}

start();
