/** `run.json`: the record of one run. The file is replaced atomically whenever the record changes. */

import type { SystemManifest } from '../../api/system.ts';
import type { Program } from '../../tools/programs/types.ts';
import type { Blocked } from './blocked.ts';
import type { Breakdown } from './breakdowns.ts';
import type { BridgeRecord } from './bridge.ts';
import type { CapacitySearch } from './capacity.ts';
import type { CheckerName, CheckersRecord } from './checkers.ts';
import type { ClientsRecord, RecoveryWait } from './clients.ts';
import type { Clue } from './clues.ts';
import type { Commit } from './commit.ts';
import type { DashboardRemarks } from './dashboards.ts';
import type { ErrorRecord, InterruptionSignal } from './error.ts';
import type { Change } from './evidence.ts';
import type { ExitRecord } from './exits.ts';
import type { FaultRecord } from './fault_record.ts';
import { type MemberRecord, type NodeRecord, namesOfNodes, nodeLabel } from './members.ts';
import type { PagingRecord } from './paging.ts';
import type { CapacityRecord, PeakRecord } from './peak.ts';
import type { AgentScrape, PushLoss, PushRecord, StoreRecord } from './pushes.ts';
import type { RoutesRecord } from './routes.ts';
import { describeParameters, type FaultPlan, type Scenario } from './scenario.ts';
import type { DeadMonitor, MissedScrapes, UnscrapedTarget } from './scrape_targets.ts';
import type { ShardMap } from './shards.ts';
import type { Incident } from './timeline/incident.ts';
import type { NodeVersion } from './upgrades.ts';
import type { EpochMs, Span, Verdict } from './verdict.ts';

export type { FaultRecord };

/** Files of a run directory, by their path relative to it. */
export const RUN_FILES = {
  record: 'run.json',
  /** The TSDB that the run's Prometheus wrote and the judge opens. */
  tsdb: 'tsdb',
  k6Summary: 'k6-summary.json',
  /** The clients' operations, in one file for each k6 process, and the final reads. */
  history: 'history',
  /** The record of the load, from which its counts, outages and recoveries are computed. */
  requests: 'requests.ndjson',
  /** With `judge: recovery`: the script's thresholds, with their samples. */
  thresholds: 'thresholds.json',
  /** The operations behind the checkers' findings. */
  markedOperations: 'marked-operations.ndjson',
  /** The nodes' spans. k6's spans are in the history. */
  spans: 'spans.ndjson',
  logs: 'logs',
  /** Prometheus' configuration, its targets and copies of the rules that judged the run. */
  prometheus: 'prometheus',
  /** Configuration and data of the Alertmanager of `drill --page`. */
  alertmanager: 'alertmanager',
  nodes: 'nodes',
  /** The files that the manifest's `prepareLoad` creates for the load script. */
  load: 'load',
  /** The figures of a run in virtual time. */
  simulation: 'simulation.json',
  /** The files of a Compose project's copy. The folder stays for as long as any object of the copy may exist. */
  compose: 'compose',
  /** The objects that the run created in a Kubernetes cluster, without secrets. */
  kubernetes: 'kubernetes.yaml',
  processes: 'processes.json',
  lock: 'lock',
  /** Names the command that made the run. */
  command: 'command.json',
  /** If this file exists, the run is never pruned. */
  keep: 'keep',
  reportHtml: 'report.html',
  reportMarkdown: 'report.md',
  junit: 'junit.xml',
  /** The result that the reports print, without what only the page draws. */
  result: 'result.json',
  /** In the first run of a command that has made several: the page with all of them. */
  overview: 'overview.html',
} as const;

/** Names the page, in the folder of a run, that compares it with the run `id`. */
export function comparisonFile(id: string): string {
  return `against-${id}.html`;
}

export type PhaseName = 'starting' | 'loading' | 'settling' | 'stopping' | 'judging' | 'done';

/**
 * The source of the data when an existing system is judged from its own Prometheus. The run directory holds a copy of
 * the series. Nothing is started, loaded or broken. The judged window is the phase `loading`.
 */
