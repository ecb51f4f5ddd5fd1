/**
 * Who a process is. A pid alone is reused by the system, so it goes together with the time the process started; nothing is ever
 * signalled unless both still match.
 */
import { readProcess } from './process_table.ts';

export interface ProcessIdentity {
  readonly pid: number;
  /** Opaque; equal for the same process only. */
  readonly started: string;
}

/** The `started` of a process that had ended before it could be looked at. No living process has it. */
export const ENDED_AT_ONCE = '';

/** Undefined when no such process exists. A zombie counts as gone: it holds nothing and hears nothing. */
export function identify(pid: number): ProcessIdentity | undefined {
  const row = readProcess(pid);
  return row && { pid, started: row.started };
}

export function isRunning(identity: ProcessIdentity): boolean {
  return identify(identity.pid)?.started === identity.started;
}
