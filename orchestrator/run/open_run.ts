/** Opens the folder of a run, a trial or one side of a gate. */

import { join } from 'node:path';
import { lockDirectory, type RunDirectory } from '../context/directory.ts';
import type { RunEvent } from '../context/events.ts';
import { Journal } from '../context/journal.ts';
import type { RunOptions } from '../context/options.ts';
import type { RunContext } from '../context/run_context.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { ProcessRegistry, type RegisteredProcess } from '../programs/process/registry.ts';
import { EarlyEnd, type EarlyEndOptions } from './early_end.ts';

/** Locks the folder, and listens for Ctrl-C and `--fail-fast`, until the result is disposed of. It has no tools yet. */
export function openRun(
  given: RunOptions & EarlyEndOptions,
  directory: RunDirectory,
  record: RunRecord,
  isTrial = false,
): RunContext & Disposable {
  const unlock = lockDirectory(directory.path);
  const journal = new Journal(directory, record, isTrial);
  given.emit({ type: 'created', record, directory: directory.path });
  const earlyEnd = new EarlyEnd(given, journal);
  const emit = (event: RunEvent) => {
    given.emit(event);
    earlyEnd.follow(event);
  };
  // A load that may be cut short costs k6 more, because its history announces each write.
  const cutShort = given.takeCtrlC || given.failFast ? earlyEnd.signal : given.cutShort;
  // The run has its own signal, so that its listeners are freed when it ends. On the caller's signal they would pile up.
  const own = new AbortController();
  const abort = () => own.abort(given.signal.reason);
  if (given.signal.aborted) abort();
  given.signal.addEventListener('abort', abort);
  return {
    options: { ...given, emit, cutShort, signal: own.signal },
    journal,
    registry: runRegistry(directory, given.killedRun?.processes),
    tools: new Map(),
    [Symbol.dispose]() {
      earlyEnd[Symbol.dispose]();
      given.signal.removeEventListener('abort', abort);
      unlock();
    },
  };
}

/** Returns the registry of the processes that work on a run directory. */
export function runRegistry({ id, path }: RunDirectory, inherited?: readonly RegisteredProcess[]): ProcessRegistry {
  return new ProcessRegistry({ file: join(path, RUN_FILES.processes), runId: id, runDirectory: path, inherited });
}