export interface ExistingRecord {
  /** The URL of that Prometheus, without credentials. */
  readonly prometheus: string;
  /** Label matchers that every series had to meet, such as `cluster="prod"`. */
  readonly match: readonly string[];
  /** The start of the copy in epoch milliseconds: the start of the window minus the time that rules look back. */
  readonly dataFrom: EpochMs;
  readonly series: number;
  readonly samples: number;
  /** The sample interval of the series with the most samples. Rules are evaluated at the same interval. */
  readonly intervalMs: number;
  /** The names of metrics that only a run exports. Their values were taken from the scenario. */
  readonly standIns: readonly string[];
  /** A sentence for each label value that was replaced in the copy: `job="kv-prod" is job="kv" here`. */
  readonly renamed: readonly string[];
  /** The criteria that were skipped because they depend on a fault, and none was injected. */
  readonly notJudged: readonly string[];
}

/** The outcome of `--remote-write`. The counts are samples, native histograms included. */
export interface RemoteWriteRecord {
  /** The receiver's URL, without credentials and query. */
  readonly url: string;
  readonly sent: number;
  /** Samples that were refused, dropped, or still queued when the run ended. */
  readonly missing: number;
  /** The last error from the receiver or the network; absent if no sample is missing. */
  readonly reason?: string;
}

export interface KubernetesRecord {
  readonly context: string;
  readonly namespace: string;
  readonly image: string;
  /** The folder of the kustomization, absolute. */
  readonly overlay: string;
  /** The version of the API server. */
  readonly version: string;
  /** Why the copy was not sealed, which `--allow-unsealed` has allowed. */
  readonly unsealed?: string;
  /** The command that deletes the run's objects; absent once they are all gone. */
  readonly cleanUp?: string;
  /**
   * The value of the run's label, and the kinds of resources that carry it. Present while `down --all` may remove them.
   */
  readonly owned?: { readonly mark: string; readonly resources: string };
}

/** The intervals that the team's `prometheus.yml` states, with Prometheus' defaults for those that it omits. */
export interface TeamIntervals {
  readonly evaluationMs: number;
  readonly scrapeMs: number;
  /** The scrape interval by the value of the label `job`. */
  readonly byJob: Readonly<Record<string, number>>;
}

