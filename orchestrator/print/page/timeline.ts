/** Renders the timeline: faults and alerts, a lane for each member, the operations, and the logs of a chosen moment. */
import { counted } from '../../../basics/counted.ts';
import { html, json, type Markup, trusted } from '../../../basics/markup.ts';
import { formatOffset } from '../../model/format.ts';
import type { TimelineData } from '../timeline/data.ts';
import type { Bar, Lane, Timeline } from '../timeline/lane.ts';
import { barPlace } from '../timeline/scale.ts';

/** @param parts gets what the timeline's script reads */
export function renderTimeline(timeline: Timeline, parts: Readonly<Record<'data' | 'packs', Markup[]>>): Markup {
  const { events, members, folded, dots, since, notes, data, packs } = timeline;
  parts.data.push(html`<script type="application/json" id="timeline-data">${json(data)}</script>`);
  // Chromium parses plain text about twice as fast as an attribute or the content of a script.
  for (const [name, texts] of Object.entries(packs))
    for (const [id, text] of texts.entries())
      if (text !== null) parts.packs.push(html`<template id="${name}-${id}">${trusted(text)}</template>\n`);
  const draw = (lane: Lane) => renderLane(lane, data);
  return html`<section id="timeline" aria-label="Timeline"><div class="timeline"><div id="lanes">
${events.map(draw)}
<div class="members">${members.map(draw)}
${folded && html`<details><summary>${folded.title}</summary>${folded.lanes.map(draw)}</details>`}</div>
${dots && renderDots(dots)}
<div class="lane axis" aria-hidden="true"><span class="lane-name">${since}<br>UTC</span><div class="track" id="ticks"></div></div>
<div id="brush" hidden></div><div id="cursor" hidden></div></div>
<p class="note">${hint(timeline)} <span id="thinned"></span> ${notes.join(' ')} <button type="button" class="reset" hidden>Show the whole run</button></p>
<p id="chosen" aria-live="polite" hidden></p>
${renderLogs(data)}</div></section>`;
}

function renderLane({ name, bars }: Lane, { origin, ...shown }: TimelineData): Markup {
  const label = ({ text, from, to }: Bar) => `${text} ${formatOffset(from - origin)} to ${formatOffset(to - origin)}`;
  const drawn = bars.map((bar) => {
    const [from, to] = [bar.from - origin, bar.to - origin];
    const place = barPlace({ from, to }, shown);
    return (
      place &&
      html`<svg class="bar" x="${place.x}%" width="${place.width}%" data-from="${from}" data-to="${to}"><title>${label(bar)}</title><rect class="${bar.kind}" width="100%" y="2" height="16" rx="3"/><text x="5" y="14" data-long="${bar.text}" data-short="${bar.shortText}">${bar.text}</text></svg>`
    );
  });
  const spoken = bars.map(label).join('; ') || 'nothing';
  return html`<div class="lane"><span class="lane-name">${name}</span><svg class="track" role="img" aria-label="${name}: ${spoken}" height="20">${drawn}</svg></div>`;
}

function renderDots(entries: NonNullable<Timeline['dots']>): Markup {
  const spoken = `Latency of each operation over time: ${entries.map(({ text }) => text).join(', ')}`;
  return html`<figure class="lane operations"><figcaption class="lane-name"><b>Operations, by latency</b><ul>${entries.map(({ kind, text }) => html`<li><i class="${kind}"></i>${text}</li>`)}</ul></figcaption>
<div class="track"><canvas id="dots" role="img" aria-label="${spoken}"></canvas><div id="latencies" aria-hidden="true"></div></div></figure>`;
}

function hint({ dots, data }: Timeline): string {
  const clicks = [dots && 'a dot for its operation', data.logs?.sources.length && 'any moment for its logs'];
  return clicks.some(Boolean) ? `Drag to zoom. Click ${clicks.filter(Boolean).join(', or ')}.` : 'Drag to zoom.';
}

function renderLogs({ logs }: TimelineData): Markup | false {
  const sources = logs?.sources ?? [];
  if (sources.length === 0) return false;
  const lines = sources.flatMap(({ packs }) => packs).reduce((sum, { count }) => sum + count, 0);
  const names = [...new Set(sources.map(({ name }) => name))];
  const hasNews = sources.some(({ newPatterns }) => newPatterns.length > 0);
  return html`<details id="logs"><summary>Logs: ${counted(lines, 'line')}, merged by time</summary>
<div class="log-tools"><input type="search" id="log-filter" placeholder="Filter: word, -excluded" aria-label="Filter the logs">
<select id="log-source" aria-label="Source"><option value="">All sources</option>${names.map((name) => html`<option>${name}</option>`)}</select>
<label${!hasNews && html` hidden`}><input type="checkbox" id="log-new"> Only <b>new</b> lines</label><span id="log-status" aria-live="polite"></span></div>
${sources.map(({ file, problem }) => problem !== undefined && html`<p class="error">${file} was not read completely: ${problem}</p>`)}
<div id="log-lines" tabindex="0" role="region" aria-label="Log lines"></div></details>`;
}
