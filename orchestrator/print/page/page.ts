/** Prints a result as one HTML file that needs neither network nor server. */
import { counted } from '../../../basics/counted.ts';
import { html, json, type Markup } from '../../../basics/markup.ts';
import { OUTCOMES, present, type ResultDocument, type Section, shownIn } from '../document.ts';
import { type PageParts, renderBlocks, renderFigures, renderRows } from './blocks.ts';
import { type PageAssets, renderFrame, renderNavigation } from './frame.ts';
import { renderSentence, renderText } from './text.ts';

/** The number of further findings that are not folded away, so that the timeline is visible without scrolling. */
const FINDINGS_OPEN = 2;

export function printPage(result: ResultDocument, assets: PageAssets): string {
  const { outcome, word, title, id, axis, figures = [], remarks = [] } = result;
  const parts: PageParts = { charts: {}, data: [], packs: [] };
  const [first, ...others] = shownIn('page', result.top);
  const sections = shownIn('page', result.sections);
  const links = sections.flatMap(({ id, link }) => (link === undefined ? [] : [[id, link] as const]));
  const body = html`${renderHeader(result)}
<div class="opening">${first && renderBlocks([first], parts)}${renderFigures(figures)}${renderRows(remarks)}${renderBlocks(others, parts)}</div>
${renderNavigation(links)}
<main>
<noscript><p class="notice">Charts and logs need JavaScript. The verdict and the tables are complete without it.</p></noscript>
${sections.map((section) => renderSection(section, parts))}
</main>
<footer><p>Gameday · ${id}</p></footer>`;
  const data =
    axis && html`<script type="application/json" id="data">${json({ ...axis, charts: parts.charts })}</script>`;
  const verdict = outcome && `${OUTCOMES[outcome].symbol} ${word ?? OUTCOMES[outcome].word}`;
  return renderFrame(present([verdict, title, id]).join(' · '), html`${body}${data}${parts.data}`, assets, {
    afterScript: html`${parts.packs}`,
  });
}

function renderHeader(result: ResultDocument): Markup {
  const { outcome, word, title, headline, story = [], findings = [], facts = [], parents = [] } = result;
  const verdict =
    outcome &&
    html`<p class="verdict"><span class="symbol" aria-hidden="true">${OUTCOMES[outcome].symbol}</span> <span class="word">${word ?? OUTCOMES[outcome].word}</span></p>`;
  const list = (some: readonly string[]) =>
    some.length > 0 && html`<ul class="further">${some.map((text) => html`<li>${renderSentence(text)}</li>`)}</ul>`;
  const folded = findings.slice(FINDINGS_OPEN);
  const steps = shownIn('page', result.steps).map(
    ({ label, command }) => html`<p class="facts step">${label}: <code class="command">${command}</code></p>`,
  );
  return html`<header class="top" data-outcome="${outcome}">${verdict}
<div class="about">
<p class="subject">${parents.map((parent) => html`${renderText(parent)} › `)}${title}</p>
<h1>${renderSentence(headline)}</h1>
${renderRows(story)}${list(findings.slice(0, FINDINGS_OPEN))}${folded.length > 0 && html`<details><summary>${counted(folded.length, 'more finding')}</summary>${list(folded)}</details>`}
<p class="facts">${facts.map((fact) => html`<span>${fact}</span>`)}</p>${steps}
</div>
</header>`;
}

/** The id is inside the fold, because a browser then opens it for a link, also without the script. */
function renderSection({ id, title, gist, isOpen, blocks }: Section, parts: PageParts): Markup {
  if (title === '') return html`<section id="${id}">${renderBlocks(blocks, parts)}</section>`;
  return html`<section><details class="fold"${isOpen && html` open`}><summary><h2>${title}</h2> <span class="gist">${gist}</span></summary><div id="${id}">${renderBlocks(blocks, parts)}</div></details></section>`;
}
