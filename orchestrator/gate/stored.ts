/** Reads an earlier gate or run as the base, for a version that can no longer be built. */

import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import type { RunDirectories, RunDirectory } from '../context/directory.ts';
import { GamedayError } from '../model/error.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { readMigrated } from '../run/index.ts';
import { onlyPauses } from './measure/load_result.ts';
import { machineText } from './measure/machine.ts';
import { Summary } from './measure/summary.ts';
import { GATE_FILE, type GateLoad, type GateRecord, type Trial, type Trials } from './record.ts';

export const GATES = 'gates';

/** A system's stored trials, and how to measure the head in the same way: under the gate's load, or by repeating the run. */
export type StoredSystem = { readonly trials: readonly Trial[] } & (
  | { readonly load: GateLoad; readonly workload: string; readonly run?: undefined }
  | { readonly run: RunRecord }
);

export interface Stored {
  readonly name: string;
  readonly systems: ReadonlyMap<string, StoredSystem>;
}

/** Finds a gate or a run by its id or path. Returns undefined if the word names neither. */
export function findStored(word: string, directories: RunDirectories, workingDirectory: string): Stored | undefined {
  const path = resolve(workingDirectory, word);
  const gate = [join(directories.base, GATES, word, GATE_FILE), join(path, GATE_FILE), path].find(
    (file) => file.endsWith('.json') && existsSync(file),
  );
  if (gate !== undefined) return readStoredGate(gate);
  if (existsSync(join(path, RUN_FILES.record))) return readStoredRun({ id: basename(path), path }, directories);
  return /^\d{8}T/.test(word) ? readStoredRun(directories.find(word, workingDirectory), directories) : undefined;
}

/** Reads a run's latencies from its operations, or else from its requests. The times of iterations would include think time. */
export function readTrial({ path }: RunDirectory, { load }: RunRecord): Trial {
  const summary = Summary.read(join(path, load!.summaryPath));
  if (summary.droppedShare + summary.failedShare > 0.01) return { isSaturated: true };
  const operations = summary.times('operation_duration');
  if (operations !== undefined) return { p50: operations.p50, p95: operations.p95, p99: operations.p99 };
  return summary.times('http_req_duration') ?? summary.times('grpc_req_duration') ?? {};
}

function readStoredGate(file: string): Stored {
  const record = jsonOrUndefined<GateRecord>(file);
  if (record?.version !== 1 || !Array.isArray(record.systems))
    throw new GamedayError('USAGE', `${file} is not a version 1 gate record`);
  requireSameMachine(record.id, record.machine);
  const measured = (record as GateRecord).systems.flatMap(({ system, load, workload, rounds, result, doubts }) =>
    load && workload && result !== 'inconclusive' && doubts === undefined
      ? [[system, { load, workload, trials: comparableTrials(rounds, load) }] as const]
      : [],
  );
  return { name: `the head of ${record.id}`, systems: new Map(measured) };
}

/** Before 0.6, the CPU time of a script with think time came from another load than it does now. */
function comparableTrials(rounds: readonly Trials[], load: GateLoad): Trial[] {
  const trials = rounds.flatMap(({ head }) => head);
  return load.routeSeconds === undefined && onlyPauses(load)
    ? trials.map((trial) => ({ ...trial, cpu: undefined }))
    : trials;
}

function readStoredRun(directory: RunDirectory, directories: RunDirectories): Stored {
  const run = readMigrated(directory);
  const isLocal = run.nodes.some(({ pid }) => pid !== undefined);
  if (run.verdict?.result !== 'pass' || run.faults.length > 0 || !isLocal)
    throw new GamedayError(
      'USAGE',
      `${run.id} cannot be a base: choose a run that passed, had no faults, and started its nodes as processes`,
    );
  requireSameMachine(run.id, machineText(run.runtime.platform, run.runtime.cpus));
  directories.keep(directory.id);
  return { name: run.id, systems: new Map([[run.system, { run, trials: [readTrial(directory, run)] }]]) };
}

function requireSameMachine(id: string, machine: string): void {
  if (machine !== machineText())
    throw new GamedayError(
      'USAGE',
      `${id} was measured on another machine (${machine}; here ${machineText()}): pass a commit as --base`,
    );
}
