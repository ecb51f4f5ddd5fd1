/** Makes a run: nodes, load, faults, series and checkers. */

export { Probe, whyNoSeries, withoutMatcher } from '../verdict/index.ts';
export type {
  Backend,
  ClusterDriver,
  Host,
  Source,
  StoredRun,
  Visit,
  Visitor,
} from './backend.ts';
export { conduct, obtainRunTools, type RunPlan } from './conductor.ts';
export { readConfinedRecord } from './confinement.ts';
export type { Engine, Home, RunRequest } from './engine.ts';
export { learnProjectFiles } from './kept_setup.ts';
export { type Procedure, runExperiment } from './lifecycle.ts';
export { liveSource, runLive } from './live_run.ts';
export { examineMachine, type MachineFinding } from './machine/doctor.ts';
export { createRunMetrics, type MetricPhase, type RunMetrics } from './metrics.ts';
export { readMigrated } from './migration.ts';
export { ParentLink, scenarioOfChild } from './namespaces/child.ts';
export { runInNamespaces, startAgain } from './namespaces/parent.ts';
export { servePages, showRun } from './observe/finished_run.ts';
export { ProjectHistory } from './observe/project_history.ts';
export { RunObserver } from './observe/run_observer.ts';
export { removeAbandonedServerFolders, ServerFolder } from './observe/server_folder.ts';
export { Viewer, type ViewerHost } from './observe/viewer.ts';
export { openRun, runRegistry } from './open_run.ts';
export { backfill, writeRules } from './prometheus/backfill.ts';
export { changesOfFiles } from './prometheus/changes.ts';
export { targetsOfPods } from './prometheus/chart_targets.ts';
export { commandRules, type Firing, firingRules } from './prometheus/command_rules.ts';
export { judgeByCurrentRules } from './prometheus/current_rules.ts';
export { currentState, livePrometheus } from './prometheus/current_state.ts';
export { writePrometheusFiles, writeTargets } from './prometheus/files.ts';
export { delayRules, memberTarget } from './prometheus/scrape.ts';
export { conductEach, hasFailed, inTurn } from './series.ts';
export { whyNoCrashPoints } from './trial/crash_points.ts';
export { runTrial } from './trial/trial.ts';
