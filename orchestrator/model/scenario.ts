/**
 * A scenario as the rest of the orchestrator sees it: parsed, checked, the `ci` overlay and the time scale applied.
 * Every duration is in milliseconds from the start of the load, every share is a ratio in [0, 1].
 */

import type { ParameterValues } from '../../api/system.ts';
import type { Levels, Spike } from '../../loadtests/lib/levels.ts';
import { describePoint, type PointParameters } from './crash_points.ts';
import type { FaultEvent } from './fault_events.ts';
import type { FaultKind } from './fault_kinds.ts';
import type { FindingKind } from './findings.ts';
import { describeValues } from './parameters.ts';
import type { DeclaredDependence } from './speed.ts';

export interface Scenario {
  /** The version of the format. A file of version 1 is migrated when it is read. */
  readonly version: 2;
  /** The unique name of the scenario, such as `kv-leader-kill`. It has no slashes, since it is part of the run's id. */
  readonly id: string;
  readonly title: string;
  readonly system: string;
  /** The number of nodes, with those that a fault adds. */
  readonly nodes: number;
  /** The number of nodes in each process; faults then target processes. If absent, each node has its own process. */
  readonly hostNodes?: number;
  /** The cores that a machine needs to run nodes, load and monitoring. With fewer, the run cannot pass. */
  readonly cores?: number;
  /** The number of servers in the manifest's one group without load. If absent, the manifest's default applies. */
  readonly backing?: number;
  /** The numbers of nodes in the manifest's groups. One that is absent has its default. */
  readonly groups?: Readonly<Record<string, number>>;
  /** The values of the manifest's parameters; absent if it has none. */
  readonly parameters?: ParameterValues;
  /** Set if the nodes start from the previous release. The fault `upgrade` moves them to the version under test. */
  readonly startFrom?: 'previous';
  /** Present if the scenario runs in virtual time. */
  readonly simulator?: SimulatorPlan;
  /** Set in the record of a run on Kubernetes, for programs that read `run.json`. */
  readonly inPods?: true;
  readonly load: LoadPlan;
  /** The objectives by their names in the file, such as `availability`, `write_p99` or `recovery`. */
  readonly objectives: Readonly<Record<string, Objective>>;
  /**
   * For each objective that a fault overrides, this is how long after the recovery the rules that use it still see the
   * fault.
   */
  readonly lookBackMs?: Readonly<Record<string, number>>;
  /** How to measure each objective that a fault states as a multiple of its healthy value. */
  readonly healthyMeasures?: Readonly<Record<string, HealthyMeasure>>;
  readonly faults: readonly FaultPlan[];
  /** The services, nodes and sidecars that may end without a fault. */
  readonly mayExit?: readonly string[];
  /** The members and groups whose work may stand still after a fault. */
  readonly mayIdle?: readonly string[];
  /**
   * With `safety`, only the checkers decide: neither objectives, nor k6's thresholds, nor other alerts. With `recovery`,
   * the clients have to be served as before the fault, the load ends when they are, and k6's thresholds on availability and
   * latency are suspended.
   */
  readonly judge?: 'safety' | 'recovery';
  /** The kinds of findings that do not count. It follows from `judge`. */
  readonly ignores?: readonly FindingKind[];
  /** Set if no alert watches the members. After the faults, those that have ended are started again and examined. */
  readonly examinesMembers?: true;
  /** Set if a run with `judge: recovery` may pass although the clients did not notice the fault. */
  readonly mayGoUnnoticed?: true;
  /** The criteria from the file, followed by the default criteria for all other alerts. */
  readonly criteria: readonly Criterion[];
  /** The expectation for alerts without their own criterion; absent if they are not judged. */
  readonly others?: OtherAlerts;
  /** Alerts that the file leaves out, and why; `others` stands for all without a criterion. */
  readonly notJudged?: readonly AlertNotJudged[];
  /** Shared alerts that cannot fire with this manifest, load and objectives, and why. */
  readonly inapplicable?: readonly AlertNotJudged[];
  /** The wait after the load, which lets the last scrape and the slowest checker finish. */
  readonly settleMs: number;
  /** `ci` if the file's `ci` overlay was applied. */
  readonly overlay: 'none' | 'ci';
  readonly timeScale: number;
}

