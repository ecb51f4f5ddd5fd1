/**
 * The environment of a load script. `GAMEDAY_LOAD` holds a `LoadInput` as JSON, and the other variables configure k6.
 * Scripts under `loadtests/` read it with `JSON.parse(__ENV.GAMEDAY_LOAD)`.
 */
import { remoteWriteVariables } from '../../../tools/k6/interface.ts';
import type { ClosedLoad, LoadPlan, Objective, Scenario } from '../../model/scenario.ts';

export interface LoadInput {
  readonly runId: string;
  /** The index of this k6 process in the run, from 0. A soak is a chain of processes. */
  readonly segment: number;
  readonly seed: number;
  /** Base URLs of all nodes, in the order of their indices, e.g. `http://127.0.0.1:40123`. */
  readonly targets: readonly string[];
  /** In a run that changes the members: answers with the indices of the `targets` that are members now. */
  readonly membersUrl?: string | undefined;
  readonly profile: string;
  /** Operations started per second; ignored with the profile `count`. */
  readonly ratePerSecond: number;
  readonly durationSeconds: number;
  /** The settings of the profile `count`. */
  readonly closed?: {
    readonly count: number;
    readonly concurrency: number;
    readonly burst?: { readonly size: number; readonly pauseSeconds: number };
  };
  readonly readShare?: number;
  /** The name of a ready-made workload, and the nodes to which its clients send. */
  readonly workload?: string;
  readonly sendTo?: LoadPlan['sendTo'];
  /** The shape of a workload, and the clients of the profile `loop`. */
  readonly keys?: number;
  readonly valueBytes?: number;
  readonly mix?: LoadPlan['mix'];
  readonly readersPerSecond?: number;
  readonly clients?: number;
  /** The times in which no client begins an operation, in seconds. */
  readonly idle?: readonly { readonly from: number; readonly to: number }[];
  /** Whether every operation is recorded. */
  readonly history: boolean;
  /** Whether the load may be stopped at any moment, so that the history has to announce each write. */
  readonly mayBeStopped?: boolean;
  /** Whether a node may lag behind a write that another node has acknowledged. */
  readonly readsMayLag?: boolean;
  /** Share of the operations that are traced. */
  readonly traceShare?: number;
  /** Whether k6's own summary counts by outcome. */
  readonly summaryByOutcome?: boolean;
  /** The time, retries included, after which an operation counts as failed. */
  readonly deadlineSeconds: number;
  /** Whether the scenario has faults. Thresholds differ then, since k6 cannot exclude a fault's window from them. */
  readonly faultsPlanned: boolean;
  /** The objectives, with durations in seconds, percentages as ratios and rates per second. */
  readonly objectives: Readonly<Record<string, Objective>>;
}

export interface LoadEnvironmentOptions {
  readonly runId: string;
  readonly segment: number;
  readonly seed: number;
  readonly targets: readonly string[];
  readonly membersUrl?: string | undefined;
  readonly scenario: Scenario;
  readonly traceShare?: number;
  readonly mayBeStopped?: boolean;
  /** Base URL of the Prometheus that receives what k6 measures; undefined if there is none. */
  readonly prometheusUrl: string | undefined;
}

export function loadInput(options: LoadEnvironmentOptions): LoadInput {
  const { scenario } = options;
  const { closed, readShare, keys, valueBytes, mix, clients } = scenario.load;
  return {
    runId: options.runId,
    segment: options.segment,
    seed: options.seed,
    targets: options.targets,
    membersUrl: options.membersUrl,
    profile: scenario.load.profile,
    ratePerSecond: scenario.load.ratePerSecond,
    durationSeconds: scenario.load.durationMs / 1000,
    closed: closed === undefined ? undefined : closedInput(closed),
    readShare,
    workload: scenario.load.workload,
    sendTo: scenario.load.sendTo,
    keys,
    valueBytes,
    mix,
    readersPerSecond: scenario.load.readersPerSecond,
    clients,
    idle: scenario.load.idle?.map(({ atMs, forMs }) => ({ from: atMs / 1000, to: (atMs + forMs) / 1000 })),
    traceShare: options.traceShare,
    history: scenario.load.history,
    mayBeStopped: options.mayBeStopped,
    readsMayLag: scenario.load.readsMayLag,
    deadlineSeconds: scenario.load.deadlineMs / 1000,
    faultsPlanned: scenario.faults.length > 0,
    objectives: scenario.objectives,
  };
}

function closedInput({ count, concurrency, burst }: ClosedLoad): NonNullable<LoadInput['closed']> {
  if (burst === undefined) return { count, concurrency };
  return { count, concurrency, burst: { size: burst.size, pauseSeconds: burst.pauseMs / 1000 } };
}

/** Returns the variables that k6 gets in addition to the orchestrator's own environment. */
export function loadEnvironment(options: LoadEnvironmentOptions): Record<string, string> {
  const own = {
    GAMEDAY_LOAD: JSON.stringify(loadInput(options)),
    K6_NO_USAGE_REPORT: 'true',
    ...savings(options.scenario),
  };
  if (options.prometheusUrl === undefined) return own;
  return { ...own, ...remoteWriteVariables(options.prometheusUrl) };
}

/** One thread of k6 makes several times this rate. */
const ONE_THREAD_PER_SECOND_MAX = 500;

/**
 * Returns the variables with which a ready-made workload takes less of the processor. It uses no extension, and k6's search for
 * them transpiles the script once more. Under a light load whose latency is not judged, further threads only wake each other.
 */
function savings({ load, ignores }: Scenario): Record<string, string> {
  if (load.workload === undefined) return {};
  const isLight =
    load.clients !== undefined && load.ratePerSecond > 0 && load.ratePerSecond <= ONE_THREAD_PER_SECOND_MAX;
  return {
    K6_AUTO_EXTENSION_RESOLUTION: 'false',
    ...(isLight && ignores?.includes('objective') && { GOMAXPROCS: '1' }),
  };
}
