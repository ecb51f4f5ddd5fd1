import type { ParameterValues, SystemManifest } from '../../api/system.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { RunDirectories, RunDirectory } from '../run/directory.ts';
import type { Tools } from '../run/options.ts';

/** The folders, tools and callbacks that all parts of one gate share. */
export interface Workplace {
  /** The root of Gameday's own files. */
  readonly root: string;
  /** Holds the record, the reports and `logs/`. */
  readonly directory: RunDirectory;
  /** Holds the nodes' data; removed at the end. */
  readonly scratch: string;
  /**
   * Holds the checkouts; removed at the end. It is outside the repository, so that neither Node nor git finds the
   * worktree by looking upwards.
   */
  readonly checkouts: string;
  readonly directories: RunDirectories;
  /** Names the directory whose processes are killed when the gate is stopped by force. */
  readonly watch: (directory: string) => void;
  readonly registry: ProcessRegistry;
  readonly tools: Tools;
  /** Obtains a manifest's `programs`, and returns their folders. */
  readonly programFolders: (manifest: SystemManifest, parameters: ParameterValues | undefined) => Promise<string[]>;
  readonly signal: AbortSignal;
  readonly say: (what: string, text: string) => void;
}
