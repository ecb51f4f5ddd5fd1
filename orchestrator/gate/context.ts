import type { ParameterValues } from '../../api/system.ts';
import type { RunDirectory } from '../context/directory.ts';
import type { Tools } from '../context/options.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { Engine } from '../run/index.ts';
import type { GateOptions } from './options.ts';
import type { Side } from './record.ts';
import type { StoredSystem } from './stored.ts';
import type { Checkouts } from './versions/difference.ts';

/** What a gate needs from its caller. */
export interface GateHost extends Engine {
  readonly signal: AbortSignal;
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

/** The two versions of one system. */
export interface Comparison {
  readonly loaded: LoadedScenario;
  readonly built: { readonly head: Systems; readonly base?: Systems };
  /** The sides differ in one of these two. */
  readonly checkouts?: Checkouts;
  readonly values?: Readonly<Record<Side, ParameterValues>>;
  readonly stored?: StoredSystem;
}
