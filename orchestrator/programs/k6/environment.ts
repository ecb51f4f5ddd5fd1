/**
 * The environment of a load script. `GAMEDAY_LOAD` holds a `LoadInput` as JSON, and the other variables configure k6.
 * Scripts under `loadtests/` read it with `JSON.parse(__ENV.GAMEDAY_LOAD)`.
 */

import type { LoadInput as ScriptInput } from '../../../loadtests/profiles.ts';
import { remoteWriteVariables } from '../../../tools/k6/interface.ts';
import type { ClosedLoad, Scenario } from '../../model/scenario.ts';

/** The fields for which a script has a default. */
type Defaulted = 'readShare' | 'summaryByOutcome' | 'attemptTimeoutSeconds';

export type LoadInput = Omit<ScriptInput, Defaulted> & Partial<Pick<ScriptInput, Defaulted>>;

export interface LoadEnvironmentOptions
  extends Pick<LoadInput, 'runId' | 'segment' | 'seed' | 'targets' | 'membersUrl' | 'traceShare' | 'mayBeStopped'> {
  readonly scenario: Scenario;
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
    spikes: scenario.load.spikes,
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
  const isUnwatched = options.prometheusUrl === undefined || undefined;
  const own = {
    GAMEDAY_LOAD: JSON.stringify({ ...loadInput(options), isUnwatched } satisfies LoadInput),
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
  const isSteady = (load.clients !== undefined || load.profile === 'steady') && load.spikes === undefined;
  const isLight = isSteady && load.ratePerSecond > 0 && load.ratePerSecond <= ONE_THREAD_PER_SECOND_MAX;
  return {
    K6_AUTO_EXTENSION_RESOLUTION: 'false',
    ...(isLight && ignores?.includes('objective') && { GOMAXPROCS: '1' }),
  };
}
