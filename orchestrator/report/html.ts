/** Renders `report.html`, a single file that needs neither network nor server. */

import { html, type Markup } from '../../basics/markup.ts';
import { formatInstant } from '../model/format.ts';
import { compareWithPublished } from './baseline.ts';
import { OUTCOMES, outcomeOf, type ReportInput } from './input.ts';
import { renderAttempts } from './page/attempts.ts';
import { renderBaseline } from './page/baseline.ts';
import { renderDashboards, renderData } from './page/charts.ts';
import { renderCheckers } from './page/checkers.ts';
import { renderClues } from './page/clues.ts';
import { renderCriteria } from './page/criteria.ts';
import { renderDifferences, renderLesserDifferences } from './page/differences.ts';
import { renderEnvironment } from './page/environment.ts';
import { renderEvidence } from './page/evidence.ts';
import { type PageAssets, renderFrame, renderNavigation } from './page/frame.ts';
import { renderHeader, renderVerdictTiles } from './page/header.ts';
import type { PageInput } from './page/input.ts';
import { renderLoad } from './page/load.ts';
import { renderPerformance } from './page/performance.ts';
import { renderRecoveries } from './page/recoveries.ts';
import { renderRequestCharts, renderRequestTables } from './page/requests.ts';
import { renderTeam } from './page/team.ts';
import { topTiles } from './page/tiles.ts';
import { renderPacks, renderTimeline, renderTimelineData } from './page/timeline.ts';
import { renderTraces } from './page/traces.ts';
import { withoutEmptyPanels } from './panels.ts';

function navigation(input: ReportInput): Markup {
  const { panels, record } = input;
  const hasPassed = outcomeOf(record) === 'pass';
  const evidence = record.verdict?.evidence === undefined ? [] : ([['evidence', 'What was tested']] as const);
  const sections = [
    ['timeline', 'Timeline'],
    ...(input.requests ? ([['requests', 'Requests']] as const) : []),
    ...(hasPassed ? evidence : []),
    ['criteria', 'Criteria'],
    ...(renderAttempts(input) === false ? [] : ([['attempts', 'Failed requests']] as const)),
    ...(record.verdict?.slowTraces === undefined ? [] : ([['traces', 'Traces']] as const)),
    ...(record.checkers === undefined ? [] : ([['checkers', 'Correctness']] as const)),
    ...(hasPassed ? [] : evidence),
    ...(compareWithPublished(input) === null ? [] : ([['reference', 'Baseline']] as const)),
    ...(record.faults.length === 0 ? [] : ([['faults', 'Recoveries']] as const)),
    ...(input.performance ? ([['performance', 'Throughput']] as const) : []),
    ...(input.review?.faults.length ? ([['moved', 'Your panels']] as const) : []),
    ...(input.review?.dead.length ? ([['dead-panels', 'Dead panels']] as const) : []),
    ...(panels?.dashboards.length ? ([['charts', 'Charts']] as const) : []),
    ['load', 'Load'],
    ['environment', 'Environment'],
  ] as const;
  return renderNavigation(sections);
}

export function renderHtml(whole: PageInput, assets: PageAssets): string {
  const { record } = whole;
  const panels = whole.panels && { ...whole.panels, dashboards: whole.panels.dashboards.map(withoutEmptyPanels) };
  const input = { ...whole, panels };
  // These tiles are shown at the top of the page, and left out of their dashboard.
  const tiles = topTiles(panels, record);
  const { word, symbol } = OUTCOMES[outcomeOf(record)];
  const hasPassed = outcomeOf(record) === 'pass';
  return renderFrame(
    `${symbol} ${word} · ${record.scenario.id} · ${formatInstant(record.startedAt)}`,
    html`<a class="skip" href="#criteria">Skip to the criteria</a>
${renderHeader(input)}${renderDifferences(input)}${renderRequestCharts(input)}${renderClues(input)}
${renderTimeline(input)}
${renderVerdictTiles(tiles, record)}
${navigation(input)}
<main>
<noscript><p class="notice">Charts and logs need JavaScript. The verdict, the clues, the criteria and the tables are complete without it.</p></noscript>
${renderRequestTables(input)}${hasPassed && renderEvidence(input)}${renderCriteria(input)}
${renderAttempts(input)}${renderTraces(input)}
${renderCheckers(input)}${!hasPassed && renderEvidence(input)}
${renderBaseline(whole)}
${renderRecoveries(input)}${renderPerformance(input)}${renderLesserDifferences(input)}${renderTeam(input)}
${panels === null ? html`<section><h2>Charts</h2><p class="notice">No charts: the stored metrics of this run could not be read.</p></section>` : renderDashboards(panels, { hoisted: new Set(panels.dashboards[0]?.rows[0]?.panels) })}
${renderLoad(input)}
${renderEnvironment(input)}
</main>
<footer><p>Gameday ${record.gamedayVersion} · ${record.id}</p></footer>
${renderData(input)}${renderTimelineData(input)}`,
    assets,
    { afterScript: renderPacks(input) },
  );
}