export interface SimulatorPlan {
  /** The name of a profile, or the path of a table of round trips. */
  readonly network: string;
  readonly mode: 'exact' | 'scaled';
  /** This field and the next three override the default hardware of `simulator/cluster/hardware.ts`. */
  readonly cores?: number;
  readonly isShared?: boolean;
  readonly costFactor?: number;
  readonly linkBytesPerSecond?: number;
  /** The number of processes that clients connect to; all if absent. */
  readonly entries?: number;
  /**
   * Set if only `share` of the time without faults is simulated. `load` and `faults` then hold the shortened schedule,
   * and `fullMs` is the duration of the whole load.
   */
  readonly sampled?: { readonly share: number; readonly fullMs: number };
}

export interface LoadPlan {
  /** The path of the script under `loadtests/`, such as `kv/steady.ts`. */
  readonly script: string;
  /** The name of a ready-made workload. `script` is then a path under Gameday's own `loadtests/`. */
  readonly workload?: string;
  /** The nodes to which a workload's clients send. If absent, a run chooses before its load, and records the choice. */
  readonly sendTo?: 'leader' | 'any';
  /** The reads a second of the client that only reads at each node; 0 for none. If absent, the workload's default applies. */
  readonly readersPerSecond?: number;
  /** The names in `mix` that are further ways of the connection to read. A run records them before its load. */
  readonly readingWays?: readonly string[];
  /** The number of keys that a workload's clients share. If absent, the workload's default applies. */
  readonly keys?: number;
  /** The size to which the bridge pads a workload's values. */
  readonly valueBytes?: number;
  /** The weights of a workload's kinds of operation, by name. If absent, the workload's defaults apply. */
  readonly mix?: Readonly<Record<string, number>>;
  /** Set if the load ends as soon as the clients are served again after the fault. */
  readonly endsAtRecovery?: true | undefined;
  /** Set if the load ends once all faults are over and writes are acknowledged again. */
  readonly endsEarly?: true;
  /** The times of the faults `spike`. k6 gets them before it starts. */
  readonly spikes?: readonly Spike[];
  /** The times in which no client of a workload begins an operation. */
  readonly idle?: readonly { readonly atMs: number; readonly forMs: number }[];
  /**
   * The number of clients of the profile `loop`. Each has one operation in flight at a time, until `durationMs` is
   * over. `ratePerSecond` then limits their total rate, unless it is 0.
   */
  readonly clients?: number;
  /** The script's path from the home, if `script` is not simply a path under `loadtests/`. */
  readonly scriptPath?: string;
  /** The name of a load profile, or `script` if the script sets the size of the load. */
  readonly profile: string;
  /** Set for a script without Gameday's k6 library. `durationMs` is 0 if its executors make a number of iterations. */
  readonly own?: {
    /** The longest time that k6 lets the load last. */
    readonly limitMs: number;
    /** k6's `scenarios` as they were fitted to the run's length; absent if the script runs as it is. */
    readonly scenarios?: Readonly<Record<string, object>>;
    /** Set if the scenario has a `rate`. The script's functions are then called at that rate. */
    readonly parts?: readonly ScriptPart[];
    /** With `parts`: the script's other scenarios, such as one that seeds data. They run once, as they are written. */
    readonly once?: Readonly<Record<string, object>> | undefined;
    /** A profile that the scenario names without a `rate`. It shapes the highest level of each executor. */
    readonly profile?: string | undefined;
    /** Absent with `parts`, and in older records. */
    readonly executors?: readonly ExecutorPlan[];
    /** The script's thresholds; absent if it has none. */
    readonly thresholds?: readonly { readonly metric: string; readonly expression: string }[];
  };
  /**
   * Operations started per second, regardless of responses (open model). With the profile `count` this is the mean
   * rate, or 0 if the load is not paced.
   */
  readonly ratePerSecond: number;
  /**
   * The profile's highest rate, as a multiple of the peak that the run measures first. The search for the peak starts
   * at `ratePerSecond`.
   */
  readonly ofPeak?: number;
  /** The rate is lowered if the profile's highest rate would be more than this share of what the system serves. */
  readonly ofPeakMax?: number;
  /** Set if the run first searches for the capacity, which then sets the rate. A rate has to meet these objectives. */
  readonly capacity?: { readonly objectives: Readonly<Record<string, Objective>> };
  /** Whether k6 runs on the last core, and the run's other processes on the remaining cores. */
  readonly hasOwnCore?: boolean;
  /**
   * The duration of the load. With the profile `count` the operations are spread over this time; 0 means that each
   * client sends its next operation as soon as it has a response.
   */
  readonly durationMs: number;
  /**
   * The duration of each k6 process, which bounds its memory and file sizes. If absent, one process runs the whole
   * load.
   */
  readonly segmentMs?: number;
  /** The time within which an operation must succeed, retries included. */
  readonly deadlineMs: number;
  /** The size of a closed load, in which each client waits for its response. Set with the profile `count`. */
  readonly closed?: ClosedLoad;
  /** The share of reads, in [0, 1]. If absent, the script's default applies. */
  readonly readShare?: number;
  /** Base URLs that lead to the nodes, such as that of a load balancer: requests to them count as requests to the nodes. */
  readonly via?: readonly string[];
  /** Whether every operation is recorded, so that the checkers can judge. */
  readonly history: boolean;
  /**
   * Set if the manifest's model allows stale reads: a node may lag behind a write that another node has acknowledged.
   */
  readonly readsMayLag?: true;
}

