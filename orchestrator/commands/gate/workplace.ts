import type { ProcessRegistry } from '../../programs/process/registry.ts';
import type { RunDirectories, RunDirectory } from '../../run/directory.ts';
import type { Tools } from '../../run/options.ts';

/** What all parts of one gate share. */
export interface Workplace {
  /** Gameday's. */
  readonly root: string;
  /** For the record, the reports and `logs/`. */
  readonly directory: RunDirectory;
  /** For the nodes' data; removed at the end. */
  readonly scratch: string;
  /** Outside the repository, where neither Node nor git finds the worktree by looking upwards; removed at the end. */
  readonly checkouts: string;
  readonly directories: RunDirectories;
  /** Names the directory whose processes are killed when the gate is stopped by force. */
  readonly watch: (directory: string) => void;
  readonly registry: ProcessRegistry;
  readonly tools: Tools;
  readonly signal: AbortSignal;
  readonly say: (what: string, text: string) => void;
}
