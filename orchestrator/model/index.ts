/** The types, names and units that all rooms share. */
export { type Answers, type AskedNode, askedClauses } from './asked.ts';
export type { Bench, BenchContext, BenchRegistry, BenchResult, BenchSettings, Metric } from './benchmark.ts';
export { type Breakdown, CRASH } from './breakdowns.ts';
export {
  BRIDGE,
  type BridgeOrder,
  type BridgeState,
  bridgeUrlOf,
  type Calls,
  CONNECTIONS_VARIABLE,
  type ConnectionMethods,
  errorPattern,
  LEADER,
  LEADER_METRIC,
  LEADS_HEADER,
  PROBE_CALLER,
  PROBE_LOG,
  PROBE_PREFIX,
  READER_HEADER,
  rivalsText,
  type Strain,
  type StrainSpan,
  TIMEOUT_HEADER,
  VALUE_SIZE_HEADER,
} from './bridge.ts';
export type {
  CheckerName,
  CheckersRecord,
  ConvergenceResult,
  DifferingWrites,
  NodeState,
  OwnCheck,
  OwnCheckersResult,
  OwnCheckersSource,
  StateComparison,
} from './checkers.ts';
export { CALM_MS, type ClientsRecord, type NotBack, type Served, sawText, shareText } from './clients.ts';
export type { Clue } from './clues.ts';
export {
  type ContainerName,
  type Containers,
  containersNamed,
  isReservedTarget,
  parseServiceTarget,
  SERVICE_PREFIX,
  serviceTarget,
  type WithContainers,
} from './containers.ts';
export { lackOfCores } from './cores.ts';
export { CALLS, type Call, type CallCount, describePoint, waitsForCall } from './crash_points.ts';
export { isTestDrill, LINES_HOME } from './drill.ts';
export { formatDuration, parseDuration, parsePrometheusDuration } from './duration.ts';
export {
  earlyEndText,
  endedEarlyAt,
  noVerdictText,
  sendingEnd,
  wasLoadStopped,
  wasStoppedUnrecovered,
} from './early_end.ts';
export { variablesHelp } from './environment.ts';
export {
  type ErrorCode,
  type ErrorRecord,
  errorRecord,
  errorText,
  GamedayError,
  hasCode,
  problemsError,
  recordedError,
} from './error.ts';
export {
  EVIDENCE_TITLES,
  type Evidence,
  type EvidenceKind,
  type Finding,
  isPlaceholder,
  PLACEHOLDERS,
} from './evidence.ts';
export { existingText } from './existing_text.ts';
export { EXIT, type ExitCode } from './exit_code.ts';
export { type Exiting, type ExitRecord, exitTargets, mayExit } from './exits.ts';
export { expectedRunMs } from './expected_time.ts';
export { describeEvent, EVENT_WITHIN_MS, eventWaitMs, type FaultEvent, type SeenEvent } from './fault_events.ts';
export {
  FAULT_KINDS,
  FAULTS,
  type FaultKind,
  type FileDamage,
  familyOf,
  faultOfOwnDisks,
  type Hook,
  hasFamily,
  PARAMETER_NAMES,
  type ParameterName,
  POINT_PARAMETERS,
} from './fault_kinds.ts';
export { absoluteObjective, objectiveSpans, objectivesAt } from './fault_objectives.ts';
export { commaSeparated, duration, integerFrom, share } from './flag_values.ts';
export { formatClock, formatInstant, formatOffset, formatSeconds, formatValue } from './format.ts';
export { fillGroups, isDrawnPick, isRolePick, picksOf, REST, separatesAny } from './group_picks.ts';
export {
  type ClusterSize,
  defaultNodes,
  fileNameOf,
  groupCounts,
  groupNames,
  groupsOf,
  type Member,
  manifestOfGroup,
  manifestOfServers,
  membersOf,
  type NamedGroup,
  NODE_GROUP,
  positionsNamed,
  sizeOfScenario,
  urlOfPlace,
} from './groups.ts';
export type { HookAnswer, HookOrder } from './hook.ts';
export { describeCluster, describeNodes, hostingMistake, processesOf } from './hosting.ts';
export type { Hold, Impact, Outage } from './impact.ts';
export { INTERRUPTIONS, type InterruptionSignal, interruptedBy, interruption } from './interruption.ts';
export {
  assertFitsLoopback,
  canBeIsolated,
  type FilterFaultKind,
  isAlwaysIsolated,
  isolationOf,
  losesPacketsOnlyIfIsolated,
  NAMESPACE_FAULTS,
} from './isolation.ts';
export { anyOf, jobMatcher } from './jobs.ts';
export { parseThreshold, type ScriptThreshold, selectionText, tagsOfMetric, withBareUrls } from './k6_thresholds.ts';
export { parseLabels } from './kubernetes_labels.ts';
export { type DialledLink, dialledLinks, hasLinks, type Link } from './links.ts';
export type { MemberRecord, MemberState } from './members.ts';
export { absencesOf, canChange, changesMembers, scrapedMembers, unfinishedChanges } from './membership.ts';
export { baseUrl, instanceOf, urlOf, withCredentials } from './node_address.ts';
export { nodeFinder } from './node_finder.ts';
export { cadenceMs, SCRAPES, slowestCadenceMs } from './observed.ts';
export { readyPath, roleTests, takesUnlistedFaults } from './older_forms.ts';
export { type Asked, isAutomatic, isOwnRule, NODE_ALERT, OTHERS, withOthers } from './other_alerts.ts';
export { changesNode, type DiskFault, whyNotDuring, whyUnstrikable } from './overlap.ts';
export type { Notification, PagingRecord, RoutedAlert, Routing } from './paging.ts';
export { changedParameters, describeValues, parameterValues, setWords, unknownParameter } from './parameters.ts';
export { capacityText, fastestPeak, type PeakRecord, type PeakStep, speedRatio } from './peak.ts';
export { losesNodes, lostBy, lostNodes, recoveryStart, remainingNodes, stopsNodes } from './permanent_faults.ts';
export { formatProblem, type Problem } from './problems.ts';
export { processesIn, roundingOf, shareOf } from './process_share.ts';
export { compareReasons, type Reason, reasonsOf, sentenceOf, thresholdMetric, withCausesOnce } from './reasons.ts';
export {
  type Change,
  describeFaultRecord,
  type ExistingRecord,
  type FaultRecord,
  injectionName,
  type KubernetesRecord,
  loadedMs,
  type NodeRecord,
  type Pause,
  type PhaseName,
  plannedInjections,
  type RemoteWriteRecord,
  RUN_FILES,
  type RunRecord,
  sampledText,
  struckMembers,
} from './record.ts';
export {
  clientsText,
  heldText,
  missesRecovery,
  outagesOf,
  readyAfterText,
  recoveryOf,
  recoveryText,
  slowestRecovery,
  slowestRecoveryText,
} from './recovery.ts';
export { backendOf, flagWords, kubernetesFacts, recordedFlags, repeatCommand, runCommandText } from './repetition.ts';
export {
  type HostPort,
  hostPortOf,
  hostPortOfUrl,
  type Intake,
  isDeployedName,
  isLocalName,
  isLoopbackName,
  LOCAL_DOMAINS,
  matchingKey,
  type Route,
  type RoutesRecord,
  routeOf,
} from './routes.ts';
export { runbookFor } from './runbook_text.ts';
export {
  assignments,
  expanded,
  type KnownCluster,
  runbookVariables,
  usedIn,
  type Variables,
} from './runbook_variables.ts';
export { hasFailedToHeal, lastingDamage, NOT_HEALED, tookEffect } from './safety.ts';
export {
  type AlertNotJudged,
  type ClosedLoad,
  type Criterion,
  describeParameters,
  type FaultGroup,
  type FaultParameters,
  type FaultPlan,
  type HealthyMeasure,
  isExcused,
  LATENCY_OBJECTIVE,
  type LoadPlan,
  type Objective,
  type OtherAlerts,
  objectiveMetricName,
  percent,
  type Scenario,
  type SimulatorPlan,
} from './scenario.ts';
export { nodeMatchers, pathLabels, type UnscrapedTarget } from './scrape_targets.ts';
export {
  noticeMs,
  QUERY_OFFSET_MS,
  REDISCOVERY_MS,
  RESULTS_SEEN_MS,
  SCRAPE_MS,
  type ScrapeTimes,
  scrapeTimes,
} from './scrape_times.ts';
export { COMPOSE_SECRET, hasSecret, newSecret, secretFrom } from './secret.ts';
export {
  CAPACITY_FILES,
  historyFile,
  k6Name,
  loadFiles,
  type Segment,
  type StepFiles,
  segmentFiles,
} from './segment.ts';
export {
  holdersOf,
  isSharded,
  knowsHolders,
  leadersIn,
  NODE_HEADER,
  type NodeShards,
  ROUTER,
  rivalsIn,
  rolesIn,
  SEND_TO_HEADER,
  SHARD_HEADER,
  type ShardMap,
  type ShardRoles,
  shardNames,
  shardRolesText,
  shardsText,
  sortedShards,
} from './shards.ts';
export { pathFrom, shellWord } from './shell_word.ts';
export { sidecarName } from './sidecar_name.ts';
export type { Resource, Second, SimulationFigures } from './simulation.ts';
export { firstWhere, Overlaps } from './span_overlaps.ts';
export { intersect, lengthOf, longest, spansOfSamples, subtract, union } from './spans.ts';
export {
  type DeclaredDependence,
  isNeverExcused,
  SPEED_DEPENDENCES,
  type SpeedDependence,
  speedDependence,
  withSpeedDependence,
} from './speed.ts';
export { mean } from './statistics.ts';
export { REMAINS_GRACE_MS, stopTimeoutMs } from './stop_timeout.ts';
export {
  GROUP_PICKS,
  meansOther,
  meansSame,
  namesServices,
  ownTargets,
  parseGroupTarget,
  QUORUM_TARGETS,
  type QuorumTarget,
  quorumOf,
  quorumSize,
  SAME,
  type Targeted,
} from './targets.ts';
export type { SlowTraces, TraceSpan, Waterfall } from './traces.ts';
export { ADDRESS_TAG, IS_SERVED, OUTSIDE_LOAD, PATH_TAG, type Tags } from './traffic.ts';
export type { KeptData, LogPattern, Objection, RoleChange, Timings, TrialInjection, TrialResult } from './trial.ts';
export { TRIAL_FAULTS } from './trial_faults.ts';
export {
  durationLiteral,
  parseDataRate,
  parseObjective,
  parseOffset,
  parsePercent,
  parseRate,
  parseRelativeObjective,
} from './units.ts';
export {
  hasValues,
  type NodeVersion,
  plannedUpgrades,
  ROLL_REST_MS,
  rollsInOrder,
  type UpgradedNode,
  upgradedValues,
} from './upgrades.ts';
export {
  type AlertIfFaultLasted,
  type AlertLeftOut,
  blindSpotsOf,
  type CriterionResult,
  type EpochMs,
  type Grid,
  type Interval,
  type LastingFault,
  type Result,
  type Span,
  type StretchedRule,
  type Verdict,
} from './verdict.ts';
