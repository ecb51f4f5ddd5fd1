/**
 * The folder of the servers that `open`, `report --against` and `run --observe` keep running. It lies in the data directory, so that `down
 * --all` finds them after a SIGKILL, wherever the run itself lies.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { type DataDirectory, makeFolder } from '../../files/data_directory.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { RUN_FILES } from '../../model/record.ts';
import { isRunning, ProcessTree } from '../../programs/process/process_tree.ts';
import { type ProcessRegistry, readRegistry } from '../../programs/process/registry.ts';
import { runRegistry } from '../open_run.ts';

/** `gameday watch` keeps its Prometheus there, too. */
const FOLDER = 'watch';
/** The time between SIGTERM and SIGKILL. The programs have nothing to save, and an interrupted run has little time left. */
const GRACE_MS = 200;

export class ServerFolder {
  readonly path: string;
  readonly registry: ProcessRegistry;

  /** @param command the prefix of the folder's name, which `down --all` prints */
  constructor(data: DataDirectory, command: string) {
    this.path = mkdtempSync(join(folderIn(data), `${command}-`));
    this.registry = runRegistry({ id: basename(this.path), path: this.path });
    // A crash or a second Ctrl-C ends this process without `remove`.
    process.once('exit', this.#removeNow);
  }

  /** Ends the programs, and deletes the folder. */
  async remove(): Promise<void> {
    await new ProcessTree(this.registry.processes).terminate(GRACE_MS);
    process.off('exit', this.#removeNow);
    this.#removeNow();
  }

  readonly #removeNow = (): void => {
    new ProcessTree(this.registry.processes).killNow();
    tidyAway(this.path);
  };
}

/** Falls back to the temporary directory, so that a run can be opened from a read-only working directory. */
function folderIn(data: DataDirectory): string {
  try {
    data.make();
    makeFolder(join(data.base, FOLDER));
    return join(data.base, FOLDER);
  } catch {
    return tmpdir();
  }
}

/** Deletes the folders of commands that were killed. Their programs must have been ended. */
export function removeAbandonedServerFolders(base: string): void {
  for (const file of globSync(`${FOLDER}/*/${RUN_FILES.processes}`, { cwd: base, absolute: true })) {
    const owner = readRegistry(file)?.orchestrator;
    if (owner !== undefined && !isRunning(owner)) tidyAway(dirname(file));
  }
}
