/** `run.json`: everything that is known of one run. Written again, atomically, whenever the run enters another phase. */

import type { SystemManifest } from '../../kit/system.ts';
import type { CheckerName, CheckersRecord } from './checkers.ts';
import type { ErrorRecord } from './error.ts';
import type { FaultKind } from './fault_kinds.ts';
import type { InterruptionSignal } from './interruption.ts';
import type { PagingRecord } from './paging.ts';
import type { PeakRecord } from './peak.ts';
import type { FaultParameters, FaultPlan, Scenario } from './scenario.ts';
import { describeParameters } from './scenario.ts';
import type { Span, Verdict } from './verdict.ts';

/** Files of a run directory, by their path relative to it. */
export const RUN_FILES = {
  record: 'run.json',
  /** The TSDB that the run's Prometheus wrote and the judge opens. */
  tsdb: 'tsdb',
  k6Summary: 'k6-summary.json',
  /** What the clients saw, one file for each k6 process, and the final state that was read. */
  history: 'history',
  /** The nodes' spans. Those of k6 are in the history. */
  spans: 'spans.ndjson',
  logs: 'logs',
  /** Prometheus' configuration, its targets and copies of the rules that judged the run. */
  prometheus: 'prometheus',
  /** Configuration and data of the Alertmanager of `drill --page`. */
  alertmanager: 'alertmanager',
  nodes: 'nodes',
  /** What the manifest's `prepareLoad` made for the load scripts. */
  load: 'load',
  /** The figures of a run in virtual time. */
  simulation: 'simulation.json',
  /** What a run made in a Kubernetes cluster, without its secrets. */
  kubernetes: 'kubernetes.yaml',
  processes: 'processes.json',
  lock: 'lock',
  reportHtml: 'report.html',
  reportMarkdown: 'report.md',
  junit: 'junit.xml',
} as const;

/** The process of the reads that the orchestrator itself makes after the load; clients have no negative number. */
export const FINAL_READER = -1;

/** Who did an operation, in a sentence. */
export function processName(process: number): string {
  return process === FINAL_READER ? 'the final reader' : `process ${process}`;
}

export type PhaseName = 'starting' | 'loading' | 'settling' | 'stopping' | 'judging' | 'done';

/**
 * A system that was there before: judged by what a Prometheus of its own has stored, of which the run directory holds a copy. Nothing was
 * started, loaded or broken. The judged window is the phase `loading`.
 */
export interface ObservedRecord {
  /** Without credentials. */
  readonly prometheus: string;
  /** Label matchers that every series had to meet, such as `cluster="prod"`. */
  readonly match: readonly string[];
  /** What the rules look back to from the beginning of the window; the copy begins here. Epoch milliseconds. */
  readonly dataFrom: number;
  readonly series: number;
  readonly samples: number;
  /** Between two samples of the series that has most; the rules are evaluated as often. */
  readonly intervalMs: number;
  /** Metrics that only a run exports, written here by what the scenario says. */
  readonly standIns: readonly string[];
  /** Labels that are called otherwise there: `job="kv-prod" is job="kv" here`. */
  readonly renamed: readonly string[];
  /** Criteria about a fault: none was injected. */
  readonly notJudged: readonly string[];
}

/** What became of the copy that `--remote-write` sends elsewhere. Samples, native histograms included. */
export interface RemoteWriteRecord {
  /** Without credentials and query. */
  readonly url: string;
  readonly sent: number;
  /** Refused, dropped, or not out when the run had to end. */
  readonly missing: number;
  /** What the receiver, or the network, said last; absent when nothing is missing. */
  readonly reason?: string;
}

export interface KubernetesRecord {
  readonly context: string;
  readonly namespace: string;
  readonly image: string;
  /** The folder of the kustomization, absolute. */
  readonly overlay: string;
  /** Of the API server. */
  readonly version: string;
  /** The command that removes what the run made; absent once all of it is gone. */
  readonly cleanUp?: string;
  /** The value of the run's label, and the resources that bear it. Present while `down --all` may remove them. */
  readonly owned?: { readonly mark: string; readonly resources: string };
}

/** Something that Gameday changed or left out. */
export interface Change {
  /** One sentence, with the next step where there is one. */
  readonly text: string;
  /** The alerts whose meaning it spoils: they must not pass. */
  readonly alerts?: readonly string[];
}

