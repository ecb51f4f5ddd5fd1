/** Renders the blocks of a document. */
import { type Content, html, type Markup, trusted } from '../../../basics/markup.ts';
import { isAnomaly } from '../anomaly.ts';
import {
  type Block,
  type Cell,
  type Chart,
  type Figure,
  type Group,
  type LogLine,
  plainText,
  type Row,
  type Sketch,
  shownIn,
  type Table,
  type Text,
} from '../document.ts';
import { renderAnomaly } from './anomaly.ts';
import type { ChartData } from './data.ts';
import { renderRunbook } from './runbook.ts';
import { renderSentence, renderText } from './text.ts';
import { renderTimeline } from './timeline.ts';
import { renderTrace } from './trace.ts';
import { renderTrend } from './trend.ts';
import { renderViolation } from './violation.ts';

/** Collects what the blocks pass to the page's script. */
export interface PageParts {
  readonly charts: Record<string, ChartData>;
  readonly data: Markup[];
  /** Large data, which follow the script so that the page is drawn before they are read. */
  readonly packs: Markup[];
}

export function renderBlocks(blocks: readonly Block[] | undefined, parts: PageParts): Content {
  return shownIn('page', blocks).map((block) => renderBlock(block, parts));
}

function renderBlock(block: Block, parts: PageParts): Content {
  switch (block.kind) {
    case 'text':
      return html`<p${block.look && html` class="${block.look}"`}>${renderSentence(block.text)}</p>`;
    case 'list':
      return renderList(block.items);
    case 'rows':
      return renderRows(block.rows);
    case 'names':
      return html`<p class="note">${block.before}${block.names.join(', ')}${block.after}</p>`;
    case 'code':
      return html`<pre><code>${renderText(block.text)}</code></pre>`;
    case 'figures':
      return renderFigures(block.figures);
    case 'table':
      return block.rows.length > 0 && renderTable(block, parts);
    case 'group':
      return renderGroup(block, parts);
    case 'log':
      return block.lines.map(renderLogLine);
    case 'example':
      return isAnomaly(block.example) ? renderAnomaly(block.example) : renderViolation(block.example);
    case 'trace':
      return renderTrace(block);
    case 'picture':
      return html`<figure class="picture">${trusted(block.svg)}</figure>`;
    case 'chart':
      return renderChart(block, parts);
    case 'sketch':
      return renderSketch(block);
    case 'trend':
      return renderTrend(block);
    case 'timeline':
      return renderTimeline(block.timeline, parts);
    case 'key':
      return html`<div class="key" aria-label="Marks in the charts">${block.canUnfold && html`<button type="button" id="unfold" aria-pressed="false">Show all charts</button>`}<span><i class="mark-fault"></i>fault active</span><span><i class="mark-phase"></i>phase begins</span><span><i class="mark-firing"></i>alert firing</span><span class="hint">Drag in a chart to zoom all of them, double-click to see everything again.</span></div>`;
    case 'zoom':
      return html` <button type="button" class="zoom" data-from="${block.from}" data-to="${block.to}">zoom charts</button>`;
    case 'runbook':
      return html`<details class="runbook"><summary>Runbook</summary><div class="prose">${renderRunbook(block.markdown)}</div></details>`;
    case 'mermaid':
      return null;
  }
}

function renderList(items: (Block & { kind: 'list' })['items']): Content {
  const lines = items.map((item) =>
    typeof item === 'object' && 'items' in item
      ? html`<li>${renderSentence(item.text)}${renderList(item.items)}</li>`
      : html`<li>${renderSentence(item)}</li>`,
  );
  return lines.length > 0 && html`<ul class="further">${lines}</ul>`;
}

export function renderRows(rows: readonly Row[]): Content {
  const lines = rows.map(({ label, text, mark }) => {
    const outcome = mark && html` data-outcome="${mark}"`;
    return html`<dt${outcome}>${label}</dt><dd${outcome}>${renderSentence(text)}</dd>`;
  });
  return lines.length > 0 && html`<dl class="rows">${lines}</dl>`;
}

export function renderFigures(figures: readonly Figure[]): Content {
  // A long name such as AcknowledgedWriteLost may wrap between its words.
  const breakable = (text: string) =>
    text.split(/(?<=[a-z])(?=[A-Z])/).map((part, index) => html`${index > 0 && html`<wbr>`}${part}`);
  const tiles = figures.map(
    ({ name, group, value, note, mark, flag, description }) =>
      html`<li class="tile" data-outcome="${mark}" title="${description}"><span class="value">${value}</span><span class="name">${group && `${group} `}${name}${note && ` ${note}`}</span>${flag && html`<span class="flag">${breakable(flag)}</span>`}</li>`,
  );
  return tiles.length > 0 && html`<ul class="tiles">${tiles}</ul>`;
}

