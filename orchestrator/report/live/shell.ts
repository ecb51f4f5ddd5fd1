/** The HTML of the live page, which its script fills and keeps up to date, and the page of a runbook. */
import { readFile } from 'node:fs/promises';
import { html } from '../../../basics/markup.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { loadAssets, type PageAssets } from '../page/assets.ts';
import { renderFrame, TOOLS } from '../page/frame.ts';
import { renderRunbook } from '../runbooks.ts';
import type { Subject } from './subject.ts';

/** A dashboard under the large charts. Its panels are queried only while it is open. */
export interface DashboardSection {
  readonly id: string;
  readonly title: string;
}

export async function loadLiveAssets(): Promise<PageAssets> {
  const { style, script } = await loadAssets('live.js');
  return { script, style: `${style}\n${await readFile(new URL('./style.css', import.meta.url), 'utf8')}` };
}

export function renderShell(
  subject: Subject,
  sections: readonly DashboardSection[],
  problems: readonly string[],
  assets: PageAssets,
): string {
  const isRun = subject.record !== undefined;
  const ranges = [
    { text: '5 min', ms: 300_000, isChosen: !isRun },
    { text: '1 h', ms: 3_600_000, isChosen: false },
    { text: isRun ? 'All' : '24 h', ms: Number.POSITIVE_INFINITY, isChosen: isRun },
  ].map(
    ({ text, ms, isChosen }) =>
      html`<button type="button" data-range="${ms}" aria-pressed="${String(isChosen)}">${text}</button>`,
  );
  const dashboards = sections.map(
    ({ id, title }, place) =>
      html`<details class="row" data-dashboard="${id}"${!isRun && place === 0 && html` open`}><summary><h2>${title}</h2></summary><ul class="tiles"></ul><div class="panels"></div><p class="lead"></p></details>`,
  );
  const body = html`<div class="live">
<header id="headline" data-tone="plain">
<p class="state"><span id="symbol" aria-hidden="true"></span> <span id="word" role="status"></span></p>
<div><p id="what"></p><p id="details"></p></div>
</header>
<p class="notice" id="notice" role="alert" hidden></p>
<noscript><p class="notice">This page needs JavaScript. "gameday watch" shows the same in a terminal.</p></noscript>
<div class="bar"><div><h1>${subject.title}</h1> <p class="facts"><span id="progress"></span>${subject.facts.map((fact) => html`<span>${fact}</span>`)}</p></div><div class="controls"><div role="group" aria-label="Time range">${ranges}</div>${TOOLS}</div></div>
<div class="columns">
<section aria-label="Rates and charts"><ul class="tiles" id="tiles" aria-label="Now"></ul><div id="large"><div class="panels"></div><p class="lead"></p></div></section>
<aside><h2>Alerts</h2><ul id="alerts"></ul><h2>Faults</h2><ul id="faults"></ul></aside>
</div>
${dashboards}${problems.map((problem) => html`<p class="error">${problem}</p>`)}
</div>`;
  return renderFrame(subject.title, body, assets, { isLive: true });
}

export function renderRunbookPage(alert: string, markdown: string, assets: PageAssets): string {
  const body = html`<div class="live text"><p><a href="/">Live page</a></p><h1>${alert}</h1><div class="prose">${renderRunbook(mask(markdown))}</div></div>`;
  return renderFrame(`Runbook of ${alert}`, body, { ...assets, script: '' });
}
