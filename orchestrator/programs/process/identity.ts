/**
 * Identifies a process by its pid and its start time, since pids are reused. A process is signalled only if both still
 * match.
 */
import { readProcess } from './process_table.ts';

export interface ProcessIdentity {
  readonly pid: number;
  /** The start time as an opaque string, only for comparing. */
  readonly started: string;
}

/** The `started` value of a process that ended before its start time could be read. It matches no live process. */
export const ENDED_AT_ONCE = '';

/**
 * Returns the identity of a process, or undefined if it does not exist. A zombie counts as gone, since it holds no resources and
 * handles no signals.
 */
export function identify(pid: number): ProcessIdentity | undefined {
  const row = readProcess(pid);
  return row && { pid, started: row.started };
}

export function isRunning(identity: ProcessIdentity): boolean {
  const live = identify(identity.pid);
  return live !== undefined && isSameProcess(live, identity);
}

/** Whether two identities name one process. Older files hold the start time from `ps` in local time, without a zone. */
export function isSameProcess(one: ProcessIdentity, other: ProcessIdentity): boolean {
  if (one.pid !== other.pid) return false;
  if (one.started === other.started) return true;
  const fromPs = one.started.endsWith(' UTC') || other.started.endsWith(' UTC');
  return fromPs && Date.parse(one.started) === Date.parse(other.started);
}
