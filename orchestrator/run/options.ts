/** The input of a run, and of its last two stages. */

import type { LocatedAhead, ObtainedTool, ToolName } from '../../tools/obtain.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { RunRecord } from '../model/record.ts';
import type { Routes } from '../programs/alertmanager/routes.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { Endpoint } from '../programs/prometheus/endpoint.ts';
import type { RunDirectories, RunDirectory } from './directory.ts';
import type { RunEvent } from './events.ts';
import type { KilledRun } from './resume/killed_run.ts';
import type { RunSeries } from './run_series.ts';

export type Tools = ReadonlyMap<ToolName, ObtainedTool>;

/** The input of the judge and the report, which read the run directory. */
export interface StageInput {
  readonly root: string;
  readonly record: RunRecord;
  readonly directory: RunDirectory;
  readonly tools: Tools;
  readonly registry: ProcessRegistry;
  /** The Prometheus that the stages of a run share. Without it, each starts its own. */
  readonly series?: RunSeries | undefined;
  /** Resolves when the nodes have stopped and sent their last spans, if that may be yet to come. */
  readonly gathered?: Promise<void>;
  readonly signal: AbortSignal;
  readonly onProgress: (what: string) => void;
  /** How Gameday is called where the command was typed: `gameday`, or `npx gameday`. */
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
  /** Send the alerts through an Alertmanager with these routes. */
  readonly routes?: Routes;
  /** The share of the operations that are traced; none when absent. */
  readonly traceShare?: number;
  /** The tools that the command has begun to look for. */
  readonly located?: LocatedAhead;
  /** Continue this run instead of starting one. */
  readonly killedRun?: KilledRun;
  /** Aborts the run. `interruptedBy` says whether a signal did it. */
  readonly signal: AbortSignal;
  readonly emit: (event: RunEvent) => void;
}
