/** The top of the page: the verdict, its reason, and the main figures. */

import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import { errorText } from '../../model/error.ts';
import { existingText } from '../../model/existing_text.ts';
import { formatInstant, formatSeconds } from '../../model/format.ts';
import { describeCluster } from '../../model/hosting.ts';
import type { RunRecord } from '../../model/record.ts';
import { repeatCommand } from '../../model/repetition.ts';
import type { Objective } from '../../model/scenario.ts';
import { formatObjective } from '../criteria_table.ts';
import {
  alertHeadline,
  explainOutcome,
  firedWithoutCriterion,
  furtherReasons,
  OUTCOMES,
  outcomeOf,
  pausesText,
  type ReportInput,
  reportWindow,
  runEnd,
  startedFromText,
} from '../input.ts';
import type { PanelData } from '../panels.ts';
import { formatLoad, setupWords } from '../setup_facts.ts';
import { renderWorst } from './requests.ts';
import { renderSentence } from './sentence.ts';
import { isLatencyUnderFault, type TileValue, tileName, tileObjective, tileText, tileValue } from './tiles.ts';

/** The number of further reasons that are not folded away, so that the timeline is visible without scrolling. */
const FURTHER_OPEN = 2;

function list(reasons: readonly string[]): Markup | false {
  return (
    reasons.length > 0 &&
    html`<ul class="further">${reasons.map((reason) => html`<li>${renderSentence(reason)}</li>`)}</ul>`
  );
}

export function renderHeader(input: ReportInput): Markup {
  const { record } = input;
  const outcome = outcomeOf(record);
  const { word, symbol } = OUTCOMES[outcome];
  const unasked = firedWithoutCriterion(input);
  const headline = alertHeadline(record);
  const further = furtherReasons(record).map(({ text }) => text);
  const { scenario } = record;
  const repeat = outcome === 'fail' || outcome === 'inconclusive' ? repeatCommand(record, input.program) : undefined;
  return html`<header class="top" data-outcome="${outcome}">
<p class="verdict"><span class="symbol" aria-hidden="true">${symbol}</span> <span class="word">${word}</span></p>
<div class="about">
<h1>${scenario.title}</h1>
<p class="sentence">${headline !== null && html`<b>${renderSentence(headline)}</b> `}${renderSentence(explainOutcome(record))}</p>${record.pauses && html`<p class="facts">${pausesText(record)}</p>`}
${list(further.slice(0, FURTHER_OPEN))}${further.length > FURTHER_OPEN && html`<details><summary>${counted(further.length - FURTHER_OPEN, 'more reason')}</summary>${list(further.slice(FURTHER_OPEN))}</details>`}
${renderWorst(input)}
${record.error && errorText(record.error).trim().includes('\n') && html`<details class="whole"><summary>Full error</summary><pre>${errorText(record.error)}</pre></details>\n`}<p class="facts"><span>${scenario.id}</span><span>${record.system}, ${describeCluster(scenario, record.members)}</span>${setupWords(record).map((word) => html`<span>${word}</span>`)}<span>${record.observed === undefined ? formatLoad(scenario.load) : 'an existing system'}</span>${startedFromText(record) && html`<span>${startedFromText(record)}</span>`}${scenario.overlay === 'ci' && html`<span>scaled down for CI</span>`}${scenario.timeScale !== 1 && html`<span>time × ${scenario.timeScale}</span>`}<span><time datetime="${new Date(record.startedAt).toISOString()}">${formatInstant(
    record.startedAt,
  )}</time></span><span>took ${formatSeconds((runEnd(record) - record.startedAt) / 1000, 0)}</span><span>seed ${record.seed}</span></p>
${record.simulated && html`<p class="facts"><b>${record.simulated}</b></p>`}${record.observed && html`<p class="facts">${existingText(record.observed, reportWindow(record)).map((text) => html`<span>${text}</span>`)}</p>`}
${repeat !== undefined && html`<p class="facts">Repeat: <code class="command">${repeat}</code></p>`}
${unasked.length > 0 && html`<p class="facts">These alerts also fired, but do not affect the verdict: ${unasked.join(', ')}.</p>`}
</div>
</header>`;
}

/** Renders the main figures of the run. */
export function renderVerdictTiles(tiles: readonly PanelData[], record: RunRecord): Markup | false {
  return tiles.length > 0 && html`<ul class="tiles">${tiles.map((tile) => renderVerdictTile(tile, record))}</ul>`;
}

/** Whether a value misses its objective. Durations must stay below it, and shares and rates above it. */
function isWorse(value: number | null, objective: Objective): boolean {
  if (value === null) return false;
  return objective.unit === 'seconds' ? value > objective.value : value < objective.value;
}

/** Renders a tile at the top of the page. Without a verdict no tile is green, since the run is incomplete. */
function renderVerdictTile(panel: PanelData, record: RunRecord): Markup {
  const { value, state } = tileValue(panel);
  const objective = isLatencyUnderFault(panel, record) ? undefined : tileObjective(panel, record);
  const text = tileText(panel, record);
  const name = tileName(panel, record);
  if (objective !== undefined && isWorse(value, objective))
    return tile({ panel, text, name }, 'bad', `worse than ${formatObjective(objective).replaceAll(' ', '\u00a0')}`);
  return tile({ panel, text, name }, state === 'good' && outcomeOf(record) === 'none' ? 'plain' : state);
}

/** Renders a stat panel of a dashboard. */
export function renderTile(panel: PanelData): Markup {
  const { text, state } = tileValue(panel);
  return tile({ panel, text, name: panel.title }, state);
}

/** Renders a tile with its value and name. A red tile also says so in words. */
function tile(
  { panel, text, name }: { readonly panel: PanelData; readonly text: string; readonly name: string },
  state: TileValue['state'],
  flag = 'outside its limit',
): Markup {
  return html`<li class="tile" data-state="${state}" title="${panel.description}"><span class="value">${text}</span><span class="name">${name}</span>${
    state === 'bad' && html`<span class="flag">${flag}</span>`
  }${state === 'plain' && panel.caveat !== undefined && html`<span class="caveat">${breakable(panel.caveat)}</span>`}</li>`;
}

/** Lets a long name such as AcknowledgedWriteLost wrap between its words. */
function breakable(text: string): Markup[] {
  return text.split(/(?<=[a-z])(?=[A-Z])/).map((part, index) => html`${index > 0 && html`<wbr>`}${part}`);
}
