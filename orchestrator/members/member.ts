/** All that a backend writes: one member of a cluster. `ClusterNode` builds everything else on it. */

import type { ClusterPlan, NodeCommand, NodePlace } from '../../api/system.ts';
import type { ContainerName } from '../model/containers.ts';
import type { GamedayError } from '../model/error.ts';
import type { ExitRecord } from '../model/exits.ts';
import type { LimitCounters, Resource } from '../model/shortage.ts';
import type { CallWatcher } from '../programs/call_watcher/watcher.ts';
import type { Disk } from '../programs/disk/disk.ts';
import type { DiskUse } from '../programs/disk/disk_use.ts';
import type { Connections, ConnectionTables } from '../programs/process/connection_tables.ts';
import type { ExitStatus } from '../programs/process/exit_status.ts';
import type { Holdings } from '../programs/process/holdings.ts';
import type { ProcessTable } from '../programs/process/process_table.ts';
import type { Ending } from '../programs/process/process_tree.ts';
import type { ProcessUsage } from '../programs/process/usage.ts';
import type { NodeClient } from './node_client.ts';
import type { NodeUpgrades } from './running_version.ts';

export type NodeState = 'stopped' | 'running' | 'paused';

/** A node, a server, a sidecar, or anything else that runs beside them, such as the database of a Compose project. */
export interface Member extends Capabilities {
  /** Such as `node 0`, `nats 0` or `worker:1`. */
  readonly name: string;
  /** The name by which its owners know it, if that is another: `api` for `node 0`. */
  readonly label?: string;
  /** Its group in the manifest, or else the name of its service or sidecar. */
  readonly group: string;
  /** Its service and replica in the user's project, if it is a container of Compose or a pod of a chart. */
  readonly container?: ContainerName | undefined;
  /** Absent if the manifest has no group for it. */
  readonly address?: Address | undefined;
  readonly state: NodeState;

  /** Resolves when it has started, which is before it is ready. */
  start(): Promise<void>;
  kill(): Promise<void>;
  /** Stops it gracefully, and kills it after `graceMs`. An interruption may shorten the wait. */
  terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending>;
  pause(): Promise<void>;
  resume(): void | Promise<void>;
  /**
   * Looks whether the last stop or pause is in force, and rejects if it is not. Without proof it says what was done, as in
   * "still answers after …", and the member is then asked until it stops answering.
   */
  verifyDown(): Promise<true | string>;

  /** Adds what the backend knows to the answer of `client`, such as a health check. A reason may be vague unless it is needed. */
  readiness?(client: Pick<NodeClient, 'readiness' | 'listens'>, needsReason: boolean): Promise<true | string>;
  /** Set if the backend has a readiness check for it: the result that the backend follows anyway, or else `unknown`. */
  readonly health?: 'healthy' | 'unhealthy' | 'unknown' | undefined;
  /** Says what has ended its last pause before the heal, if its supervisor may do that. */
  readonly endOfPause?: string | undefined;
  /** Takes the place of the manifest's probe. */
  readonly serves?: NodeClient['serves'] | undefined;
}

/** What only some places offer. The table of capabilities refuses the scenarios that need one which is absent. */
interface Capabilities {
  /** Without it, the member is known only by its answers. */
  readonly ends?: Ends;
  readonly log?: Log;
  readonly processes?: LocalProcesses;
  readonly supervisor?: Supervisor;
  /** They start, stop and pause with the member. */
  readonly sidecars?: readonly Member[];
  /** Set if the data directory is a file system of its own. */
  readonly disk?: Disk | undefined;
  /** Set if it starts under the call watcher. */
  readonly calls?: CallWatcher | undefined;
  readonly upgrades?: NodeUpgrades;
  readonly data?: MemberData;
  /** Resolves with undefined if it cannot be read. A caller that knows the ids of its processes saves the search for them. */
  readonly usage?: ((pids?: readonly number[]) => Promise<Usage | undefined>) | undefined;
  readonly limits?: Limits | undefined;
  /** Starts a program with the member's files, variables and network. `name` tells its log from those of other commands. */
  readonly exec?: ((words: readonly string[], name: string) => Promise<Execution>) | undefined;
  /** Leaves no space in its volumes, or only in the one that has `path`. A member with a `disk` does not need it. */
  readonly fillVolumes?: ((path: string | undefined) => Promise<FullVolumes>) | undefined;
  /** Prepares `directory` for the `files` of a hook's commands, which then run with the member's view of the network. */
  openShell?(commands: readonly NodeCommand[], directory: string, plan: ClusterPlan): Shell;
}

/** Limits what a member may use, in cores or bytes. A limit also holds when the member starts again. */
export interface Limits {
  /** The limit that it has without a fault, if any. */
  own(resource: Resource): Promise<number | undefined>;
  /** Resolves with false if the kernel refuses a limit below the memory that is in use, as cgroup v1 does. */
  set(resource: Resource, amount: number): Promise<boolean>;
  /** Gives it its own limit again. */
  lift(resource: Resource): Promise<void>;
  /** Resolves with undefined if they cannot be read. */
  counters(): Promise<LimitCounters | undefined>;
}

