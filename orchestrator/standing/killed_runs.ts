/** For `down --all`: lets each backend remove what its killed runs have left, such as containers and pods. */

import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { orUndefined } from '../../basics/or_undefined.ts';
import { BACKENDS, backendOfRun } from '../backends/index.ts';
import { isLocked, runsIn } from '../context/directory.ts';
import { removeGateFolders } from '../context/gate_folders.ts';
import { removeLeftCheckouts } from '../inputs/versions/previous.ts';
import { errorRecord, errorText } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import { thawLeftDisks } from '../programs/disk/node_disks.ts';
import type { Host } from '../run/index.ts';

export interface CleanUp {
  /** A sentence for each run that had left something. */
  readonly done: readonly string[];
  /** Messages about the runs that could not be cleaned up. */
  readonly failed: readonly string[];
}

/** Call this before ending the processes, since one that writes to a frozen disk survives SIGKILL. */
export async function thawKilledRuns(bases: readonly string[], note: (text: string) => void): Promise<void> {
  for (const { id, path } of bases.flatMap(runsIn)) {
    if (isLocked(path)) continue;
    await thawLeftDisks(join(path, RUN_FILES.nodes)).catch((error: unknown) =>
      note(`could not thaw the disks of ${id}: ${errorText(errorRecord(error))}`),
    );
  }
}

/** @param bases the `.gameday` directories to search */
export async function cleanUpKilledRuns(bases: readonly string[], host: Host): Promise<CleanUp> {
  const { readMigrated } = await import('../run/index.ts');
  const done: string[] = [];
  const failed: string[] = [];
  // Each cluster of a gate is a run in the gate's folder.
  const gates = bases
    .flatMap((cwd) => globSync('gates/*', { cwd, absolute: true, onlyDirectories: true, expandDirectories: false }))
    .filter((gate) => !isLocked(gate));
  for (const directory of [...bases, ...gates].flatMap(runsIn)) {
    const record = isLocked(directory.path) ? undefined : orUndefined(() => readMigrated(directory));
    if (record === undefined) continue;
    try {
      const sentence = await backendOfRun(record)?.cleanUp?.({ directory, record }, host);
      if (sentence !== undefined) done.push(`${record.id}: ${sentence}`);
    } catch (error) {
      host.signal.throwIfAborted();
      failed.push(`could not clean up after ${record.id}: ${errorText(errorRecord(error))}`);
      failed.push(`if nothing of it is left, delete ${directory.path}`);
    }
  }
  try {
    for (const backend of BACKENDS)
      for await (const sentence of backend.cleanUpUnrecorded?.() ?? []) done.push(sentence);
  } catch (error) {
    failed.push(errorText(errorRecord(error)));
  }
  for (const gate of gates) removeGateFolders(gate);
  removeLeftCheckouts();
  return { done, failed };
}