/** One of a script's k6 scenarios, in a load whose rate the run sets. */
export interface ScriptPart {
  readonly name: string;
  /** Its `exec`, `tags` and `options`. */
  readonly settings: object;
  /** How much of it the script asks for in all: iterations or, if it has users, the seconds of all its users. */
  readonly amount: number;
  readonly hasUsers: boolean;
  /** The usual length of an iteration, once a warm-up has measured it. */
  readonly iterationSeconds?: number | undefined;
  /** Set if a new user makes requests of its own, as it does to log in. */
  readonly logsIn?: true | undefined;
}

/** The load that one scenario of a script asks for. */
export interface ExecutorPlan {
  readonly name: string;
  readonly levels: Levels;
  /** Set if it runs a number of iterations, so that only the run shows when it ends. */
  readonly endsWhenDone?: true | undefined;
  /** How long k6 lets an iteration go on after the scenario has ended, and after it has ramped down. */
  readonly gracesMs: readonly number[];
}

export interface ClosedLoad {
  /** The total number of operations. */
  readonly count: number;
  /** The number of clients. Each has one operation in flight at a time. */
  readonly concurrency: number;
  /** Sends the operations in bursts of `size`. Each burst starts `pauseMs` after the previous one has finished. */
  readonly burst?: { readonly size: number; readonly pauseMs: number };
}

/**
 * An objective in the unit of its metric, `gameday_objective_<name>_<unit>`: durations in seconds, percentages as
 * ratios, and rates per second.
 */
export interface Objective {
  readonly unit: 'seconds' | 'ratio' | 'per_second';
  readonly value: number;
  /** Only in a fault's objective: the limit is this multiple of the value before the first fault, plus `value`. */
  readonly timesHealthy?: number;
}

/** The PromQL that an alert compares with an objective, and how far it looks back. */
export interface HealthyMeasure {
  readonly expr: string;
  readonly rangeMs: number;
}

/** Matches the name of a latency objective, such as `write_p99`. */
export const LATENCY_OBJECTIVE = /^(write|read)_p(\d{2,3})$/;

/** The time that a run needs to start nodes, Prometheus and k6, to judge and to report. Measured on two cores. */
const OVERHEAD_MS = 12_000;

/** The metric that a rule compares with: `write_p99` in seconds → `gameday_objective_write_p99_seconds`. */
export function objectiveMetricName(name: string, objective: Objective): string {
  return `gameday_objective_${name}_${objective.unit}`;
}

