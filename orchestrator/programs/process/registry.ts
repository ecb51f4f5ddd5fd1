/**
 * `processes.json` lists the processes that a run has started. Each is added at once, so that `down --all` finds it
 * even after the orchestrator was killed.
 */

import { jsonOrUndefined } from '../../../basics/or_undefined.ts';
import { replaceFile } from '../../files/replace_file.ts';
import { ENDED_AT_ONCE, identify, isAlive, type ProcessIdentity, type TreeRoot } from './process_tree.ts';
import { StartedCommands } from './started_commands.ts';

/** Every child gets these environment variables. On Linux they identify even a child that was never registered. */
export const RUN_ID_VARIABLE = 'GAMEDAY_RUN_ID';
export const RUN_DIRECTORY_VARIABLE = 'GAMEDAY_RUN_DIRECTORY';

export interface RegisteredProcess extends TreeRoot {
  /** For example `node 1`, `prometheus` or `k6`. */
  readonly name: string;
}

export interface RegistryContent {
  readonly version: 1;
  readonly runId: string;
  /** Absent for a cluster that `up` left running on purpose. */
  readonly orchestrator?: ProcessIdentity;
  readonly processes: readonly RegisteredProcess[];
}

export class ProcessRegistry {
  readonly runId: string;
  readonly runDirectory: string;
  /** The commands of the system under test, without repeats. They may hold secrets, so they are not in the file. */
  readonly commands = new StartedCommands();
  readonly #file: string;
  readonly #isShared: boolean;
  readonly #parent: ProcessRegistry | undefined;
  #content: RegistryContent;

  constructor(options: {
    readonly file: string;
    readonly runId: string;
    readonly runDirectory: string;
    /**
     * True for a cluster that `up` leaves running. Several commands may change it at once, so the file is
     * authoritative.
     */
    readonly detached?: boolean;
    /** Processes of an earlier registry in the same file that are still running. */
    readonly inherited?: readonly RegisteredProcess[];
    /** A registry that lists these processes too, beside those of other clusters with the same names. */
    readonly parent?: ProcessRegistry;
  }) {
    this.#parent = options.parent;
    this.#file = options.file;
    this.runId = options.runId;
    this.runDirectory = options.runDirectory;
    this.#isShared = options.detached === true;
    const self = options.detached ? undefined : identify(process.pid);
    this.#content = {
      version: 1,
      runId: this.runId,
      orchestrator: self,
      processes: options.inherited ?? [],
    };
    // Without an orchestrator there is nothing to write until the first process is added.
    if (self !== undefined) this.#write();
  }

  /** Returns the marker for a child's environment. */
  environment(): Record<string, string> {
    return { [RUN_ID_VARIABLE]: this.runId, [RUN_DIRECTORY_VARIABLE]: this.runDirectory };
  }

  /** The registered processes that have not ended. */
  get processes(): readonly RegisteredProcess[] {
    return this.#content.processes;
  }

  /** Returns the processes of this name that any command has started in a detached cluster. Empty in a run. */
  sharedAs(name: string): readonly RegisteredProcess[] {
    return this.#isShared ? this.#latest().filter((entry) => entry.name === name) : [];
  }

  add(name: string, pid: number, mark?: string): void {
    this.#parent?.add(name, pid, mark);
    const started = identify(pid)?.started ?? ENDED_AT_ONCE;
    if (started === ENDED_AT_ONCE && mark === undefined) return;
    this.#content = { ...this.#content, processes: [...this.#latest(), { name, pid, started, mark }] };
    this.#write();
  }

  /**
   * Removes an entry. It never throws: if the disk is full the stale entry stays, and readers see that its process is
   * gone.
   */
  remove(pid: number, mark?: string): void {
    this.#parent?.remove(pid, mark);
    // A node's entry may outlast its command, and another entry may then have the same pid.
    const others = this.#latest().filter((entry) => entry.pid !== pid || entry.mark !== mark);
    this.#content = { ...this.#content, processes: others };
    try {
      this.#write();
    } catch {}
  }

  #latest(): readonly RegisteredProcess[] {
    const stored = this.#isShared ? readRegistry(this.#file)?.processes.filter(isAlive) : undefined;
    return stored ?? this.#content.processes;
  }

  #write(): void {
    replaceFile(this.#file, JSON.stringify(this.#content, null, 2));
  }
}

/** Reads a registry; undefined if the file is missing or is not a registry. */
export function readRegistry(file: string): RegistryContent | undefined {
  const content = jsonOrUndefined<RegistryContent>(file);
  return content?.version === 1 && Array.isArray(content.processes) ? content : undefined;
}
