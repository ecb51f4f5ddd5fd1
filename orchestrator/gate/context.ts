import type { RunDirectory } from '../context/directory.ts';
import type { Tools } from '../context/options.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { Engine } from '../run/index.ts';
import type { GateOptions } from './options.ts';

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
