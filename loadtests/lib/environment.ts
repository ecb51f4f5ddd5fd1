/**
 * The input that the orchestrator passes to a load script: one JSON document in the variable `GAMEDAY_LOAD`. Nothing
 * else is read from the environment, so a run by hand needs only this variable (see README.md).
 */

import type { IdleTimes } from './idle.ts';
import type { Spike } from './levels.ts';

/** An objective of the scenario: durations in seconds, percentages as ratios, rates a second. */
export interface Objective {
  readonly unit: 'seconds' | 'ratio' | 'per_second';
  readonly value: number;
}

export interface LoadInput {
  readonly runId: string;
  /** Counts the k6 processes of one run, from 0: a soak is a chain of them. */
  readonly segment: number;
  /** Tells apart k6 processes that run at the same time, as pods of k6-operator do. */
  readonly instance?: number;
  readonly seed: number;
  /** Base URLs of all nodes in the order of their indices, e.g. `http://127.0.0.1:40123`. */
  readonly targets: readonly string[];
  /** In a run that changes the members: answers with the indices of the `targets` that are members now. */
  readonly membersUrl?: string;
  /** A name in `profiles.ts`. */
  readonly profile: string;
  /** Operations started a second, whatever the system answers. Not of the profile `count`. */
  readonly ratePerSecond: number;
  /** With the profile `count` 0 when nothing sets a pace: each client begins as soon as it has the answer to the one before. */
  readonly durationSeconds: number;
  /** The times in which the load is multiplied, from the start of this k6 process. */
  readonly spikes?: readonly Spike[];
  /** The size of a closed-model load. Only the profile `count` has it. */
  readonly closed?: ClosedLoad;
  /** Only of the profile `loop`. `ratePerSecond` is then a cap for all of them together, or 0. */
  readonly clients?: number;
  /** Only of the profile `loop`. */
  readonly idle?: IdleTimes;
  /** Share of the operations that are reads, in [0, 1], where the script lets it be chosen. */
  readonly readShare: number;
  /** A name in `workloads/list.ts`, for the script of the ready-made workloads. */
  readonly workload?: string;
  /** To which nodes the clients of a workload send. When absent, to the leader if there is one at the start. */
  readonly sendTo?: 'leader' | 'any';
  /** The reads a second of each node's reader; 0 for no readers. A workload has a default. */
  readonly readersPerSecond?: number;
  /** The number of keys that the clients of a workload share. */
  readonly keys?: number;
  /** The size to which the bridge pads the values of a workload. */
  readonly valueBytes?: number;
  /** The weights of a workload's kinds of operation, by name. */
  readonly mix?: Readonly<Record<string, number>>;
  /** Whether every operation is written to the console, for the checkers (see history.ts). Costs k6 60 to 80 µs of CPU each. */
  readonly history: boolean;
  /** Whether the load may be stopped at any moment, so that the history has to announce each write. */
  readonly mayBeStopped?: boolean;
  /** Whether no Prometheus gets k6's metrics, so that no series has to be kept alive. */
  readonly isUnwatched?: boolean;
  /** Whether a node may be behind what another one has acknowledged, as in the model `replicated`; no when absent. */
  readonly readsMayLag?: boolean;
  /** Share of the operations that are traced, in [0, 1]; none when absent. */
  readonly traceShare?: number;
  /** Whether k6's own summary counts operations and attempts by outcome (see options.ts): for callers that have no Prometheus to ask. */
  readonly summaryByOutcome: boolean;
  readonly objectives: Readonly<Record<string, Objective>>;
  /** An operation, retries included, that has not succeeded by then has failed. */
  readonly deadlineSeconds: number;
  /** After this time without an answer another node is asked. */
  readonly attemptTimeoutSeconds: number;
  /** Whether faults are planned: k6 judges the whole load and cannot leave a fault's window out (see objectives.ts). */
  readonly faultsPlanned: boolean;
}

/** Closed model: so many operations by so many clients, of which each waits for its answer. */
export interface ClosedLoad {
  /** Operations in all. */
  readonly count: number;
  readonly concurrency: number;
  /** In bursts: the next one begins `pauseSeconds` after the last operation of the one before has ended. */
  readonly burst?: { readonly size: number; readonly pauseSeconds: number };
}

/** A script's defaults for a load whose size is not given, as in a run by hand. */
export type LoadDefaults = ClosedLoad & { readonly readShare?: number };

export const LOAD_DEFAULTS: LoadDefaults = { count: 100, concurrency: 10 };
const DEADLINE_SECONDS_DEFAULT = 5;
const READ_SHARE_DEFAULT = 0.5;
/** The profile of so many operations by so many clients. The open ones are in profiles.ts. */
export const COUNT = 'count';
/** The profile of a closed loop: so many clients for a duration. */
const LOOP = 'loop';

function number(document: Record<string, unknown>, field: string, min: number, fallback?: number): number {
  const value = document[field] ?? fallback;
  if (typeof value !== 'number' || !Number.isFinite(value) || value < min) {
    throw new Error(`GAMEDAY_LOAD: ${field} = ${JSON.stringify(value)}: expected a number of at least ${min}`);
  }
  return value;
}

function text(document: Record<string, unknown>, field: string): string {
  const value = document[field];
  if (typeof value !== 'string' || value === '') {
    throw new Error(`GAMEDAY_LOAD: ${field} = ${JSON.stringify(value)}: expected text`);
  }
  return value;
}