/** The first column names the rows. On a narrow screen each row becomes a block of labelled cells. */
function renderTable({ caption, columns, rows, look }: Table, parts: PageParts): Markup {
  const content = (cell: Cell) =>
    typeof cell === 'object' && 'cell' in cell
      ? [renderSentence(cell.cell), renderBlocks(cell.more, parts)]
      : renderText(cell);
  const body = rows.map(
    ([name = '', ...cells]) =>
      html`<tr><th scope="row">${content(name)}</th>${cells.map((cell, index) => html`<td data-label="${columns[index + 1]}">${content(cell)}</td>`)}</tr>`,
  );
  return html`<div class="scroll"><table class="stacked${look && ` ${look}`}">${caption !== undefined && html`<caption>${caption}</caption>`}<thead><tr>${columns.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead><tbody>${body}</tbody></table></div>`;
}

const FOLD_CLASSES = { fold: 'met', row: 'row', aside: 'aside' };

function renderGroup({ look, id, title = '', gist, isOpen, mark, blocks }: Group, parts: PageParts): Markup {
  const body = renderBlocks(blocks, parts);
  const anchor = id && html` id="${id}"`;
  const heading = (text: Text) => plainText(text) !== '' && html`<h3>${renderText(text)}</h3>`;
  if (look === 'fold' || look === 'row' || look === 'aside') {
    const summary = look === 'row' ? html`${heading(title)} <span class="contents">${gist}</span>` : renderText(title);
    return html`<details class="${FOLD_CLASSES[look]}"${anchor}${isOpen && html` open`}><summary>${summary}</summary>${body}</details>`;
  }
  return html`<div class="${look === 'grid' ? 'panels' : look}"${anchor}${mark && html` data-outcome="${mark}"`}>${heading(title)}${body}</div>`;
}

/** A click on the line shows it in the logs. */
function renderLogLine({ time, source, text, similar, place: { at, file, line } }: LogLine): Markup {
  return html`<button type="button" class="clue log-line" data-at="${at}" data-file="${file}" data-line="${line}" title="${file}:${line}"><time>${time}</time><span class="source">${source}</span><span>${text}<span class="labels">${similar}</span></span></button>`;
}

/** Its title and what stands below it are readable without the script, and with a screen reader. */
function renderChart({ id, title, description, data, blocks }: Chart, parts: PageParts): Markup {
  // Six digits are more than a chart can show, and much shorter than Prometheus' values.
  const short = (value: number | null) => (Number.isFinite(value) ? Number(value!.toPrecision(6)) : null);
  if (data !== undefined)
    parts.charts[id] = { ...data, series: data.series.map((each) => ({ ...each, values: each.values.map(short) })) };
  const canvas =
    data &&
    html`<div class="chart" data-kind="${data.kind}" data-chart="${id}"></div><div class="legend" data-legend="${id}"></div>`;
  return html`<figure class="panel"><figcaption><h4>${renderText(title)}</h4>${description !== undefined && html`<p>${description}</p>`}</figcaption>${canvas}${renderBlocks(blocks, parts)}</figure>`;
}

function renderSketch({ text, title, when, drawing }: Sketch): Markup {
  const sentence = html`<p>${renderSentence(text)}<span class="note">${title}; <span class="seen">seen ${when}</span></span></p>`;
  if (drawing === undefined) return html`<div class="change">${sentence}</div>`;
  const { points, shades, values, times } = drawing;
  // The line breaks where the signal had no value, and a lone value is a dot.
  const steps = points.map(([x, y], place) => {
    if (y === null) return '';
    const point = `${x.toFixed(1)} ${(100 - y).toFixed(0)}`;
    return (points[place - 1]?.[1] ?? null) === null ? `M${point}h0` : `L${point}`;
  });
  const shaded = shades.map(
    ({ kind, x, width }) => html`<rect class="${kind}" x="${x}" width="${width}" height="100"/>`,
  );
  const spans = (texts: readonly string[]) => texts.map((each) => html`<span>${each}</span>`);
  return html`<div class="change">${sentence}<figure role="img" aria-label="${title}, between ${values[1]} and ${values[0]}"><div class="values">${spans(values)}</div><svg viewBox="0 0 100 100" preserveAspectRatio="none">${shaded}<path d="${steps}"/></svg><div class="times">${spans(times)}</div></figure></div>`;
}
