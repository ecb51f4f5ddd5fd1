/**
 * A scenario as the rest of the orchestrator sees it: parsed, checked, the `ci` overlay and the time scale applied.
 * Every duration is in milliseconds from the start of the load, every share is a ratio in [0, 1].
 */
import type { FaultKind } from './fault_kinds.ts';

export interface Scenario {
  /** Of the file. */
  readonly version: 1 | 2;
  /** Unique, without slashes: it is part of the run's id, e.g. `kv-leader-kill`. */
  readonly id: string;
  readonly title: string;
  readonly system: string;
  /** How many nodes. */
  readonly nodes: number;
  /** How many of them each process hosts; faults then target processes. Absent: each is a process of its own. */
  readonly hostNodes?: number;
  /** How many servers of the manifest's backing service; its default when absent. */
  readonly backing?: number;
  /** Which version the nodes start from, when it is not the working tree's; the fault `upgrade` brings them to that. */
  readonly startFrom?: 'previous';
  /** Present when it runs in virtual time. */
  readonly simulator?: SimulatorPlan;
  /** Set in the record of a run on Kubernetes, for programs that read `run.json`. */
  readonly inPods?: true;
  readonly load: LoadPlan;
  /** By the name in the file, e.g. `availability`, `write_p99`, `recovery`. */
  readonly objectives: Readonly<Record<string, Objective>>;
  /** For each objective that a fault states: how long after the recovery a fault still shows in what is compared with it. */
  readonly lookBackMs?: Readonly<Record<string, number>>;
  readonly faults: readonly FaultPlan[];
  /** Those that the file names, then those of all other alerts. */
  readonly criteria: readonly Criterion[];
  /** What alerts without a criterion of their own must do; absent when they are not judged. */
  readonly others?: OtherAlerts;
  /** Alerts that the file leaves out, and why; `others` stands for all without a criterion. */
  readonly notJudged?: readonly AlertNotJudged[];
  /** Wait after the load, so that the last scrape and the slowest checker are in. */
  readonly settleMs: number;
  /** Which schedule this is: the file's own, or shrunk by its `ci` overlay or by `--time-scale`. */
  readonly overlay: 'none' | 'ci';
  readonly timeScale: number;
}

export interface SimulatorPlan {
  /** The name of a profile, or the path of a table of round trips. */
  readonly network: string;
  readonly mode: 'exact' | 'scaled';
  /** Where they are not the simulator's usual ones: see `simulator/cluster/hardware.ts`. */
  readonly cores?: number;
  readonly isShared?: boolean;
  readonly costFactor?: number;
  /** Clients talk to so many processes; to all unless given. */
  readonly entries?: number;
  /** Of the time without faults, so much is simulated; the load and the faults are the shortened ones. `fullMs` is the length of the whole load. */
  readonly sampled?: { readonly share: number; readonly fullMs: number };
}

export interface LoadPlan {
  /** Path under `loadtests/`, e.g. `kv/steady.ts`. */
  readonly script: string;
  /** Name of a load profile in `loadtests/`. */
  readonly profile: string;
  /** Operations started a second, whatever the system answers (open model). With `count`: the mean, 0 when nothing sets a pace. */
  readonly ratePerSecond: number;
  /** The highest rate of the profile is this multiple of the peak that the run measures first. The search begins at the written rate. */
  readonly ofPeak?: number;
  /** k6 runs on the last core, and all else that the run has started on the others. */
  readonly hasOwnCore?: boolean;
  /** With `count`: the time over which the operations are spread; 0 lets each client begin the next one as soon as it has an answer. */
  readonly durationMs: number;
  /** A k6 process ends after this time and the next one takes over, so that its memory and its files stay small; absent when one does it all. */
  readonly segmentMs?: number;
  /** An operation that has not succeeded by then, retries included, has failed. */
  readonly deadlineMs: number;
  /** Set with the profile `count`: so many operations by so many clients, of which each waits for its answer (closed model). */
  readonly closed?: ClosedLoad;
  /** In [0, 1]; the script's own when absent. */
  readonly readShare?: number;
  /** Base URLs that lead to the nodes, such as that of a load balancer: requests to them count as requests to the nodes. */
  readonly via?: readonly string[];
  /** Whether every operation is recorded, so that the checkers can judge. */
  readonly history: boolean;
  /** Set where the manifest's model lets a node be behind what another one has acknowledged. */
  readonly readsMayLag?: true;
}

export interface ClosedLoad {
  /** Operations in all. */
  readonly count: number;
  /** Clients, each with one operation at a time. */
  readonly concurrency: number;
  /** In bursts: the next one begins `pauseMs` after the last operation of the one before has ended. */
  readonly burst?: { readonly size: number; readonly pauseMs: number };
}