/** The record of one run. All times are milliseconds since 1970, UTC. */
export interface RunRecord {
  readonly version: 1;
  readonly id: string;
  readonly scenario: Scenario;
  /** The path of the scenario file, relative to the system's home when it is inside. */
  readonly scenarioPath: string;
  readonly system: string;
  /** The system's home, absolute; `files` are relative to it. Absent in the records of older versions. */
  readonly home?: string;
  /** The manifest's `files`. */
  readonly files: SystemManifest['files'];
  /** The file that `--system` named, absolute; absent for the project's own systems. */
  readonly manifestFile?: string;
  /** The name of the backend on which the nodes ran. */
  readonly backend: string;
  /**
   * The flags of `gameday run` that repeat the run, apart from `--system` and `--seed`. Paths are absolute, and passwords
   * are left out. Absent in trials, and in older records.
   */
  readonly arguments?: readonly string[];
  /** The whole command that repeats the run, with paths relative to the folder in which it was started. */
  readonly repeat?: string;
  /** The path of the page that lists the runs of its command, relative to the run directory; absent if it is the only one. */
  readonly overview?: string | undefined;
  /** The values of the label `job` under which the system was scraped; its name when absent. */
  readonly jobs?: readonly string[];
  /** Rows that the backend adds to the report's environment, in place of the list of nodes. */
  readonly backendFacts?: readonly (readonly [label: string, text: string])[];
  /** The nodes' scrape interval; absent if nodes are not scraped, and in older records. */
  readonly scrapeIntervalMs?: number;
  /** Absent if the manifest names neither a `prometheus.yml` nor a chart, and in older records. */
  readonly teamIntervals?: TeamIntervals;
  /** Present, and mostly empty, if the manifest names a chart. */
  readonly deadMonitors?: readonly DeadMonitor[];
  /** The major version of the Prometheus that reads that file; absent if its image does not tell it. */
  readonly teamPrometheusVersion?: number;
  /** The targets of that file that the run left out, or that never answered; absent if there are none. */
  readonly unscraped?: readonly UnscrapedTarget[];
  /**
   * Each time that discovery lacked a stopped container, until Prometheus was sure to have found it again; absent if
   * there was none.
   */
  readonly undiscovered?: readonly Span[];
  /**
   * The scraped metrics whose `# TYPE` is a counter (true) or a gauge (false). Older records have only those whose name
   * suggests the other type, or none.
   */
  readonly isCounter?: Readonly<Record<string, boolean>>;
  /** Absent if no metrics were pushed, and in older records. */
  readonly pushed?: PushRecord;
  /** Absent if the team's own stack takes all pushes, and in older records. */
  readonly lostAtHome?: readonly PushLoss[];
  /** Absent if nothing shows where the team's services push to, and in older records. */
  readonly store?: StoreRecord;
  /** What the team's collectors and agents scrape; absent if there is none. */
  readonly agentScrapes?: readonly AgentScrape[];
  /** The feature flags for PromQL of the team's Prometheus; absent if they are unknown. */
  readonly promqlFeatures?: readonly string[];
  /** The times in which a slow metrics page left a target without scrapes; absent if there are none. */
  readonly missedScrapes?: readonly MissedScrapes[];
  /** Only before 0.7.0: a sentence for each node whose scrapes timed out outside faults. */
  readonly slowPages?: readonly string[];
  /** The version that all nodes reported, if the manifest has `release`. */
  readonly release?: string;
  /** Sentences that say what is not judged because the manifest omits a field; absent if there are none. */
  readonly limits?: readonly string[];
  /** Gameday's changes to the system's rules and series; absent if there are none. */
  readonly changes?: readonly Change[];
  /** Where the repository of the system's home was when the run started. Absent without Git, and in older records. */
  readonly commit?: Commit | undefined;
  readonly seed: number;
  readonly gamedayVersion: string;
  /** The versions of the tools that took part, by name. */
  readonly tools: Readonly<Record<string, string>>;
  /** The manifest's `programs`, with the versions that were found; absent if there are none. */
  readonly programs?: readonly Program[];
  /** The values that the scenario's upgrades may give a node, with their programs; absent if it has no `to`. */
  readonly upgrades?: readonly NodeVersion[];
  readonly runtime: {
    readonly node: string;
    readonly platform: string;
    readonly cpus: number;
    /** The number of cores that the run may use. Absent in older records. */
    readonly cores?: number;
    readonly memoryBytes: number;
  };
  readonly startedAt: EpochMs;
  /** The release that the nodes started from, when the scenario upgrades them; `ref` is a tag or a commit. */
  readonly startedFrom?: { readonly version: string; readonly ref: string };
  readonly phases: readonly Phase[];
  /** The pauses of a resumed run. They are not judged, and they extend the load by their length. */
  readonly pauses?: readonly Pause[];
  readonly nodes: readonly NodeRecord[];
  /** The states and roles of the cluster's members, by position. Absent without real nodes, and in older records. */
  readonly members?: readonly MemberRecord[];
  /**
   * Set if the run has a network of its own. Other processes then cannot reach the nodes, and `watch` asks this URL
   * instead.
   */
  readonly nodeStatusUrl?: string;
  /** Where `watch` reaches the run's Prometheus while the run lasts. It is absent before 0.6.0. */
  readonly prometheusUrl?: string;
  readonly faults: readonly FaultRecord[];
  /** In the order of time. Absent if the load was not recorded, and in older records. */
  readonly incidents?: readonly Incident[];
  /** The number of requests that were never answered, and so are in none of k6's figures; absent if there were none. */
  readonly unanswered?: number | undefined;
  /** The processes and containers that ended without a fault; absent if there are none, and in older records. */
  readonly exits?: readonly ExitRecord[];
  /** The first end of each member that a fault may explain, such as a full disk. It fails no run. */
  readonly exitsUnderFaults?: readonly Pick<ExitRecord, 'name' | 'at' | 'how' | 'cause'>[];
  /** What was served before a load with `of_peak_max`. `scenario.load` then has the rate derived from it. */
  readonly capacity?: CapacityRecord;
  /** For each objective that a fault states as a multiple: its value before the first fault, in seconds. */
  readonly healthy?: Readonly<Record<string, number>>;
  /** The measured peak, for a load with `of_peak`. `scenario.load` then has the rate derived from the peak. */
  readonly peak?: PeakRecord;
  readonly capacitySearch?: CapacitySearch;
  /** Null until the load starts, and for a run without a load. */
  readonly load: LoadRecord | null;
  /** Present when an existing system was judged; then `startedAt` is the beginning of the window. */
  readonly observed?: ExistingRecord;
  /** Present when the script's addresses were redirected to a copy of a Compose project. Absent in older records. */
  readonly routes?: RoutesRecord;
  /** The manifest's `allow`. */
  readonly allow?: readonly string[] | undefined;
  /** The attempts to reach other hosts; absent if there were none, and in older records. */
  readonly blocked?: readonly Blocked[];
  /** Present when the manifest has `connect`. */
  readonly bridge?: BridgeRecord;
  /** Present when the manifest has `connect`, and `shardOf` or `routes`. */
  readonly shards?: ShardMap;
  /** Present when the nodes were pods. */
  readonly kubernetes?: KubernetesRecord;
  /** The assumptions behind the figures of a run in virtual time. The times of such a run are shifted into the past. */
  readonly simulated?: string;
  /** The hash of the simulator's event trace. Equal seeds give equal hashes. */
  readonly traceHash?: string;
  readonly remoteWrite?: RemoteWriteRecord;
  /** Present when the alerts were sent through Alertmanager. */
  readonly paging?: PagingRecord;
  /** Reasons found during the run that make it inconclusive, such as a jump of the clock. */
  readonly inconclusive: readonly string[];
  /**
   * Only with `judge: safety`: a sentence for each node that exited by itself or did not become ready again, and
   * for the breakdown `no service`. Absent if there is none.
   */
  readonly casualties?: readonly string[];
  /** The node losses that nothing excuses. They fail the run. Absent if there is none, and in older records. */
  readonly breakdowns?: readonly Breakdown[];
  /** Only with `judge: safety`: set if all nodes were ready in the end, but none served a client. */
  readonly servesNobody?: true;
  /** With `servesNobody`: the sentence that says why that is no breakdown, if something excuses it. */
  readonly excusedOutage?: string;
  /**
   * Only with `judge: safety`: set if in the end a member was down or not ready, no client was served, or two nodes led. Absent
   * after a breakdown, a permanent fault, and damage to the data of a shard or of at least half of a group. A
   * damaged member does not count.
   */
  readonly isLeftBroken?: true;
  /** Only with `judge: recovery`: what the clients saw of the fault. Absent if the load ended before the heal. */
  readonly clients?: ClientsRecord;
  /** What the recoveries are computed from, besides the record of the load. Absent if none was judged, and in older records. */
  readonly recoveryWait?: RecoveryWait;
  /** The checkers' results; absent if the checkers did not run. */
  readonly checkers?: CheckersRecord & {
    /** Why a checker has no result, by its name. */
    readonly problems: Readonly<Partial<Record<CheckerName, string>>>;
  };
  /** Set when a signal ended the run early. */
  readonly interrupted?: { readonly signal: InterruptionSignal; readonly at: EpochMs };
  /** Set if Ctrl-C or `--fail-fast` ended the run early, and it went on to its checkers. `alert`, or the member that `failed`, set off `--fail-fast`. */
  readonly cutShort?: { readonly at: EpochMs; readonly alert?: string; readonly failed?: string };
  /** The forbidden alerts that were seen firing while the run was under way. The verdict does not depend on them. */
  readonly forbiddenAlerts?: readonly string[];
  /** Set if an error ended the run. A failed criterion is no error; see `verdict`. */
  readonly error?: ErrorRecord;
  readonly verdict?: Verdict;
  /** The log lines that are new around the failure, the best first. Absent if the run passed, and in older records. */
  readonly clues?: readonly Clue[];
  /** What the report found in the team's dashboards. Absent if there are none, and in older records. */
  readonly dashboards?: DashboardRemarks;
}