/** All times are epoch milliseconds. */
export interface RunRecord {
  readonly version: 1;
  readonly id: string;
  readonly scenario: Scenario;
  /** Path of the scenario file, relative to the system's home when it is inside. */
  readonly scenarioPath: string;
  readonly system: string;
  /** The system's home, absolute; `files` are relative to it. Absent, like `files`, in the records of older versions. */
  readonly home?: string;
  readonly files?: SystemManifest['files'];
  /** The file that `--system` named, absolute; absent for the project's own systems. */
  readonly manifestFile?: string;
  /** The name of the backend. Absent in older records: see `backendOf`. */
  readonly backend?: string;
  /**
   * The flags of `gameday run` that repeat the run, apart from `--system` and `--seed`. Paths are absolute, and passwords
   * are left out. Absent in older records.
   */
  readonly arguments?: readonly string[];
  /** Rows that the backend adds to the report's environment, in place of the list of nodes. */
  readonly backendFacts?: readonly (readonly [label: string, text: string])[];
  /** From one scrape of a node to the next; absent where nodes are not scraped, and in the records of older versions. */
  readonly scrapeIntervalMs?: number;
  /** A sentence for each node whose metrics took too long, outside faults; absent when none did. */
  readonly slowPages?: readonly string[];
  /** The one version of all nodes, where the manifest has `release`. */
  readonly release?: string;
  /** What the manifest leaves out, and what is therefore not judged; absent when nothing. */
  readonly limits?: readonly string[];
  /** What Gameday changed or left out of the system's rules and series; absent when nothing. */
  readonly changes?: readonly Change[];
  readonly seed: number;
  readonly gamedayVersion: string;
  /** Versions of the tools that took part, by name. */
  readonly tools: Readonly<Record<string, string>>;
  readonly runtime: {
    readonly node: string;
    readonly platform: string;
    readonly cpus: number;
    readonly memoryBytes: number;
  };
  readonly startedAt: number;
  /** The release that the nodes started from, when the scenario upgrades them; `ref` is a tag or a commit. */
  readonly startedFrom?: { readonly version: string; readonly ref: string };
  readonly phases: readonly Phase[];
  /** Of a run that was resumed: times that are not judged, and by which the load is longer. */
  readonly pauses?: readonly Pause[];
  readonly nodes: readonly NodeRecord[];
  readonly faults: readonly FaultRecord[];
  /** Of a load with `of_peak`; the scenario then has the rate that follows from it. */
  readonly peak?: PeakRecord;
  /** Null before the load has started, and where there is none. */
  readonly load: LoadRecord | null;
  /** Present when an existing system was judged; then `startedAt` is the beginning of the window. */
  readonly observed?: ObservedRecord;
  /** Present when the nodes were pods. */
  readonly kubernetes?: KubernetesRecord;
  /** Of a run in virtual time: what its figures assume. Its times are moved into the past. */
  readonly simulated?: string;
  /** Of such a run: equal for equal seeds. */
  readonly traceHash?: string;
  readonly remoteWrite?: RemoteWriteRecord;
  /** Present when the alerts were sent through Alertmanager. */
  readonly paging?: PagingRecord;
  /** Reasons for which nothing can be concluded, found while the run went on: a fault that was promised and not seen … */
  readonly inconclusive: readonly string[];
  /** What the checkers found once the load was over; absent when they did not run. */
  readonly checkers?: CheckersRecord & {
    /** Why a checker has no result, by its name. */
    readonly problems: Readonly<Partial<Record<CheckerName, string>>>;
  };
  /** Set when a signal ended the run early. */
  readonly interrupted?: { readonly signal: InterruptionSignal; readonly at: number };
  /** Set when the run failed. */
  readonly error?: ErrorRecord;
  readonly verdict?: Verdict;
}

/** `sampled 2 %`, for a run that simulated a part of its load. */
export function sampledText({ simulator, load }: Scenario): string | undefined {
  if (simulator?.sampled === undefined) return undefined;
  return `sampled ${Number(((100 * load.durationMs) / simulator.sampled.fullMs).toPrecision(2))} %`;
}

/** How much of the scenario's load was over at that time. */
export function loadedMs({ load, pauses = [] }: RunRecord, at: number): number {
  return pauses.reduce((left, { from, to }) => left - Math.max(0, Math.min(to, at) - from), at - (load?.from ?? at));
}

export interface Pause extends Span {
  /** Later than `from` when a fault was under way: the pause begins with that fault, which is injected again. */
  readonly killedAt: number;
}

