/** A crash point is a place in a node's work, named by a system call and the file that it changes. */

/** Each name stands for a family of system calls. `tools/call_watcher/calls.go` lists the members. */
const CALLS = ['fsync', 'rename', 'truncate', 'unlink', 'link', 'mkdir', 'fallocate', 'sync_file_range'] as const;
export type Call = (typeof CALLS)[number];

/** How often the nodes made one call on files of one kind. */
export interface CallCount {
  readonly call: Call;
  /** A glob below the data directory, with `*` for numbers and random names. The directory itself is `.`. */
  readonly file: string;
  /** Set if a node made the calls after a restart, before it was ready. */
  readonly during?: 'start';
  /** Set if a process other than the node's main one made the calls. */
  readonly isByChild?: true;
  readonly count: number;
}

/** The calls of one node in one window of a trial. */
export interface NodeCallCount extends CallCount {
  readonly node: number;
  /** The start of the window, from the start of the load: 0, or the `atMs` or `healedAtMs` of an injection. */
  readonly fromMs: number;
}

/** The parameters of a fault that say which call it waits for. */
export interface PointParameters {
  /** A glob pattern, relative to the node's data directory. */
  readonly file?: string;
  /** The call that the fault waits for, on a file that matches `file`. */
  readonly call?: Call;
  /** For a crash point: whether the node ends before the call is made, or after it. */
  readonly moment?: 'before' | 'after';
  /** Which of the matching calls is meant, over all threads and processes of a node; the first if absent. */
  readonly nth?: number;
  /** Set if the node is killed and started first, and the crash point lies in that start. */
  readonly during?: 'start';
  /** Set if only the process that makes the call is killed. */
  readonly process?: 'caller';
}

/** Whether the fault strikes only when its target makes a call: a crash point, or `io_error`. */
export function waitsForCall({ parameters }: { readonly parameters?: PointParameters }): boolean {
  return parameters?.call !== undefined;
}

/** Whether the fault can also wait at a node that is down, paused or under a fault of its disk, for the calls that come later. */
export function armsAnyNode(fault: { readonly parameters?: PointParameters }): boolean {
  return waitsForCall(fault) && fault.parameters!.during === undefined;
}

/** Whether the fault kills one process of a node, and leaves the others running. */
export function killsCaller({ parameters }: { readonly parameters?: PointParameters }): boolean {
  return parameters?.process === 'caller';
}

/** Formats the call that a fault waits for: `before rename 3 of snap/* during the start`. */
export function describePoint({ call, moment, nth = 1, file, during, process: only }: PointParameters): string {
  const words = [moment, call, nth > 1 && nth, file && `of ${file}`, during && 'during the start'];
  return [...words, only && '(only the caller)'].filter(Boolean).join(' ');
}