/** Returns a text such as `sampled 2 %` if the run simulated only a part of its load. */
export function sampledText({ simulator, load }: Scenario): string | undefined {
  if (simulator?.sampled === undefined) return undefined;
  return `sampled ${Number(((100 * load.durationMs) / simulator.sampled.fullMs).toPrecision(2))} %`;
}

/** The milliseconds of load that had elapsed at time `at`, without pauses. */
export function loadedMs({ load, pauses = [] }: RunRecord, at: number): number {
  return pauses.reduce((left, { from, to }) => left - Math.max(0, Math.min(to, at) - from), at - (load?.from ?? at));
}

export interface Pause extends Span {
  /**
   * When the orchestrator was killed. If a fault was in progress, the pause starts earlier, at that fault's injection,
   * and the fault is injected again.
   */
  readonly killedAt: EpochMs;
}

export interface Phase {
  readonly name: PhaseName;
  readonly from: EpochMs;
  /** Absent while the phase lasts. */
  readonly to?: EpochMs;
}

/** Returns the name of an injection: `leader-dies`, or `leader-dies-2` for the second of several. */
export function injectionName({ name, injection }: Pick<FaultRecord, 'name' | 'injection'>): string {
  return injection === undefined ? name : `${name}-${injection}`;
}

/** More nodes than this are counted instead of listed. */
const LISTED_MAX = 16;

