/** The options of a run, and what judging and reporting need of a stored one. */

import type { ObtainedTool, ToolName } from '../../tools/obtain.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { RunRecord } from '../model/record.ts';
import type { Routes } from '../programs/alertmanager/routes.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { Endpoint } from '../programs/prometheus/endpoint.ts';
import type { RunDirectories, RunDirectory } from './directory.ts';
import type { RunEvent } from './events.ts';
import type { KilledRun } from './resume_state.ts';
import type { SharedBuilds } from './shared_builds.ts';
import type { SharedStack } from './shared_stack.ts';

export type Tools = ReadonlyMap<ToolName, ObtainedTool>;

/** The input of the judge and the report, which read the run directory. */
export interface StageInput {
  readonly root: string;
  readonly record: RunRecord;
  readonly directory: RunDirectory;
  readonly tools: Tools;
  readonly registry: ProcessRegistry;
  readonly signal: AbortSignal;
  readonly onProgress: (what: string) => void;
  /** The name by which the user calls Gameday: `gameday`, or `npx gameday`. */
  readonly program?: string;
}

export interface RunOptions {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly directories: RunDirectories;
  readonly loaded: LoadedScenario;
  readonly seed: number;
  /** The endpoint that gets a copy of every sample. */
  readonly remoteWrite?: Endpoint;
  /** If set, the alerts are sent through an Alertmanager with these routes. */
  readonly routes?: Routes;
  /** The share of the operations that are traced; none when absent. */
  readonly traceShare?: number;
  /** If set, only the first run builds the system. */
  readonly builds?: SharedBuilds;
  /** If set, a backend may use the members of the last run, and leave its own running. */
  readonly stack?: SharedStack | undefined;
  /** The user's own home, if the run's is a checkout. Their stack may be running from there. */
  readonly originalHome?: string;
  /** Starts the nodes under the call watcher even if no fault needs it. */
  readonly recordsCalls?: boolean | undefined;
  /** If set, this run is continued, and no new one is started. */
  readonly killedRun?: KilledRun;
  /** Aborts the run. `interruptedBy` tells whether the cause was a signal to the process. */
  readonly signal: AbortSignal;
  /** Stops the load and heals the faults, but lets the run go on to its verdict. Absent if nothing can ask for that. */
  readonly cutShort?: AbortSignal | undefined;
  readonly emit: (event: RunEvent) => void;
}