/** A command that runs in a member. It is also ended if Gameday is killed. */
export interface Execution {
  /** It has the command's output without secrets, at the latest after `end`. */
  readonly logFile: string;
  /**
   * Ends what is left of the command and its descendants: by SIGINT, then SIGTERM, then SIGKILL. Call it once.
   * @returns how the command had ended by itself; undefined if it still ran, or ended with its member
   */
  end(): Promise<ExitStatus | undefined>;
}

/** Volumes that have refused a write with ENOSPC. They are also freed if Gameday is killed. */
export interface FullVolumes {
  /** As the member sees them. */
  readonly folders: readonly string[];
  /** Resolves with the time at which the member last wrote to one of them, or tried to, in epoch milliseconds. */
  free(): Promise<{ readonly lastWriteAt: number }>;
}

/** The CPU time and the traffic of a member since its start, and its memory now. */
export interface Usage extends Pick<ProcessUsage, 'cpuSeconds'> {
  /** Unknown if the kernel does not count a container's memory. */
  readonly memoryBytes?: number | undefined;
  readonly receivedBytes?: number | undefined;
  readonly sentBytes?: number | undefined;
  readonly probes?: Probes;
}

/** What else can be read of a running member. Nothing is read before it is asked for, and an unknown figure is left out. */
export interface Probes {
  /** Tells this start of the member from the next. */
  readonly life: string;
  /** About how much processor time `usage` and `holdings` take together. */
  readonly costMs: number;
  holdings(): Promise<Holdings>;
  /** Counts the open TCP connections. This can take long. */
  connections(tables: ConnectionTables): Promise<Connections | undefined>;
  /** Whether it has a port open to other hosts. Absent unless it has a network of its own on this kernel. */
  readonly listens?: (() => boolean) | undefined;
  /** This can take long. */
  disk(signal: AbortSignal): Promise<DiskUse>;
}

export interface Address {
  /** Base URL of the first port. */
  readonly url: string;
  readonly place: NodePlace;
}

/** The ends that Gameday has not ordered. */
export interface Ends {
  /** Set while the member is down after such an end. */
  status(): ExitStatus | undefined;
  listen(listener: EndListener): void;
}

export type EndListener = (status: ExitStatus, details?: ExitDetails) => void;

/** What a backend knows about an end, in addition to its status or in place of the usual words. */
export interface ExitDetails extends Partial<Pick<ExitRecord, 'name' | 'at' | 'how' | 'diagnosis' | 'isForSlowness'>> {
  readonly cause?: string | undefined;
  readonly wasRestarted?: boolean;
}

export interface Log {
  /** It is complete when the cluster has stopped. */
  readonly file: string;
  /** Returns the last lines since the member's last start. */
  tail?(lines: number): string;
  /** Brings the file up to date, and keeps it so. Absent if it always is. */
  follow?(): Promise<void>;
}

/** The processes of a member that runs on this machine. */
export interface LocalProcesses {
  /** That of its command. 0 before the first start, and after Gameday has ended it. */
  readonly pid: number;
  /** The number of processes that the last pause or stop affected. */
  readonly affected: number;
  /** Whether its command exited with code 0 and left processes running. */
  readonly isInBackground: boolean;
  ids(table?: ProcessTable): number[];
}

/** What has started the member, such as Docker. */
export interface Supervisor {
  /** What it calls a member, such as `container`. */
  readonly noun: string;
  /** Whether it starts the member again after its last end, if that was its own. */
  restarts(): boolean;
  /** Its longest pause before such a start, if that takes minutes. */
  readonly pauseMsMax?: number;
  /** Asks whether the member is down after an end of its own, and will not be started again. */
  hasLeftDown?(): Promise<boolean>;
  /** The time of the first start, in epoch milliseconds. */
  readonly startedAt?: number;
  /** Its time from SIGTERM to SIGKILL, and where the user sets that. */
  readonly stopTimeout?: { readonly ms: number; readonly setting: string } | undefined;
  /** Whether the member has ended and may do so, as a migration does. Nobody waits for it. */
  hasFinished?(): boolean;
}

/** The data directory of a member, on this machine. */
export interface MemberData {
  /** Moves the data of the stopped member aside, so that its next start is that of a new member. */
  renew(): Promise<void>;
  /** Whether the manifest has commands that must prepare the directory before the next start. */
  readonly needsSetUp: boolean;
  /** Runs them ahead of `start`, which otherwise does so itself. */
  setUp(signal: AbortSignal): Promise<void>;
}

/** Runs commands one after another, and rejects with the order's `failure` for the first that fails. */
export type Shell = (commands: readonly NodeCommand[], order: ShellOrder) => Promise<void>;

export interface ShellOrder {
  /** What is set up, such as `node 0`. */
  readonly name: string;
  readonly logFile: string;
  /** The time for each command. */
  readonly withinSeconds: number;
  readonly signal: AbortSignal;
  failure(why: string, isLate: boolean): GamedayError;
}
