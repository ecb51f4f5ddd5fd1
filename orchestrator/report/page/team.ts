/** Renders the team's panels that moved during each fault, and those that are dead. */

import { html, type Markup } from '../../../basics/markup.ts';
import type { EmptyPanel, MovedPanel } from '../../model/dashboards.ts';
import type { ReportInput } from '../input.ts';
import { byReason, DEAD_TITLE, MOVED_TITLE, movedSentence, onlyEmptyTitle, panelCount } from '../team/text.ts';
import type { FaultView } from '../team/types.ts';
import { movedChartId, renderChart } from './charts.ts';
import { renderSection } from './section.ts';
import { renderSentence } from './sentence.ts';

export function renderTeam({ review }: ReportInput): Markup | false {
  if (review === undefined) return false;
  const { faults, dead, empty, problems } = review;
  const list = (some: readonly EmptyPanel[]) =>
    html`<ul class="remarks">${byReason(some, some.length).map(({ names, reason }) => html`<li><b>${names}</b>: ${renderSentence(reason)}</li>`)}</ul>`;
  const sections = [
    faults.length > 0 && renderSection({ id: 'moved', title: MOVED_TITLE, isOpen: true }, faults.map(renderFault)),
    dead.length > 0 &&
      renderSection(
        { id: 'dead-panels', title: DEAD_TITLE, gist: panelCount(dead), isOpen: true },
        html`<p class="lead">These queries in your dashboards show no data from the system. This does not affect the verdict.</p>${list(dead)}`,
      ),
    empty.length > 0 &&
      renderSection({ id: 'empty-panels', title: 'Empty panels', gist: onlyEmptyTitle(review) }, list(empty)),
  ];
  return html`${sections}${problems.map((problem) => html`<p class="notice">${problem}</p>`)}`;
}

function movedText({ dashboard, text }: MovedPanel): string {
  return `${dashboard}: ${text}`;
}

function renderFault(view: FaultView, place: number): Markup {
  const { fault, moved, charts, notes } = view;
  const drawn = charts.map((chart, index) =>
    renderChart({ ...chart, description: movedText(moved[index]!) }, movedChartId(place, index)),
  );
  const others = moved.slice(charts.length).map((each) => html`<li><b>${each.panel}</b> · ${movedText(each)}</li>`);
  const more =
    others.length > 0 &&
    html`<details class="omitted"><summary>${others.length} more</summary><ul class="remarks">${others}</ul></details>`;
  return html`<details class="row"${place === 0 && html` open`}><summary><h3>${fault}</h3> <span class="note">${movedSentence(view)}</span></summary><p class="lead">${notes.join(' ')}</p><div class="panels">${drawn}</div>${more}</details>`;
}
