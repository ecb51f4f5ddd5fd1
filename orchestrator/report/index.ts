/** Writes and serves the pages of a run. */

export { describeExample } from './anomaly.ts';
export { withShortValues } from './checkers.ts';
export type { ComparedFigure, Comparison } from './comparison.ts';
export { expectationText } from './criteria_table.ts';
export { deadEndLines, deadEndsOf, deadEndTitle } from './dead_end.ts';
export { DIFFERENCES_TITLE, unsaidDifferences } from './differences.ts';
export { type Figures, readFigures } from './figures.ts';
export {
  explainOutcome,
  loadStart,
  OUTCOMES,
  type Outcome,
  outcomeOf,
  pausesText,
  progressText,
  reportWindow,
  spanText,
} from './input.ts';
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
export { CLUES_TITLE, clueLines, similarText } from './logs/clue_text.ts';
export { serveReport } from './open.ts';
export { loadAssets, renderFrame } from './page/frame.ts';
export { renderTable } from './page/table.ts';
export { readWorst } from './requests/worst.ts';
export { environmentFacts, formatLoad, loadName, setupFacts } from './setup_facts.ts';
export { compareStoredRuns, type MaskedCopy, reportMaskedCopy, reportRun } from './stored_run.ts';
export { dashboardLines } from './team/text.ts';
export { blindSpots, whatWasTested } from './tested.ts';
export { describeSlowTraces } from './waterfall.ts';
