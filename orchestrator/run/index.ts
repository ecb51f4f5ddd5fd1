/** Makes a run: nodes, load, faults, series and checkers. */
export {
  type Backend,
  type ClusterDriver,
  type Feature,
  type Host,
  LIVE_FEATURES,
  type RunContext,
  type Source,
  type StoredRun,
} from './backend.ts';
export { Bridge } from './bridge/bridge.ts';
export { untilWritable } from './bridge/first_write.ts';
export { callHook, HookProcess } from './bridge/hook.ts';
export { exportHistory } from './checkers/export_history.ts';
export { expectedCheckers, runCheckers } from './checkers/stage.ts';
export { recheckHistory, withCompletedCheckers, withStoredHistory } from './checkers/stored_history.ts';
export { MemberChange } from './cluster/membership.ts';
export { NodeCalls } from './cluster/node_calls.ts';
export { NodeClient } from './cluster/node_client.ts';
export { askStatuses, serveStatuses, statusOf } from './cluster/node_statuses.ts';
export { untilOutOfService } from './cluster/out_of_service.ts';
export {
  assertRunning,
  exitText,
  failedStart,
  LOG_LINES,
  notReady,
  readyTimeoutMs,
  staysInForeground,
  waitUntilReady,
} from './cluster/readiness.ts';
export { releaseOf } from './cluster/releases.ts';
export type { NodeUpgrades, RunningVersion } from './cluster/running_version.ts';
export type {
  Cluster,
  ClusterNode,
  ClusterOptions,
  ExitDetails,
  MembershipStep,
  NodeMembership,
  NodeNetwork,
  NodeState,
  ReadyOptions,
} from './cluster/types.ts';
export { conduct, type PlannedRun, runRegistry } from './conductor.ts';
export { readConfinedRecord } from './confinement.ts';
export {
  isLocked,
  lockDirectory,
  RunDirectories,
  type RunDirectory,
  readRecord,
  runId,
  runsIn,
  writeRecord,
} from './directory.ts';
export { faultStep, type RunEvent } from './events.ts';
export type { Clock } from './faults/clock.ts';
export { Delays } from './faults/delays.ts';
export { createFaults } from './faults/injectors.ts';
export { filterFaults } from './faults/nftables.ts';
export { NodeFaultState } from './faults/node_faults.ts';
export { injectWithEffect } from './faults/process.ts';
export { needsFaultEndpoints, needsLinks, newFaultToken } from './faults/run_faults.ts';
export { FaultScheduler } from './faults/scheduler.ts';
export { struckLinks } from './faults/struck_links.ts';
export { divide, sidesOf, targetsOf } from './faults/target.ts';
export type { Fault, Faults, Finding, Heal, Strike } from './faults/types.ts';
export { Journal } from './journal.ts';
export { learnProjectFiles } from './kept_setup.ts';
export { liveSource, runLive } from './live_run.ts';
export { addressing } from './load/addressing.ts';
export type { Front, Reception, Step } from './load/front.ts';
export { traceShare } from './load/trace_share.ts';
export { examineMachine, type MachineFinding } from './machine/doctor.ts';
export { watchBusyShare } from './machine/processors.ts';
export { createRunMetrics, type MetricPhase, type RunMetrics } from './metrics.ts';
export { ParentLink, scenarioOfChild } from './namespaces/child.ts';
export { conductEach } from './namespaces/each_run.ts';
export type { Launcher } from './namespaces/parent.ts';
export { enterTrialNamespaces } from './namespaces/trials.ts';
export { serveRun } from './observe/finished_run.ts';
export { RunObserver } from './observe/run_observer.ts';
export { removeAbandonedServerFolders } from './observe/server_folder.ts';
export { Viewer, type ViewerHost } from './observe/viewer.ts';
export type { RunOptions, SharedImages, StageInput, Tools } from './options.ts';
export { backfill, writeRules } from './prometheus/backfill.ts';
export { changesOfFiles } from './prometheus/changes.ts';
export { commandRules, type Firing, firingRules } from './prometheus/command_rules.ts';
export { judgeByCurrentRules } from './prometheus/current_rules.ts';
export { currentState, livePrometheus } from './prometheus/current_state.ts';
export { type TargetGroup, writePrometheusFiles, writeTargets } from './prometheus/files.ts';
export { delayRules, memberTarget } from './prometheus/scrape.ts';
export type { KilledRun } from './resume/killed_run.ts';
export { whyNotResumable } from './resume/pause.ts';
export { type ResumeState, readResumeState } from './resume/state.ts';
export { whyNoCrashPoints } from './trial/crash_points.ts';
export { runTrial } from './trial/trial.ts';