/**
 * One objective with its unit. Durations are in seconds, percentages are ratios, rates are a second: the unit that the exported
 * `gameday_objective_<name>_<unit>` has.
 */
export interface Objective {
  readonly unit: 'seconds' | 'ratio' | 'per_second';
  readonly value: number;
}

/** The metric that a rule compares with: `write_p99` in seconds → `gameday_objective_write_p99_seconds`. */
export function objectiveMetricName(name: string, objective: Objective): string {
  return `gameday_objective_${name}_${objective.unit}`;
}

export interface FaultPlan {
  /** Unique in the scenario; what `during` refers to. */
  readonly name: string;
  readonly kind: FaultKind;
  /**
   * A role of the manifest (`leader`), `follower` (a node without the role `leader`), `followers` (all of those), `any`, `all`,
   * `node:N`, or a share of the processes (`30%`). With groups, their text: `node:0 | node:1, node:2`.
   */
  readonly target: string;
  /** Of a partition or a latency: who stays together. Each node, and each backing server, is in one group. */
  readonly groups?: readonly FaultGroup[];
  readonly parameters: FaultParameters;
  /** What holds in place of the scenario's objectives during this fault; null: nothing. */
  readonly objectives?: Readonly<Record<string, Objective | null>>;
  /** Of the first injection. */
  readonly atMs: number;
  readonly healAfterMs: number;
  /** When it is injected more than once: from the start of one injection to that of the next, and how often in all. */
  readonly repeat?: { readonly everyMs: number; readonly count: number };
}

/** A share of the nodes, in [0, 1], and how many those are, chosen by the seed; or these nodes. */
export type FaultGroup = { readonly share: number; readonly size: number } | { readonly nodes: readonly number[] };

/** Which of them a kind takes, and which it needs, is in `fault_kinds.ts`. */
export interface FaultParameters {
  readonly direction?: 'both' | 'in' | 'out';
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly bytesPerSecond?: number;
  /** In (0, 1]. */
  readonly probability?: number;
  /** Of a clock, either way. */
  readonly offsetMs?: number;
  /** Of a clock; 1 is true time. */
  readonly rate?: number;
  /** A misbehaviour of the manifest. */
  readonly as?: string;
  /** Of the nodes that a process hosts, in (0, 1]: those that misbehave. */
  readonly share?: number;
}

export interface OtherAlerts {
  readonly expect: 'silent';
  readonly outside?: string;
}

export interface AlertNotJudged {
  readonly alert: string;
  readonly reason: string;
}

export interface Criterion {
  /** Name of an alerting rule of this system or of the rules that all systems share. */
  readonly alert: string;
  readonly expect: 'silent' | 'firing';
  /** With `firing`: must fire inside this fault's window and be silent elsewhere. With `silent`: only that window counts. */
  readonly during?: string;
  /** With `silent`: firing inside the window of a fault is allowed, of any (`faults`), or of the one with this name. */
  readonly outside?: string;
  /** With `firing`: how long after the injection it may fire at the latest. */
  readonly withinMs?: number;
  /** Judged as if the run had lasted so many times as long; see `orchestrator/verdict/stretch.ts`. */
  readonly stretch?: number;
  /** The file does not name the alert: a rule that cannot fire in the run leaves it open, and the run may pass. */
  readonly byDefault?: true;
}

/** For people: `5%, 200ms`; empty when there are none. */
export function describeParameters(parameters: FaultParameters): string {
  const { direction, delayMs, jitterMs, bytesPerSecond, probability, offsetMs, rate, as, share } = parameters;
  return [
    as,
    share !== undefined && `${percent(share)} of the nodes`,
    direction && direction !== 'both' && `${direction} only`,
    probability !== undefined && percent(probability),
    delayMs !== undefined && `${delayMs} ms${jitterMs ? ` ± ${jitterMs} ms` : ''}`,
    bytesPerSecond !== undefined && `${bytesPerSecond / 1000} KB/s`,
    offsetMs !== undefined && `${offsetMs > 0 ? '+' : ''}${offsetMs} ms`,
    rate !== undefined && `× ${rate}`,
  ]
    .filter(Boolean)
    .join(', ');
}

export function percent(share: number): string {
  return `${Number((share * 100).toPrecision(6))}%`;
}

/** Whether `outside` of a criterion allows its alert to fire during the fault. */
export function isExcused(outside: string | undefined, fault: { readonly name: string }): boolean {
  return outside === 'faults' || outside === fault.name;
}