export interface Phase {
  readonly name: PhaseName;
  readonly from: number;
  /** Absent while the phase lasts. */
  readonly to?: number;
}

export interface NodeRecord {
  readonly index: number;
  /** Base URL of the first port, e.g. `http://127.0.0.1:40123`. */
  readonly url: string;
  readonly ports: Readonly<Record<string, number>>;
  /** Process id of the last start; absent, like `log`, of a node that runs elsewhere. */
  readonly pid?: number;
  /** Relative to the run directory. */
  readonly log?: string;
  /** Absent when Prometheus looked at it. */
  readonly scraped?: false;
}

/** One injection of a fault. */
export interface FaultRecord {
  /** Of the fault in the scenario; all its injections have the same. */
  readonly name: string;
  /** 1-based, of a fault that is injected more than once. */
  readonly injection?: number;
  readonly kind: FaultKind;
  /** As in the scenario: `leader`. */
  readonly target: string;
  /** Which node that was, when it was one. */
  readonly node?: number;
  /** Which nodes they were, when they were several. */
  readonly nodes?: readonly number[];
  /** Who stayed with whom, when the target was groups. */
  readonly groups?: readonly (readonly number[])[];
  readonly parameters?: FaultParameters;
  /** How much later than planned, because the injection before had not been recovered from; absent when in time. */
  readonly lateMs?: number;
  readonly injectedAt?: number;
  readonly healedAt?: number;
  /** A client-visible request succeeds again, through any node. */
  readonly serviceRecoveredAt?: number;
  /** Every node is ready again. */
  readonly recoveredAt?: number;
  /** Nodes that were ready right before, e.g. `3/3`. */
  readonly healthBefore?: string;
  readonly healthAfter?: string;
  readonly error?: string;
  /** The effect that was seen: `its 7 processes stayed stopped`. Absent in the records of older versions. */
  readonly effect?: string;
  /** Why the fault was injected and still had no effect while it lasted, and the next step. */
  readonly noEffect?: string;
  /** What was done otherwise than the scenario says, such as a kill in place of an orderly stop. */
  readonly deviation?: string;
}

/** `leader-dies`, or `leader-dies-2` for the second injection of several. */
export function injectionName({ name, injection }: Pick<FaultRecord, 'name' | 'injection'>): string {
  return injection === undefined ? name : `${name}-${injection}`;
}

/** More nodes than this are counted instead of listed. */
const LISTED_MAX = 16;

/** `partition leader, in only (node 1)`: what was done to whom. */
export function describeFaultRecord({ kind, target, parameters, node, nodes, groups }: FaultRecord): string {
  const how = parameters === undefined ? '' : describeParameters(parameters);
  const lists = groups ?? (nodes === undefined ? [] : [nodes]);
  const several = lists.some(({ length }) => length > LISTED_MAX)
    ? lists.map(({ length }) => `${length} nodes`).join(' | ')
    : `nodes ${lists.map((list) => list.join(', ')).join(' | ')}`;
  const whom = node !== undefined ? `node ${node}` : lists.length > 0 ? several : undefined;
  return `${kind} ${target}${how && `, ${how}`}${whom === undefined ? '' : ` (${whom})`}`;
}

/** What a plan promises: one record for each injection. */
export function plannedInjections({ name, kind, target, parameters, repeat }: FaultPlan): FaultRecord[] {
  const common = { kind, target, ...(Object.keys(parameters).length > 0 ? { parameters } : {}) };
  if (repeat === undefined) return [{ name, ...common }];
  return Array.from({ length: repeat.count }, (_, place) => ({ name, injection: place + 1, ...common }));
}

export interface LoadRecord {
  readonly script: string;
  readonly from: number;
  readonly to?: number;
  /** When each k6 process ended; absent in the records of older versions. */
  readonly segmentEnds?: readonly number[];
  /** The statuses from 400 to 499 that the script names; absent in the records of older versions. */
  readonly namedStatuses?: readonly number[];
  /** Indices of the nodes to which k6 was seen connected in the first seconds of the load. */
  readonly connectedNodes?: readonly number[];
  /** Operations that the scenario asks for; absent in the records of older versions. */
  readonly planned?: number;
  /** k6's own; 99 means that a threshold was crossed. */
  readonly exitCode?: number;
  /** Relative to the run directory. */
  readonly summaryPath: string;
  /** Of the k6 processes before, when the load is a chain of them. */
  readonly earlierSummaryPaths?: readonly string[];
  readonly logPath: string;
}
