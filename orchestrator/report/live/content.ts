/** The parts of a live page that do not change. They are read when the page is first opened. */

import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { html } from '../../../basics/markup.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { loadAssets, type PageAssets, renderFrame, TOOLS } from '../../print/page/frame.ts';
import { renderRunbook } from '../../print/page/runbook.ts';
import { type DashboardModel, loadDashboards } from '../dashboards.ts';
import { loadRunbooks } from '../runbooks.ts';
import type { Subject } from './subject.ts';

export interface Content {
  readonly assets: PageAssets;
  readonly shell: string;
  /** The dashboards by the id of their collapsible section. The section of the nodes' own metrics has no dashboard. */
  readonly dashboards: ReadonlyMap<string, DashboardModel | undefined>;
  /** The runbooks as Markdown, by the name of their alert. */
  readonly runbooks: ReadonlyMap<string, string>;
}

/** A dashboard under the large charts. Its panels are queried only while it is open. */
interface DashboardSection {
  readonly id: string;
  readonly title: string;
}

export async function loadContent(subject: Subject): Promise<Content> {
  const assets = await loadLiveAssets();
  const dashboards = new Map<string, DashboardModel | undefined>();
  const sections: DashboardSection[] = [];
  const add = (title: string, dashboard?: DashboardModel) => {
    const id = String(sections.length);
    sections.push({ id, title });
    dashboards.set(id, dashboard);
  };
  const problems: string[] = [];
  if (subject.drawsOwnMetrics) add(`Metrics of ${subject.system}`);
  for (const file of subject.dashboards) {
    try {
      for (const dashboard of await loadDashboards([file])) add(dashboard.title.replace(/^Gameday \/ /, ''), dashboard);
    } catch (error) {
      problems.push(`The dashboard ${basename(file)} could not be read: ${messageOf(error)}`);
    }
  }
  const runbooks = new Map<string, string>();
  for (const folder of subject.runbooks) {
    try {
      for (const [alert, markdown] of await loadRunbooks(folder, subject)) runbooks.set(alert, markdown);
    } catch (error) {
      problems.push(`The runbooks could not be read: ${messageOf(error)}`);
    }
  }
  return {
    assets,
    dashboards,
    shell: renderShell(mask(subject), mask(sections), mask(problems), assets),
    runbooks,
  };
}

/** The HTML of the live page, which its script fills and keeps up to date, and the page of a runbook. */
async function loadLiveAssets(): Promise<PageAssets> {
  const { style, script } = await loadAssets('live.js');
  return { script, style: `${style}\n${await readFile(new URL('./style.css', import.meta.url), 'utf8')}` };
}

function renderShell(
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
<aside><h2>Alerts</h2><ul id="alerts"></ul><div hidden><h2>Growth</h2><ul id="growth"></ul></div><h2>Faults and incidents</h2><ul id="faults"></ul></aside>
</div>
${dashboards}${problems.map((problem) => html`<p class="error">${problem}</p>`)}
</div>`;
  return renderFrame(subject.title, body, assets, { isLive: true });
}

export function renderRunbookPage(alert: string, markdown: string, assets: PageAssets): string {
  const body = html`<div class="live text"><p><a href="/">Live page</a></p><h1>${alert}</h1><div class="prose">${renderRunbook(mask(markdown))}</div></div>`;
  return renderFrame(`Runbook for ${alert}`, body, { ...assets, script: '' });
}
