/** What a run is given, and what it hands to its stages. */
import type { ObtainedTool, ToolName } from '../../tools/obtain.ts';
import type { Orphan } from '../backends/processes/resume/orphan.ts';
import type { Systems } from '../home/manifest/systems.ts';
import type { LoadedScenario } from '../home/scenario/load.ts';
import type { RunRecord } from '../model/record.ts';
import type { Verdict } from '../model/verdict.ts';
import type { Routes } from '../programs/alertmanager/routes.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { Endpoint } from '../programs/prometheus/endpoint.ts';
import type { Cluster, ClusterNode, ClusterOptions } from './cluster/types.ts';
import type { RunDirectories, RunDirectory } from './directory.ts';
import type { RunEvent } from './events.ts';
import type { Faults } from './faults/types.ts';
import type { Journal } from './journal.ts';

export type Tools = ReadonlyMap<ToolName, ObtainedTool>;

/** What the last two stages are given; they read the run directory. */
export interface StageInput {
  readonly root: string;
  readonly record: RunRecord;
  readonly directory: RunDirectory;
  readonly tools: Tools;
  readonly registry: ProcessRegistry;
  readonly signal: AbortSignal;
  readonly onProgress: (what: string) => void;
  /** How Gameday is called where the command was typed: `gameday`, or `npx gameday`. */
  readonly program?: string;
}

/** Where the series of a run come from. */
export interface SeriesSource {
  /** Whether the run happens now, by the real clock. */
  readonly isLive: boolean;
  tools(options: ConductOptions): ToolName[];
  /** Leaves rules, series, and `run.json` up to the verdict. */
  gather(options: ConductOptions, journal: Journal, registry: ProcessRegistry, tools: Tools): Promise<void>;
}

/** Nodes that are not of this machine, and the faults that are injected differently there. */
export interface Site {
  startCluster(options: ClusterOptions): Promise<Cluster>;
  faults(nodes: readonly ClusterNode[]): Partial<Faults>;
}

export interface ConductOptions {
  readonly root: string;
  readonly directories: RunDirectories;
  readonly systems: Systems;
  readonly loaded: LoadedScenario;
  readonly seed: number;
  /** Never delete this run. */
  readonly keep: boolean;
  /** Real nodes under load, unless given. */
  readonly source?: SeriesSource;
  /** Where the manifest says, unless given. */
  readonly site?: Site;
  /** Where a copy of every sample is sent as well. */
  readonly remoteWrite?: Endpoint;
  /** Send the alerts through an Alertmanager with these routes. */
  readonly routes?: Routes;
  /** Share of the operations that are traced; none when absent. */
  readonly traceShare?: number;
  /** Go on with this run, instead of starting one. */
  readonly orphan?: Orphan;
  /** Aborts the run. `interruptedBy` says whether a signal did it. */
  readonly signal: AbortSignal;
  readonly emit: (event: RunEvent) => void;
  readonly judge: (input: StageInput) => Promise<Verdict>;
  readonly report: (input: StageInput) => Promise<void>;
}

/** What starting, loading and watching need of them. */
export type ObserveOptions = Omit<ConductOptions, 'systems' | 'keep' | 'source' | 'judge' | 'report'>;