/** Returns the positions of the members that a fault struck. */
export function struckMembers({ node, nodes, servers = [], groups }: FaultRecord): readonly number[] {
  return (
    groups?.flat() ?? [...(nodes ?? (node === undefined ? [] : [node])), ...servers.map(({ position }) => position)]
  );
}

/** Returns `node 1`, `nodes 0 | 1, 2`, `api:1` or `controller 2`. Members are left out where the target names them anyway. */
function describeStruck(
  { kind, target, node, nodes, servers = [], groups }: FaultRecord,
  labels: readonly string[],
): string | undefined {
  const lists = groups ?? (nodes === undefined ? [] : [nodes]);
  if (lists.some(({ length }) => length > LISTED_MAX)) return lists.map(({ length }) => `${length} nodes`).join(' | ');
  const nameAt = (at: number) => labels[at] ?? servers.find(({ position }) => position === at)?.name ?? nodeLabel(at);
  if ((groups !== undefined && servers.length > 0) || namesOfNodes(lists.flat(), labels))
    return lists.map((side) => side.map(nameAt).join(', ')).join(' | ');
  if (node !== undefined) return nameAt(node) === target ? undefined : nameAt(node);
  if (lists.length > 0) return `nodes ${lists.map((list) => list.join(', ')).join(' | ')}`;
  // The step of an upgrade strikes only a part of its target.
  const isUnnamed = kind === 'upgrade' || /:[a-z]+$/.test(target);
  return servers.length > 0 && isUnnamed ? servers.map(({ position }) => nameAt(position)).join(', ') : undefined;
}

/**
 * Describes an injection and its nodes: `partition leader, in only (node 1)`.
 * @param labels those of `memberLabels`
 */
export function describeFaultRecord(fault: FaultRecord, labels: readonly string[] = []): string {
  const { kind, target, parameters, hasLeader, isPermanent } = fault;
  const how = parameters === undefined ? '' : describeParameters(parameters);
  const targets = describeStruck(fault, labels);
  const leader = hasLeader === undefined ? '' : `, ${hasLeader ? 'with' : 'without'} the leader`;
  const where = targets === undefined ? '' : ` (${targets}${leader})`;
  return `${kind} ${target}${how && `, ${how}`}${where}${fault.event ? `, when ${fault.event.text}` : ''}${isPermanent ? ', never healed' : ''}`;
}

export function isInForce({ injectedAt, healedAt }: FaultRecord): boolean {
  return injectedAt !== undefined && healedAt === undefined;
}

/** Returns an initial record for each planned injection of a fault. A roll adds those of its later steps itself. */
export function initialFaultRecords(plan: FaultPlan): FaultRecord[] {
  const { name, kind, target, parameters, repeat, roll, isPermanent } = plan;
  const common = {
    kind,
    target,
    ...(Object.keys(parameters).length > 0 ? { parameters } : {}),
    ...(isPermanent && { isPermanent }),
  };
  if (roll?.isOneByOne) return [{ name, injection: 1, ...common }];
  if (repeat === undefined) return [{ name, ...common }];
  return Array.from({ length: repeat.count }, (_, place) => ({ name, injection: place + 1, ...common }));
}

export interface LoadRecord {
  readonly script: string;
  readonly from: EpochMs;
  readonly to?: EpochMs;
  /** When a load with `ends_early` was told to end. */
  readonly endedEarlyAt?: EpochMs;
  /** When each k6 process of a load with `segment` was started. They overlap, and their series have the label `segment`. */
  readonly segmentStarts?: readonly number[];
  /** When each k6 process ended; absent in the records of older versions. */
  readonly segmentEnds?: readonly number[];
  /** The statuses from 400 to 499 that the script names; absent in the records of older versions. */
  readonly namedStatuses?: readonly number[];
  /** Indices of the nodes to which k6 was seen connected in the first seconds of the load. */
  readonly connectedNodes?: readonly number[];
  /** The number of operations that the scenario asks for; absent in the records of older versions. */
  readonly planned?: number;
  /** k6's exit code, the highest among its processes; 99 means that a threshold was crossed. */
  readonly exitCode?: number;
  /** The summary of the last k6 process, relative to the run directory. */
  readonly summaryPath: string;
  /** The summaries of the earlier k6 processes, if the load has several segments. */
  readonly earlierSummaryPaths?: readonly string[];
  readonly logPath: string;
}
