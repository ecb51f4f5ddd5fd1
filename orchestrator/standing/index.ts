/**
 * Standing clusters: nodes that keep running between commands, with the programs that watch them. This room imports `run` and
 * `report` late, since they are half of all modules, and `status`, `verify` and `down` need neither.
 */

export { StateAgreement } from './agreement.ts';
export { type AttachedCluster, type StandingCluster, StandingClusters, type UpOptions } from './clusters.ts';
export { cleanUpKilledRuns, thawKilledRuns } from './killed_runs.ts';
export { linkOpener } from './links.ts';
export { describeObserver, observerAnswers, startObservers } from './monitoring/observers.ts';
export { TRACING_TOOLS } from './monitoring/programs.ts';
export { withTemporaryPrometheus } from './monitoring/temporary_prometheus.ts';
export { assertStopped, STOP_GRACE_MS, StandingNodes } from './nodes.ts';
export { assignPorts } from './ports.ts';
export { type Snapshot, stateReader, trySnapshot } from './snapshot.ts';
export { readStatus, type SystemStatus } from './status.ts';
export { compareStates, recordState, type Verification } from './verification.ts';
