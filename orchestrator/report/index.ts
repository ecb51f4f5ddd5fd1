/** Makes the result of a run, writes it in every format, and serves its pages. */

export { withShortValues } from './checkers.ts';
export { type ComparedRun, compareRuns } from './comparison.ts';
export { expectationText } from './expectations.ts';
export { entryOfGate, keepGateEntry } from './history/summarise.ts';
export { loadStart, outcomeOf, progressText, reportWindow } from './input.ts';
export { noteFault } from './live/faults_by_hand.ts';
export { LiveView } from './live/run_view.ts';
export { standingPage } from './live/standing_page.ts';
export { firingName } from './live/state.ts';
export {
  presentRates,
  QUANTILES,
  type Traffic,
  type TrafficSource,
  trafficOfLoad,
  trafficOfNodes,
} from './live/traffic.ts';
export { type Site, serveReport } from './open.ts';
export { countsText, gravest, hrefOfRun, overviewHref, overviewOf, suiteResult, writeOverview } from './overview.ts';
export { similarText } from './result/changes.ts';
export { readingText } from './result/readings.ts';
export { stepsOf } from './result/setup.ts';
export { OVERVIEW_FILES, readResult, writeResult } from './result_files.ts';
export { environmentFacts, formatLoad, loadName, setupFacts } from './setup_facts.ts';
export {
  type MaskedCopy,
  reportMaskedCopy,
  reportRun,
  summariseStoredRun,
  summariseWithSeries,
  unwrittenResult,
  writeComparison,
  writtenResult,
} from './stored_run.ts';
export { quotes } from './story/cause.ts';
export { alertsIfLasting, lacksAlert, silenceClause } from './story/paging.ts';
export { answerOf, explainOutcome } from './story/story.ts';
export { dashboardLines } from './team/text.ts';
