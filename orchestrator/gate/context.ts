import type { ParameterValues, SystemManifest } from '../../api/system.ts';
import type { ToolName } from '../../tools/catalogue.ts';
import type { RunDirectories, RunDirectory } from '../context/directory.ts';
import type { Tools } from '../context/options.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import type { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { Place } from '../model/capabilities.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { Backend, Source } from '../run/index.ts';
import type { GateOptions } from './options.ts';

/** What a gate needs from its caller. */
export interface GateHost {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly workingDirectory: string;
  /** The systems of the worktree. */
  readonly systems: Systems;
  readonly catalogue: ScenarioCatalogue;
  readonly directories: RunDirectories;
  /** Its nodes must be processes of this machine, because the gate reads their CPU time. */
  readonly backend: Backend;
  /** Says where the scenario's nodes run if no flag chooses a backend. */
  readonly placeOf: (loaded: LoadedScenario) => Place;
  readonly source: (loaded: LoadedScenario) => Source | Promise<Source>;
  readonly obtainTools: (names: readonly ToolName[]) => Promise<Tools>;
  /** Obtains a manifest's `programs`, and shows the progress. */
  readonly obtainPrograms: (manifest: SystemManifest, parameters: ParameterValues | undefined) => Promise<unknown>;
  readonly signal: AbortSignal;
  /** Names the directory whose processes are killed when the gate is stopped by force. */
  readonly watch: (directory: string) => void;
  /** Shows a line of progress. */
  readonly say: (topic: string, text: string) => void;
}

/** What all steps of a measurement share. */
export interface GateContext extends GateHost {
  readonly options: GateOptions;
  /** This directory holds the record, the report and `logs/`. */
  readonly directory: RunDirectory;
  /** This folder holds the nodes' data, and is removed at the end. */
  readonly scratch: string;
  /**
   * This folder holds the checkouts, and is removed at the end. It is outside the repository, so that neither Node nor git finds
   * the worktree by looking upwards.
   */
  readonly checkouts: string;
  readonly registry: ProcessRegistry;
  readonly tools: Tools;
}
