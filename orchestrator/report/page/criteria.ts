/** Renders the section with the criteria: what was asked of each alert, what it did, its chart and its runbook. */

import { counted } from '../../../basics/counted.ts';
import { type Content, html, type Markup } from '../../../basics/markup.ts';
import { formatRuleValue, isMeasure, labelsText, objectiveText } from '../../inputs/rules/text.ts';
import { formatSeconds } from '../../model/format.ts';
import type { CriterionResult, Interval } from '../../model/verdict.ts';
import { CRITERIA_COLUMNS, expectationText, objectivesText } from '../criteria_table.ts';
import { deadEndFacts } from '../dead_end.ts';
import {
  expandDescription,
  expandSummary,
  loadStart,
  OUTCOMES,
  outcomeOf,
  type ReportInput,
  sortedCriteria,
  spanText,
} from '../input.ts';
import { renderRunbook } from '../runbooks.ts';
import { blindSpots } from '../tested.ts';
import { renderCriterionCharts } from './criterion_charts.ts';
import type { PageInput } from './input.ts';
import { renderSection } from './section.ts';
import { renderSentence } from './sentence.ts';
import { renderBadge } from './table.ts';

/** A flapping alert with a hundred label sets must not bury the rest of the table. */
const INTERVALS_SHOWN = 6;

function intervals(title: string, all: readonly Interval[], criterion: CriterionResult, origin: number): Markup | null {
  if (all.length === 0) return null;
  const shown = all.slice(0, INTERVALS_SHOWN);
  return html`<div class="intervals"><span class="label">${title}</span><ul>${shown.map((interval) => {
    const isKnown = interval.peak !== null && isMeasure(criterion.expr, criterion.annotations);
    const peak = isKnown ? `, at worst ${formatRuleValue(interval.peak, criterion.annotations, criterion.expr)}` : '';
    return html`<li><b>${spanText(interval, origin)}</b> (${formatSeconds((interval.to - interval.from) / 1000)}${peak}) <span class="labels">${labelsText(interval.labels)}</span></li>`;
  })}${all.length > shown.length && html`<li>and ${all.length - shown.length} more</li>`}</ul></div>`;
}

/**
 * The times at which the alert fired. A checker's alert fires only after the load, so the times of the violating operations are shown
 * instead.
 */
function times(criterion: CriterionResult, origin: number): Content {
  const { provenBy, firing, pending } = criterion;
  if (provenBy === undefined)
    return [
      intervals(criterion.ifLasted ? 'would fire if this lasted' : 'firing', firing, criterion, origin),
      intervals('pending', pending, criterion, origin),
    ];
  // The reason and the timeline name the starts of these operations.
  const { moments = [provenBy] } = provenBy;
  const span = { from: (moments[0] ?? provenBy).from, to: (moments.at(-1) ?? provenBy).to };
  return html`<div class="intervals"><span class="label">when</span><ul><li><b>${spanText(span, origin)}</b> <span class="labels">${provenBy.nodes.map((node) => `node ${node}`).join(', ')}</span></li></ul></div>`;
}

function details(criterion: CriterionResult, { record, runbooks }: ReportInput): Markup {
  const objective = objectiveText(criterion.expr, record.scenario.objectives);
  const runbook = runbooks.get(criterion.alert);
  // Older versions shortened the rule.
  const shortened = (criterion.stretched ?? []).filter(({ isWritten }) => !isWritten);
  const stretched = shortened.map(
    (rule) =>
      html`<p>With time × ${rule.factor}, for ${formatSeconds(rule.for / 1000)}:</p><pre><code>${rule.expr}</code></pre>`,
  );
  return html`<details class="rule"><summary>Rule</summary><pre><code>${criterion.expr}</code></pre><p>for ${formatSeconds(
    criterion.for / 1000,
  )}${criterion.labels.severity !== undefined && `, severity ${criterion.labels.severity}`}${objective !== null && `, objective ${objective}`}</p>${stretched}</details>${
    runbook !== undefined &&
    html`<details class="runbook"><summary>Runbook</summary><div class="prose">${renderRunbook(runbook)}</div></details>`
  }`;
}

function deadEndPlace({ deadEnd }: CriterionResult): Content {
  if (deadEnd === undefined) return null;
  const { before, part, after } = deadEnd;
  const facts = deadEndFacts(deadEnd).map(([label, text]) =>
    label === '' ? html`<p>${text}</p>` : html`<p><span class="label">${label}</span> <code>${text}</code></p>`,
  );
  return html`<pre><code>${before}<mark>${part}</mark>${after}</code></pre>${facts}`;
}

function whatHappened(criterion: CriterionResult, input: ReportInput): Markup {
  const description = expandDescription(criterion);
  return html`<p>${renderSentence(criterion.reason)}</p>${deadEndPlace(criterion)}${times(criterion, loadStart(input.record))}${
    description !== null && html`<p><span class="label">the alert says</span> ${renderSentence(description)}</p>`
  }${details(criterion, input)}`;
}

/** A summary states a problem, so that of a silent alert must not read as a finding. */
function summaryText(criterion: CriterionResult): string {
  const summary = expandSummary(criterion);
  return summary === '' || criterion.firing.length > 0 ? summary : `Fires if: ${summary}`;
}