function targets(document: Record<string, unknown>): readonly string[] {
  const value = document.targets;
  if (
    !Array.isArray(value) ||
    value.length === 0 ||
    !value.every((url) => /^https?:\/\/[^/?#]+(\/[^?#]*[^/?#])?$/.test(String(url)))
  ) {
    throw new Error(
      `GAMEDAY_LOAD: targets = ${JSON.stringify(value)}: expected base URLs such as http://127.0.0.1:8080`,
    );
  }
  return value as string[];
}

function objectives(document: Record<string, unknown>): LoadInput['objectives'] {
  const value = (document.objectives ?? {}) as Record<string, Objective>;
  for (const [name, objective] of Object.entries(value)) {
    if (!['seconds', 'ratio', 'per_second'].includes(objective?.unit) || typeof objective.value !== 'number') {
      throw new Error(`GAMEDAY_LOAD: objectives.${name} = ${JSON.stringify(objective)}: expected { unit, value }`);
    }
  }
  return value;
}

function whole(document: Record<string, unknown>, field: string, fallback?: number): number {
  const value = number(document, field, 1, fallback);
  if (Number.isInteger(value)) return value;
  throw new Error(`GAMEDAY_LOAD: ${field} = ${value}: expected a whole number`);
}

function share(document: Record<string, unknown>, field: string, fallback: number): number {
  const value = number(document, field, 0, fallback);
  if (value <= 1) return value;
  throw new Error(`GAMEDAY_LOAD: ${field} = ${value}: expected a share from 0 to 1`);
}

function weights(mix: Record<string, unknown>): Record<string, number> {
  return Object.fromEntries(Object.keys(mix).map((name) => [name, number(mix, name, 0)]));
}

function idleTime(time: Record<string, unknown>): IdleTimes[number] {
  return { from: number(time, 'from', 0), to: number(time, 'to', 0) };
}

function closedLoad(document: Record<string, unknown>, defaults: LoadDefaults): ClosedLoad {
  const given = (document.closed ?? {}) as Record<string, unknown>;
  const concurrency = whole(given, 'concurrency', defaults.concurrency);
  const burst = given.burst ?? (given.count === undefined ? defaults.burst : undefined);
  const count = whole(given, 'count', defaults.count);
  if (burst === undefined) return { count, concurrency };
  const { size, pauseSeconds } = {
    size: whole(burst as Record<string, unknown>, 'size'),
    pauseSeconds: number(burst as Record<string, unknown>, 'pauseSeconds', 0),
  };
  return { count, concurrency, burst: { size, pauseSeconds } };
}

/**
 * Reads and checks the input of a load script.
 * @param variables k6's `__ENV`
 * @param defaults of a script whose load is counted
 * @throws Error that names the field, its value and what was expected
 */
export function readLoadInput(
  variables: Readonly<Record<string, string | undefined>>,
  defaults: LoadDefaults = LOAD_DEFAULTS,
): LoadInput {
  const json = variables.GAMEDAY_LOAD;
  if (json === undefined) {
    throw new Error('GAMEDAY_LOAD is not set: start the script with `gameday run`');
  }
  const document = JSON.parse(json) as Record<string, unknown>;
  const deadlineSeconds = number(document, 'deadlineSeconds', 0.1, DEADLINE_SECONDS_DEFAULT);
  const profile = text(document, 'profile');
  const counted = profile === COUNT;
  const isLoop = profile === LOOP;
  return {
    runId: text(document, 'runId'),
    segment: number(document, 'segment', 0, 0),
    instance: document.instance === undefined ? undefined : number(document, 'instance', 0),
    seed: number(document, 'seed', 0),
    targets: targets(document),
    membersUrl: document.membersUrl === undefined ? undefined : text(document, 'membersUrl'),
    profile,
    ratePerSecond: counted ? 0 : number(document, 'ratePerSecond', isLoop ? 0 : Number.MIN_VALUE),
    durationSeconds: counted ? number(document, 'durationSeconds', 0, 0) : number(document, 'durationSeconds', 1),
    closed: counted ? closedLoad(document, defaults) : undefined,
    spikes: document.spikes as Spike[] | undefined,
    clients: isLoop ? whole(document, 'clients') : undefined,
    idle: isLoop ? (document.idle as Record<string, unknown>[] | undefined)?.map(idleTime) : undefined,
    readShare: share(document, 'readShare', defaults.readShare ?? READ_SHARE_DEFAULT),
    traceShare: document.traceShare === undefined ? undefined : share(document, 'traceShare', 0),
    workload: document.workload === undefined ? undefined : text(document, 'workload'),
    sendTo: document.sendTo === 'any' || document.sendTo === 'leader' ? document.sendTo : undefined,
    readersPerSecond: document.readersPerSecond === undefined ? undefined : number(document, 'readersPerSecond', 0),
    keys: document.keys === undefined ? undefined : whole(document, 'keys'),
    valueBytes: document.valueBytes === undefined ? undefined : whole(document, 'valueBytes'),
    mix: document.mix === undefined ? undefined : weights(document.mix as Record<string, unknown>),
    history: document.history !== false,
    mayBeStopped: document.mayBeStopped === true ? true : undefined,
    isUnwatched: document.isUnwatched === true ? true : undefined,
    readsMayLag: document.readsMayLag === true ? true : undefined,
    summaryByOutcome: document.summaryByOutcome === true,
    objectives: objectives(document),
    deadlineSeconds,
    // Long enough that a leader election (about a second) is waited for by the node that was asked, short enough that a paused
    // node leaves time for two more attempts within the deadline.
    attemptTimeoutSeconds: number(document, 'attemptTimeoutSeconds', 0.05, deadlineSeconds * 0.4),
    faultsPlanned: document.faultsPlanned !== false,
  };
}