export interface FaultPlan {
  /** The name of the fault, which is unique in the scenario. A criterion's `during` and `outside` refer to it. */
  readonly name: string;
  readonly kind: FaultKind;
  /**
   * A role of the manifest (`leader`), `follower` (a node without the role `leader`), `followers` (all of those),
   * `any`, `all`, `minority`, `majority`, `same`, `other`, `node:N`, or a share of the processes (`30%`). With `groups` it is
   * their text: `node:0 | node:1, node:2`.
   */
  readonly target: string;
  /**
   * Set if the target `same`, `other`, `minority` or `majority` names a role or a group, and so loses its usual
   * meaning.
   */
  readonly isOwnTarget?: true;
  /** The positions in the cluster of the containers that the target names by their service. */
  readonly containers?: readonly number[];
  /** If the target picks within a service or names a sidecar: the positions of the members among which it picks. */
  readonly candidates?: readonly number[];
  /** The sidecar that is struck in place of each member that is picked. */
  readonly sidecar?: string;
  /** For `add`: the position of the node that each injection adds. */
  readonly added?: readonly number[];
  /** For a pair such as `api | db`: the positions of the second one's members. `containers` has the first one's. */
  readonly peers?: readonly number[];
  /** The groups that a partition or a latency separates. Each node and each backing server is in at least one. */
  readonly groups?: readonly FaultGroup[];
  readonly parameters: FaultParameters;
  /** The objectives that replace the scenario's during this fault. Null suspends an objective. */
  readonly objectives?: Readonly<Record<string, Objective | null>>;
  /** The time of the first injection. With `after` this is the earliest time, since injecting takes a while. */
  readonly atMs: number;
  /**
   * Set if the fault starts `waitMs` after another one is in force. With `isEachTime` it follows every injection of that one,
   * and has its `repeat`.
   */
  readonly after?: { readonly fault: string; readonly waitMs: number; readonly isEachTime?: true };
  /** Set if the fault takes turns with the others that have it, and waits until the cluster has been calm for this long. */
  readonly calmMs?: number;
  /** With `calmMs`: the last time for its turn, from the start of the load. */
  readonly untilMs?: number;
  /** Set if the fault, once it is due, waits for an event, and starts `waitMs` after that. `after.waitMs` is then 0. */
  readonly when?: { readonly event: FaultEvent; readonly waitMs: number };
  /** How long the fault waits for its event and its target, and then for its call. If absent, each has its default. */
  readonly withinMs?: number;
  /** The time from the injection until the fault is healed. For a permanent fault it is the rest of the load. */
  readonly healAfterMs: number;
  /** Set for `heal_after: never`: the fault is undone only after the judged time. */
  readonly isPermanent?: true;
  /** Set if injections may come faster than the system recovers. Single ones may then miss, and none outlasts the load. */
  readonly isRapid?: true;
  /** For a repeated fault: the time between the starts of two injections, and the total number of injections. */
  readonly repeat?: { readonly everyMs: number; readonly count: number };
  /**
   * For a fault with `to` or `one_at_a_time`: whether each node has a step of its own, the least time between the starts of two
   * steps, and the number of steps as far as it is known before the run. A fault with `after` counts from the end of the last step.
   */
  readonly roll?: { readonly isOneByOne: boolean; readonly everyMs: number; readonly count: number };
}

/**
 * Either a share of the nodes in [0, 1] with the resulting count (the seed picks the nodes), or a list of nodes. Its `picks` are the
 * words whose nodes are chosen at the injection, such as `leader`.
 */
export type FaultGroup =
  | { readonly share: number; readonly size: number }
  | { readonly nodes: readonly number[]; readonly picks?: readonly string[] };

/** The parameters of a fault. Its kind decides which ones are required and which are accepted. */
export interface FaultParameters extends PointParameters {
  readonly direction?: 'both' | 'in' | 'out';
  /** Set if a partition also cuts its targets off from the clients. */
  readonly clients?: true;
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly bytesPerSecond?: number;
  /** A probability above 0 and at most 1. */
  readonly probability?: number;
  /** The jump of a skewed clock; negative means backwards. */
  readonly offsetMs?: number;
  /** The speed of a skewed clock; 1 is true time. */
  readonly rate?: number;
  /** The variant: a misbehaviour or an operation from the manifest, or the kind of lie for `lying_fsync`. */
  readonly as?: string;
  /** The share of a process's nodes that misbehave, in (0, 1]. */
  readonly share?: number;
  /** The values of the manifest's parameters that an upgrade gives its targets. */
  readonly to?: ParameterValues;
  /** An HTTP status, or the name of a gRPC status such as `UNAVAILABLE`. */
  readonly status?: number | string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The start of the paths of the calls that `http` strikes, or the folder of a container that `disk_full` fills. */
  readonly path?: string;
  /** In cores. */
  readonly cpus?: Limit;
  /** In bytes. */
  readonly memory?: Limit;
  /** A line for the shell, or a program with its arguments. */
  readonly command?: string | readonly string[];
  /** The git ref, or else the image, from which a deployment starts. */
  readonly from?: string;
  readonly fromImage?: string;
}

