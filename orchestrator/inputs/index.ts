/** Reads and checks what a user writes: manifests, scenarios, rules and Compose files. */
export { type Alerts, readAlerts, rulesNamed } from './alerts.ts';
export {
  CHECKER_NAMES,
  CHECKERS,
  CHECKERS_IN_RUN_ORDER,
  type Checker,
  type CheckerOfHistory,
  missingHook,
  recordedResult,
} from './checkers/list.ts';
export type { OwnInput } from './checkers/own/checker.ts';
export { states } from './checkers/replicas.ts';
export { type Dependencies, dependenciesOf } from './compose/dependencies.ts';
export { type Aliases, Hosts, isSameReplica, placeAt, type Replica, type ReplicaPort } from './compose/hosts.ts';
export { harmlessPart, SECOND_FILE, SHAREABLE_DEVICE } from './compose/keys.ts';
export {
  LABELLED_FILE,
  LABELLED_PROJECT,
  labelledCompose,
  labelledTargets,
  readLabelledLayout,
} from './compose/labels.ts';
export { type Layout, layoutOf, namedEndpoint, readLayout, replicaPorts } from './compose/layout.ts';
export { containersOf, isAwaitedJob, isJob, isMeantToLast } from './compose/members.ts';
export type { Attachment, ComposeProject, Hook, Mount, Network, Service, Volume } from './compose/project.ts';
export { DEFAULT_FILES, listedFiles, readProject } from './compose/reading.ts';
export { hasBackingName, isBacking, isOtherProtocol, isProxy, takesNoLoad } from './compose/roles.ts';
export { PrometheusContainer } from './compose/scrape_container.ts';
export { readRulePatterns, timesAtHome } from './compose/scrape_file.ts';
export { readScrapeJobs, scrapeSettings, type TeamTarget, withFiles } from './compose/scrape_jobs.ts';
export { instanceName, planScrapes, type Scrape, type ScrapePlan } from './compose/scrape_plan.ts';
export {
  dockerfileOf,
  type Endpoint,
  healthRequest,
  hostNamesOf,
  mainPort,
  programOf,
  publishedAs,
  replicaNames,
  replicasOf,
  runsK6,
  tcpPorts,
  usualServices,
  whyLeftOut,
} from './compose/services.ts';
export { testedOf } from './compose/tested.ts';
export { type Fields, isFields, mappings } from './compose/yaml_file.ts';
export { type ExportRequest, exportSystemRules } from './export/export_system.ts';
export { type NodeCall, readNodeCalls } from './history/calls.ts';
export { readRunHistory } from './history/files.ts';
export {
  type Coverage,
  type FailedAttempt,
  isTimedLine,
  parseTimedLine,
  readTimedOperations,
  readTimings,
  type Timing,
  timedLine,
} from './history/timings.ts';
export { type LogLine, readLogLines } from './logs/lines.ts';
export { gistOf, patternRegex } from './logs/pattern_regex.ts';
export { isAlarming, isSerious, LogPatterns } from './logs/patterns.ts';
export { readableLine } from './logs/readable.ts';
export { type LogSource, listLogs } from './logs/sources.ts';
export { wrongAnswer } from './manifest/answer.ts';
export { checkPromises, claimsOf, searchSpaceOf, upgradesOf } from './manifest/claims.ts';
export { fileOfConnect, forWorkloads, isProbed } from './manifest/connected.ts';
export { loadManifestFile, manifestError } from './manifest/file.ts';
export { fileOfHooks } from './manifest/hooks.ts';
export { ownCheckersOf } from './manifest/own_checkers.ts';
export { programsOf } from './manifest/programs.ts';
export { knownRuleFiles, ruleFilesOfRun, Systems, systemTools, toolPaths, unknownSystem } from './manifest/systems.ts';
export { BASE_URL_FORM, duplicateTargets, isBaseUrl, portOf } from './manifest/targets.ts';
export { userProgram } from './manifest/user_module.ts';
export { findPage, isPage } from './pages.ts';
export { limitsOfSystem, PROJECT_ROOT, projectVersion, RUNBOOKS, rulesOf, scenarioLoader } from './project.ts';
export { EVALUATION_INTERVAL_MS, readRules, whyUnjudged } from './rules/catalogue.ts';
export { type Condition, conditionsOf, type Operator } from './rules/conditions.ts';
export { type RunConfiguration, readConfiguration, readConfiguredRules } from './rules/configuration.ts';
export {
  calledFunction,
  children,
  type Edit,
  type Expression,
  edited,
  forRangeQuery,
  isAbsent,
  type LabelMatcher,
  labelMatchers,
  operands,
  parseExpression,
  readExpression,
  type Selector,
  selectorsOf,
  textOf,
} from './rules/expression.ts';
export { type FileRule, type RuleSource, readRuleFile, rulesYaml, warningsOf } from './rules/file.ts';
export { HEARTBEAT, withHeartbeats } from './rules/heartbeat.ts';
export { HomeRules } from './rules/home_rules.ts';
export { lackingAlerts, lackingProgram, lackingTarget, notJudgedLine, targetMatchers } from './rules/lacks.ts';
export { comparisonOf, limitExpression } from './rules/limit.ts';
export { LINKS, type LinkBases, withLinkBases } from './rules/link_bases.ts';
export { type ScenarioCheck, scenarioFinder } from './rules/links.ts';
export { compileMatcher, meets } from './rules/matching.ts';
export { withNodeNumbers } from './rules/node_numbers.ts';
export { nodeRules } from './rules/node_rules.ts';
export { lowIsBad } from './rules/required_series.ts';
export {
  type AlertingRule,
  checkJudgeable,
  definition,
  dependencies,
  judgedSpan,
  needs,
  parseRules,
  type RecordingRule,
  type Rule,
  type RuleSet,
  reactionTime,
  readRuleSources,
  recordingLag,
  ruleSpan,
} from './rules/rule_set.ts';
export { SERIES_FILE, seriesRules } from './rules/series_rules.ts';
export { shortRange, shortRangeOfNodes } from './rules/short_range.ts';
export { partsIn, partsOf } from './rules/stretch/parts.ts';
export { faultSituation, listSituations, SCRAPES_MIN, type Schedule, type Situation } from './rules/stretch/plan.ts';
export { findTraits, fitsInto, type Traits } from './rules/stretch/traits.ts';
export {
  expandTemplate,
  formatApart,
  formatRuleValue,
  isMeasure,
  labelsText,
  objectiveIn,
  objectiveText,
  ruleUnit,
} from './rules/text.ts';
export { type Unit, unitOf } from './rules/unit.ts';
export { decoded, isRelative, type RelativeLink, withLinkTargets } from './runbook_links.ts';
export { type CatalogueEntry, folderOf, isDrill, type LoadLength, ScenarioCatalogue } from './scenario/catalogue.ts';
export { serviceTargets } from './scenario/check_services.ts';
export type { LoadSource, ScenarioSource } from './scenario/document.ts';
export { missingFor, supportedFaults } from './scenario/fault_support.ts';
export { type LoadedScenario, ScenarioLoader } from './scenario/load.ts';
export { loadTimeMaxMs } from './scenario/load_plan.ts';
export { parseLoneFault } from './scenario/lone_fault.ts';
export { lastHealMs, plannedWindows } from './scenario/planned_faults.ts';
export type { ScenarioOptions } from './scenario/resolve.ts';
export { scriptFile } from './scenario/script_file.ts';
export { needsRate } from './scenario/script_load.ts';
export type { SimulatorOptions } from './scenario/virtual_time.ts';
export { ALL_ALIASES, parseYamlText, readYamlText } from './scenario/yaml_text.ts';
export { learnCommand, learnScenario } from './secrets/system.ts';
export {
  homeHere,
  isBelow,
  isDownloaded,
  keepOwnFiles,
  OWN_FILES_FOLDER,
  ownFilesOf,
  type RunLocation,
} from './system_files.ts';
