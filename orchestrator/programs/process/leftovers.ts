/**
 * Finds and ends the processes that a killed orchestrator left behind, by the registries of its runs and by the marker
 * in their environment.
 */
import { readdirSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { JOB_FOLDERS } from '../../files/data_directory.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { identify, isRunning, type ProcessIdentity, ProcessTree } from './process_tree.ts';
import {
  type RegisteredProcess,
  type RegistryContent,
  RUN_DIRECTORY_VARIABLE,
  RUN_ID_VARIABLE,
  readRegistry,
} from './registry.ts';

/** A job may make runs of its own, in its folder. */
const REGISTRIES = ['{runs,up,bench,watch,gates}/*', JOB_FOLDERS, `${JOB_FOLDERS}/runs/*`].map(
  (folders) => `${folders}/processes.json`,
);

export interface Leftover extends RegisteredProcess {
  readonly runId: string;
}

export interface LeftoverSearch {
  /** The processes whose orchestrator is gone. */
  readonly leftovers: readonly Leftover[];
  /** The runs whose orchestrator is alive. Their processes are left alone. */
  readonly alive: readonly { readonly runId: string; readonly orchestrator: ProcessIdentity }[];
}

/** `base` is the `.gameday` directory. */
export function findLeftovers(base: string): LeftoverSearch {
  const registries = globSync(REGISTRIES, { cwd: base })
    .map((file) => ({ directory: dirname(join(base, file)), content: readRegistry(join(base, file)) }))
    .filter((entry): entry is { directory: string; content: RegistryContent } => entry.content !== undefined);
  const hasOrchestrator = ({ orchestrator }: RegistryContent) => orchestrator !== undefined && isRunning(orchestrator);
  const alive = registries.filter((entry) => hasOrchestrator(entry.content));
  const aliveIds = new Set(alive.map((entry) => entry.content.runId));
  const registered = registries
    .filter((entry) => !hasOrchestrator(entry.content))
    .flatMap(({ content }) => content.processes.map((entry) => ({ ...entry, runId: content.runId })))
    .flatMap(liveProcessesOf);
  const known = new Set(registered.map((entry) => entry.pid));
  const marked = markedProcesses(base).filter((entry) => !known.has(entry.pid) && !aliveIds.has(entry.runId));
  return {
    leftovers: [...registered, ...marked],
    alive: alive.map(({ content }) => ({ runId: content.runId, orchestrator: content.orchestrator! })),
  };
}

/** Returns the live processes of a registry entry. For a node these are all its descendants, even if its command has ended. */
function liveProcessesOf(entry: Leftover): Leftover[] {
  if (entry.mark === undefined) return isRunning(entry) ? [entry] : [];
  return new ProcessTree([entry]).members().map(({ pid, started }) => ({ ...entry, pid, started }));
}

/** Ends the leftovers and their descendants, including paused ones. Resolves with those that could not be ended. */
export async function endLeftovers(leftovers: readonly Leftover[], graceMs: number): Promise<Leftover[]> {
  if (leftovers.length === 0) return [];
  try {
    await new ProcessTree(leftovers).terminate(graceMs);
    return [];
  } catch (error) {
    const left = leftovers.filter(isRunning);
    if (left.length === 0) throw error;
    return left;
  }
}

/**
 * Deletes the temporary folders that a killed orchestrator left in run directories: the judge's copies of the series,
 * the credentials for nodes and for `--remote-write`, and the `.hold-*` of earlier versions. Runs that are `inUse` are
 * skipped. Returns the number of folders deleted.
 */
export function removeJudgeCopies(base: string, inUse: (runDirectory: string) => boolean): number {
  const copies = globSync('{runs,bench}/*/.{judge-*,hold-*,remote-write-*,node-credentials}', {
    cwd: base,
    onlyDirectories: true,
    expandDirectories: false,
  }).map((copy) => join(base, copy));
  const left = copies.filter((copy) => !inUse(dirname(copy)));
  return tidyAway(...left);
}

/**
 * Finds processes by the marker in their environment. Only Linux can read it; elsewhere the registry is the only
 * source.
 */
function markedProcesses(base: string): Leftover[] {
  if (process.platform !== 'linux') return [];
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name) && Number(name) !== process.pid);
  return pids.flatMap((name) => {
    const environment = environmentOf(name);
    const runId = environment.get(RUN_ID_VARIABLE);
    const inside = environment.get(RUN_DIRECTORY_VARIABLE)?.startsWith(base + sep);
    const identity = runId !== undefined && inside ? identify(Number(name)) : undefined;
    return identity && runId !== undefined ? [{ name: commandOf(name), runId, ...identity }] : [];
  });
}

/** Returns the variables of a process. It has none if it has ended, or belongs to another user. */
function environmentOf(pid: string): Map<string, string> {
  const entries = textOrEmpty(`/proc/${pid}/environ`).split('\0');
  return new Map(entries.map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)]));
}

function commandOf(pid: string): string {
  return textOrEmpty(`/proc/${pid}/comm`).trim() || `process ${pid}`;
}