/** An amount, or a share of what the member used just before the fault. */
export type Limit = { readonly amount: number } | { readonly shareOfUse: number };

export interface OtherAlerts {
  readonly expect: 'silent';
  readonly outside?: string;
  readonly stretch?: 'auto';
  /** If present, only these alerts are meant. */
  readonly only?: readonly string[];
}

export interface AlertNotJudged {
  readonly alert: string;
  readonly reason: string;
}

export interface Criterion {
  /** The name of an alerting rule of this system or of the rules that all systems share. */
  readonly alert: string;
  readonly expect: 'silent' | 'firing';
  /**
   * The name of a fault. With `firing`, the alert must fire in that fault's window and be silent elsewhere. With
   * `silent`, only that window counts.
   */
  readonly during?: string;
  /** With `silent`: allows the alert to fire during the fault of this name, or during any fault if it is `faults`. */
  readonly outside?: string;
  /** With `firing`: the longest allowed time from the injection until the alert fires. */
  readonly withinMs?: number;
  /** The factor by which the run's time is stretched for this criterion. With `auto` the judge continues what was measured. */
  readonly stretch?: number | 'auto';
  /** Takes the place of the rule's annotation `depends_on_speed`. */
  readonly dependsOnSpeed?: DeclaredDependence;
  /** Set if the file does not name the alert. If its rule cannot fire in the run, the run may still pass. */
  readonly byDefault?: true;
}

/** Formats the parameters for display, such as `5%, 200 ms`; empty if there are none. */
export function describeParameters(parameters: FaultParameters): string {
  const { direction, delayMs, jitterMs, bytesPerSecond, probability, offsetMs, rate, as, share, file } = parameters;
  return [
    parameters.to && `to ${describeValues(parameters.to)}`,
    as,
    parameters.status !== undefined && `status ${parameters.status}`,
    parameters.path,
    parameters.cpus && limitText(parameters.cpus, (cores) => `${cores} CPUs`),
    parameters.memory && limitText(parameters.memory, (bytes) => `${Number((bytes / 2 ** 20).toFixed(1))} MiB`),
    [parameters.command ?? []].flat().join(' '),
    (parameters.from ?? parameters.fromImage) && `from ${parameters.from ?? parameters.fromImage}`,
    parameters.call === undefined ? file : describePoint(parameters),
    share !== undefined && `${percent(share)} of the nodes`,
    direction && direction !== 'both' && `${direction} only`,
    parameters.clients && 'clients too',
    probability !== undefined && percent(probability),
    delayMs !== undefined && `${delayMs} ms${jitterMs ? ` ± ${jitterMs} ms` : ''}`,
    bytesPerSecond !== undefined && `${bytesPerSecond / 1000} KB/s`,
    offsetMs !== undefined && `${offsetMs > 0 ? '+' : ''}${offsetMs} ms`,
    rate !== undefined && `× ${rate}`,
  ]
    .filter(Boolean)
    .join(', ');
}

function limitText(limit: Limit, amountText: (amount: number) => string): string {
  return 'amount' in limit ? amountText(limit.amount) : `${percent(limit.shareOfUse)} of its use`;
}

export function percent(share: number): string {
  return `${Number((share * 100).toPrecision(6))}%`;
}

/** Whether `outside` of a criterion allows its alert to fire during the fault. */
export function isExcused(outside: string | undefined, fault: { readonly name: string }): boolean {
  return outside === 'faults' || outside === fault.name;
}

/** Estimates how long the run of a scenario takes. */
export function expectedRunMs({ load, settleMs }: Pick<Scenario, 'load' | 'settleMs'>): number {
  return load.durationMs + settleMs + OVERHEAD_MS;
}
