/** Starts other programs and talks to them. */
export { Rehearsal } from './alertmanager/rehearsal.ts';
export { type Routes, readRoutes, rehearsalOf } from './alertmanager/routes.ts';
export {
  askBridge,
  BridgeCallError,
  callAtBridge,
  entriesAtBridge,
  isLeaderAtBridge,
  logAtBridge,
  methodsAtBridge,
  shardsAtBridge,
} from './bridge_api.ts';
export { obtainCallWatcher, whyNoCallWatcher } from './call_watcher/availability.ts';
export { isGlob, mergeCounts } from './call_watcher/file_patterns.ts';
export { howToSeeCalls } from './call_watcher/permissions.ts';
export { tryCrashPoint } from './call_watcher/self_test.ts';
export { type ArmedPoint, CallWatcher, type Hit, type Seen } from './call_watcher/watcher.ts';
export { hasCapability, whatRootLacks } from './capabilities.ts';
export { whyNoOwnDisks } from './disk/availability.ts';
export { Disk, type PowerLoss } from './disk/disk.ts';
export { IMAGE_ENDING } from './disk/image.ts';
export { diskBytes, forAll, forEachDisk, removeLeftDisks, thawLeftDisks } from './disk/node_disks.ts';
export { docker, dockerError, NOT_INSTALLED, stopContainer } from './docker.ts';
export { configMaps } from './grafana/config_maps.ts';
export {
  type DashboardJson,
  dashboardText,
  readDashboards,
  sharedDashboardFiles,
  withDataSource,
} from './grafana/dashboard_files.ts';
export { dashboardLink } from './grafana/server.ts';
export { type GrafanaSetup, startGrafana } from './grafana/start.ts';
export { httpAnswer, isSuccess } from './http_answer.ts';
export {
  type AddressVariable,
  addressValues,
  addressVariables,
  addressVariablesIn,
  isAddressName,
  variablesIn,
  writtenAddresses,
} from './k6/address_variables.ts';
export { entryFor, type ScriptChanges } from './k6/entry.ts';
export { type LoadEnvironmentOptions, type LoadInput, loadEnvironment, loadInput } from './k6/environment.ts';
export { filesOf, sourcesOf, unresolvedImports } from './k6/imports.ts';
export { K6, type K6Options, type LoadProgress } from './k6/k6.ts';
export { ignoredOptions } from './k6/k6_environment.ts';
export { readJsonLog } from './k6/log.ts';
export { machineHosts } from './k6/machine_addresses.ts';
export { blockingOptions, hostOf, namedAddresses, namedHosts, variableAddress } from './k6/named_hosts.ts';
export { pidsExceptK6, splitCores } from './k6/own_core.ts';
export { fittedLoad, inspect, STAND_IN } from './k6/own_load.ts';
export { answerReading, type ReadingAnswer, type ReadingRequest } from './k6/reading.ts';
export { type K6Result, type K6RunOptions, runK6 } from './k6/run.ts';
export { namedStatuses } from './k6/statuses.ts';
export {
  type LoadCheck,
  type LoadMetric,
  type LoadSummary,
  type LoadThreshold,
  parseLoadSummary,
} from './k6/summary.ts';
export {
  matchingFiles,
  mergeSummaryTexts,
  operationsOf,
  readLoadSummary,
  readSummaryTexts,
  totalOf,
  usesLibrary,
} from './k6/totals.ts';
export { LinkFilter, type LinkRule } from './link_filter.ts';
export { refusalOf } from './loopback.ts';
export { type Machine, namespaceAvailable, THIS_MACHINE } from './namespaces/availability.ts';
export { GATEWAY, NodeNetwork } from './namespaces/node_network.ts';
export { inOwn, isInNamespaces, isInOwn, type Namespace, unshareWords } from './namespaces/own.ts';
export { runProgram, startProgram, systemProgram } from './namespaces/system_programs.ts';
export { receiveSpans, type SpanReceiver } from './otlp/receiver.ts';
export { AdoptedProcess, type NodeProcess } from './process/adopted.ts';
export { Child, type ChildOptions } from './process/child.ts';
export { CRASH_LINES, causeOfEnd, crashLineIn } from './process/crash_line.ts';
export type { ExitStatus } from './process/exit_status.ts';
export { identify, isRunning, type ProcessIdentity } from './process/identity.ts';
export { Incarnation } from './process/incarnation.ts';
export {
  endLeftovers,
  findLeftovers,
  type Leftover,
  type LeftoverSearch,
  removeJudgeCopies,
} from './process/leftovers.ts';
export { causeIn, tailOf } from './process/log_cause.ts';
export { findProgram, markOf, newMark } from './process/mark.ts';
export { freePort, isPortFree, JOB_VARIABLE, type PortReservation, reservePorts } from './process/ports.ts';
export { processStat } from './process/process_stat.ts';
export { type ProcessTable, readProcessTable } from './process/process_table.ts';
export { type Ending, isAlive, ProcessTree, send, type TreeRoot } from './process/process_tree.ts';
export { ProcessRegistry, type RegisteredProcess, readRegistry } from './process/registry.ts';
export { isReady, type ServerPlace, type ServerProgram, startServer } from './process/server.ts';
export type { StartedCommand } from './process/started_commands.ts';
export {
  type ActiveAlert,
  type HistogramBucket,
  type MatrixSeries,
  type NativeHistogram,
  PromApi,
  readsWholeRange,
  type ScrapeTarget,
  type VectorElement,
} from './prometheus/api.ts';
export { authorization, type Endpoint, parseEndpoint, urlBelow } from './prometheus/endpoint.ts';
export { type ExponentialHistogram, exponentialHistogram } from './prometheus/histogram.ts';
export { joined, keyOf, piecesOf, samplesInPieces } from './prometheus/pieces.ts';
export type { WrittenSample, WrittenSeries } from './prometheus/remote_write.ts';
export { sendSeries } from './prometheus/send.ts';
export {
  judgeConfiguration,
  listeningUrl,
  NO_OTHER_ORIGINS,
  type Prometheus,
  startPrometheus,
} from './prometheus/server.ts';
export {
  openRunSeries,
  type SeriesAccess,
  type StoredOptions,
  type StoredSeries,
  withStoredSeries,
} from './prometheus/stored.ts';
export { labelsOf, samplesOf, sumOf } from './prometheus/text_format.ts';
export { store } from './prometheus/write_series.ts';
export { type Entrance, openEntrance, relayTo } from './relay.ts';
export { proxyName, type Stream, startToxiproxy, type Toxic, ToxiproxyApi } from './toxiproxy.ts';
export { tlsMistake, trustForGo } from './trust.ts';
