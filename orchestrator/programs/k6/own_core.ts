/**
 * Pins k6 to a core of its own with Linux's `taskset`. Beyond the peak it would otherwise compete with the system for
 * CPU.
 */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { GamedayError } from '../../model/error.ts';
import type { ChildOptions } from '../process/child.ts';
import type { ProcessRegistry } from '../process/registry.ts';

export interface CoreSplit {
  readonly load: number;
  /** The cores for the nodes and all other processes of the run. */
  readonly others: readonly number[];
}

/** Splits the cores that this process may use; undefined if there is only one, or the kernel does not list them. */
export function splitCores(status = textOrEmpty('/proc/self/status')): CoreSplit | undefined {
  const list = /^Cpus_allowed_list:\s*(\S+)/m.exec(status)?.[1];
  const cores = (list?.split(',') ?? []).flatMap((range) => {
    const [first, last = first] = range.split('-').map(Number);
    return Array.from({ length: last! - first! + 1 }, (_, i) => first! + i);
  });
  return cores.length < 2 ? undefined : { load: cores.at(-1)!, others: cores.slice(0, -1) };
}

/**
 * Moves the processes off the last core, and returns the options that start k6 on it. If no core can be set aside, the
 * options are unchanged. Throws LOAD_FAILED.
 */
export async function onOwnCore(k6: ChildOptions, pids: readonly number[], status?: string): Promise<ChildOptions> {
  const split = splitCores(status);
  if (split === undefined) return k6;
  for (const pid of pids)
    await promisify(execFile)('taskset', [
      '--all-tasks',
      '--pid',
      '--cpu-list',
      split.others.join(),
      String(pid),
    ]).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT')
        throw new GamedayError('LOAD_FAILED', '`own_core` needs taskset: install util-linux');
      throw new GamedayError(
        'LOAD_FAILED',
        `process ${pid} could not be moved off the core of k6: ${error.message.trim()}`,
      );
    });
  return {
    ...k6,
    command: 'taskset',
    arguments: ['--cpu-list', String(split.load), k6.command, ...k6.arguments],
  };
}

/** Returns the processes of a run that `own_core` keeps off k6's core. */
export function pidsExceptK6(registry: ProcessRegistry): number[] {
  return registry.processes.flatMap(({ name, pid }) => (/^k6(-\d+)?$/.test(name) ? [] : [pid]));
}