/** The cells that have more than their column's text, by the title of the column. */
const RICH_CELLS: Readonly<Record<string, (criterion: CriterionResult, input: ReportInput) => Markup>> = {
  Result: ({ result }) => html`<td>${renderBadge(result)}</td>`,
  Alert: (criterion) => html`<th scope="row">${criterion.alert}<p class="summary">${summaryText(criterion)}</p></th>`,
  'What happened': (criterion, input) => html`<td>${whatHappened(criterion, input)}</td>`,
};

/** Renders a criterion that was not met, with the chart of its rule beside it. Its heading has the plain columns. */
function card(criterion: CriterionResult, input: PageInput): Markup {
  const facts = CRITERIA_COLUMNS.filter(({ title }) => !(title in RICH_CELLS)).map(
    ({ title, text }) => `${title.toLowerCase()}: ${text(criterion)}`,
  );
  return html`<article class="criterion" data-outcome="${criterion.result}"><div>
<h3>${renderBadge(criterion.result)} ${criterion.alert} <span class="summary">${facts.join(' · ')}</span></h3>
<p class="summary">${summaryText(criterion)}</p>${whatHappened(criterion, input)}</div>
${renderCriterionCharts(input, criterion)}</article>`;
}

function row(criterion: CriterionResult, input: ReportInput): Markup {
  const cells = CRITERIA_COLUMNS.map(
    ({ title, text }) =>
      RICH_CELLS[title]?.(criterion, input) ?? html`<td data-label="${title}">${text(criterion)}</td>`,
  );
  return html`<tr data-outcome="${criterion.result}">${cells}</tr>`;
}

function table(criteria: readonly CriterionResult[], input: ReportInput): Markup {
  const head = CRITERIA_COLUMNS.map(({ title }) => html`<th scope="col">${title}</th>`);
  return html`<table class="criteria stacked"><thead><tr>${head}</tr></thead>
<tbody>${criteria.map((criterion) => row(criterion, input))}</tbody></table>`;
}

/** The number of cards that are not folded away. Each takes half a screen. */
const CARDS_OPEN = 2;

/** Whether a criterion that was met says more than that its alert was silent. */
function isNotable({ expect, caveat }: CriterionResult): boolean {
  return expect === 'firing' || caveat !== undefined;
}

/** Renders the judged criteria. The gravest of those that were not met are open, or else the notable ones. */
function judged(input: PageInput): Markup {
  const criteria = sortedCriteria(input.record);
  const notMet = criteria.filter(({ result }) => result !== 'pass');
  const cards = notMet.slice(0, CARDS_OPEN).filter(({ result }) => result === notMet[0]!.result);
  const further = notMet.slice(cards.length);
  const notable = outcomeOf(input.record) === 'pass' ? criteria.filter(isNotable) : [];
  const met = criteria.filter((criterion) => criterion.result === 'pass' && !notable.includes(criterion));
  const folded = (summary: string, body: Content) =>
    html`<details class="met"><summary class="met-count">${summary}</summary>${body}</details>`;
  const names = further.map(({ alert, result }) => `${OUTCOMES[result].symbol} ${alert}`).join(' · ');
  const noun = notable.length === 0 ? '' : 'more ';
  return html`${[
    cards.map((criterion) => card(criterion, input)),
    further.length > 0 &&
      folded(
        `${further.length} more not met: ${names}`,
        further.map((criterion) => card(criterion, input)),
      ),
    notable.length > 0 && table(notable, input),
    met.length > 0 && folded(`${counted(met.length, `${noun}criterion`, `${noun}criteria`)} met`, table(met, input)),
  ]}`;
}

function notJudged({ record }: ReportInput): Markup | false {
  const { title, alerts } = blindSpots(record);
  if (alerts.length === 0) return false;
  const items = alerts.map(({ alert, reason }) => html`<li>${alert}: ${renderSentence(reason)}</li>`);
  return html`<details class="left"><summary class="met-count">${title}</summary><ul>${items}</ul></details>`;
}

export function renderCriteria(input: PageInput): Markup {
  const { verdict, scenario } = input.record;
  const wanted = objectivesText(scenario);
  const objectives = wanted !== '' && html`<p class="note">Objectives: ${wanted}</p>`;
  const section = (body: Markup) => renderSection({ id: 'criteria', title: 'Criteria', isOpen: true }, body);
  if (verdict?.criteria.length === 0)
    return section(html`<p class="lead">No alert contributed to the verdict.</p>${notJudged(input)}${objectives}`);
  if (verdict === undefined) {
    const asked = scenario.criteria.map(
      (criterion) => html`<li>${criterion.alert}: ${expectationText(criterion)}</li>`,
    );
    return section(
      html`<details class="left"><summary class="met-count">${counted(asked.length, 'criterion', 'criteria')}, not judged</summary><ul>${asked}</ul></details>${objectives}`,
    );
  }
  return section(html`<p class="lead">Each criterion says whether an alert must fire or stay silent. Times are relative to the start of the ${input.record.observed === undefined ? 'load' : 'judged time'}.</p>
${judged(input)}${notJudged(input)}${objectives}`);
}
