/** The timeline: faults and alerts, a lane for each node, the operations, and the logs of a chosen moment. */
import { counted, grouped } from '../../../basics/counted.ts';
import { html, json, type Markup, trusted } from '../../../basics/markup.ts';
import { formatOffset } from '../../model/format.ts';
import { loadStart, reportWindow } from '../input.ts';
import type { TimelineData } from '../timeline/data.ts';
import type { OperationDots } from '../timeline/dots.ts';
import { eventLanes } from '../timeline/event_lanes.ts';
import type { Bar, Lane } from '../timeline/lane.ts';
import { memberLanes } from '../timeline/member_lanes.ts';
import { runMoments } from '../timeline/moments.ts';
import { barPlace } from '../timeline/scale.ts';
import type { PageInput } from './input.ts';

/** Further members are folded away, those to which nothing happened first. */
const MEMBER_LANES_OPEN = 7;
const MEMBER_LANES_MAX = 200;
/** From this many on, the red dots may be a sample. The verdict has their number. */
const MARKS_COUNTED_MAX = 50_000;

const OUTCOME_NAMES: Readonly<Record<string, string>> = {
  ok: 'served',
  unknown: 'failed, may have taken effect',
  failed: 'failed',
};

export function renderTimeline(input: PageInput): Markup {
  const { record } = input;
  const draw = (lane: Lane) => renderLane(lane, input);
  const members = memberLanes(record);
  const ranked = members.toSorted((a, b) => b.bars.length - a.bars.length);
  const open = new Set(ranked.slice(0, MEMBER_LANES_OPEN));
  const folded = ranked.slice(MEMBER_LANES_OPEN, MEMBER_LANES_MAX);
  const total = members.length > MEMBER_LANES_MAX && `, of ${grouped(members.length)}`;
  const since = record.observed === undefined ? 'since load start' : 'since start';
  return html`<section id="timeline" aria-label="Timeline"><div class="timeline"><div id="lanes">
${eventLanes(input).map(draw)}
<div class="members">${members.filter((lane) => open.has(lane)).map(draw)}
${folded.length > 0 && html`<details><summary>${counted(folded.length, 'more node')}${total}</summary>${folded.map(draw)}</details>`}</div>
${renderOperations(input)}
<div class="lane axis" aria-hidden="true"><span class="lane-name">${since}<br>UTC</span><div class="track" id="ticks"></div></div>
<div id="brush" hidden></div><div id="cursor" hidden></div></div>
<p class="note">${hint(input)} <span id="thinned"></span> ${operationNotes(input).join(' ')} <button type="button" class="reset" hidden>Show the whole run</button></p>
<p id="chosen" aria-live="polite" hidden></p>
${renderLogs(input)}</div></section>`;
}

function renderLane({ name, bars }: Lane, { record }: PageInput): Markup {
  const origin = loadStart(record);
  const window = reportWindow(record);
  const label = ({ text, from, to }: Bar) => `${text} ${formatOffset(from - origin)} to ${formatOffset(to - origin)}`;
  const drawn = bars.map((bar) => {
    const place = barPlace(bar, window);
    return (
      place &&
      html`<svg class="bar" x="${place.x}%" width="${place.width}%" data-from="${bar.from - origin}" data-to="${bar.to - origin}"><title>${label(bar)}</title><rect class="${bar.kind}" width="100%" y="2" height="16" rx="3"/><text x="5" y="14" data-long="${bar.text}" data-short="${bar.shortText}">${bar.text}</text></svg>`
    );
  });
  const spoken = bars.map(label).join('; ') || 'nothing';
  return html`<div class="lane"><span class="lane-name">${name}</span><svg class="track" role="img" aria-label="${name}: ${spoken}" height="20">${drawn}</svg></div>`;
}

function legendEntries({ counts, findings }: OperationDots): { readonly kind: string; readonly text: string }[] {
  const isSample = [...findings.values()].reduce((sum, count) => sum + count, 0) >= MARKS_COUNTED_MAX;
  const outcomes = Object.entries(counts).filter(([, count]) => count > 0);
  return [
    ...outcomes.map(([kind, count]) => ({
      kind,
      text: `${grouped(count)} ${OUTCOME_NAMES[kind]}`,
    })),
    ...[...findings].map(([what, count]) => ({ kind: 'wrong', text: isSample ? what : `${what} × ${grouped(count)}` })),
  ];
}

function renderOperations({ operations }: PageInput): Markup | false {
  if (!operations) return false;
  const entries = legendEntries(operations);
  const spoken = `Latency of each operation over time: ${entries.map(({ text }) => text).join(', ')}`;
  return html`<figure class="lane operations"><figcaption class="lane-name"><b>Operations, by latency</b><ul>${entries.map(({ kind, text }) => html`<li><i class="${kind}"></i>${text}</li>`)}</ul></figcaption>
<div class="track"><canvas id="dots" role="img" aria-label="${spoken}"></canvas><div id="latencies" aria-hidden="true"></div></div></figure>`;
}

function hint({ operations, logs }: PageInput): string {
  const clicks = [
    operations && 'a dot for its operation',
    logs?.data.sources.length && 'any moment for its logs',
  ].filter(Boolean);
  return clicks.length === 0 ? 'Drag to zoom.' : `Drag to zoom. Click ${clicks.join(', or ')}.`;
}

function operationNotes({ record, operations }: PageInput): string[] {
  if (record.load === null || operations === null) return [];
  if (operations === undefined)
    return ['The history was not read, so no operations are drawn: run `gameday report` to try again.'];
  const { later, isComplete } = operations;
  return [
    ...(later > 0 ? [`Not drawn: ${counted(later, 'operation')} after the last moment that the run recorded.`] : []),
    ...(isComplete ? [] : ['This history does not include refused operations and unanswered reads.']),
  ];
}

function renderLogs({ logs }: PageInput): Markup | false {
  const sources = logs?.data.sources ?? [];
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

/** Renders what the timeline's script reads. */
export function renderTimelineData(input: PageInput): Markup {
  const { record, logs, operations } = input;
  const origin = loadStart(record);
  const { from, to } = reportWindow(record);
  const data: TimelineData = {
    origin,
    from: from - origin,
    to: to - origin,
    faults: record.faults.flatMap(({ injectedAt, healedAt = to }) =>
      injectedAt === undefined ? [] : [{ from: injectedAt - origin, to: healedAt - origin }],
    ),
    moments: runMoments(input),
    logs: logs?.data,
    operations: operations?.data,
  };
  return html`<script type="application/json" id="timeline-data">${json(data)}</script>`;
}

/**
 * Renders the compressed logs and operations. They follow the script, so the page is drawn before they are read.
 * Chromium parses plain text about twice as fast as an attribute or the content of a script.
 */
export function renderPacks({ logs, operations }: PageInput): Markup {
  const elements = (name: string, texts: readonly (string | null)[] = []) =>
    texts.map((text, id) => text !== null && html`<template id="${name}-${id}">${trusted(text)}</template>\n`);
  return html`${elements('logs', logs?.packs)}${elements('operations', operations?.packs)}`;
}
