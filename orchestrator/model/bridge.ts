/** The protocol between the orchestrator and the bridge, the process that serves a manifest's `connect` over HTTP. */
import type { TransactionStep } from '../../api/connection.ts';
import type { ClusterPlan } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import type { Span } from './verdict.ts';

/** The name of the bridge's process. */
export const BRIDGE = 'bridge';

/** Marks the errors in the bridge's log that a probe met, and not the load. */
export const PROBE_CALLER = "Gameday's probe: ";

/** The role of a node that takes writes. */
export const LEADER = 'leader';

/** The metric that is 1 for each node that says it is the leader. */
export const LEADER_METRIC = 'gameday_role_leader';

/** The keys of Gameday's own writes begin with this. They are left out of the final reads. */
export const PROBE_PREFIX = 'gameday-probe-';

/** The log or queue to which Gameday's own messages go. */
export const PROBE_LOG = 'gameday-probe';

/** The request header with the number of bytes to which the bridge pads the values of a call. */
export const VALUE_SIZE_HEADER = 'gameday-value-size';

/** The answer to a call has this header if the node said at the last poll that it leads. */
export const LEADS_HEADER = 'gameday-leads';

/** A call with this request header goes over the connections of the node's reader. */
export const READER_HEADER = 'gameday-reader';

/** The request header that limits a call, in milliseconds. */
export const TIMEOUT_HEADER = 'gameday-timeout-ms';

/** The environment variable that limits the load's connections to each node. */
export const CONNECTIONS_VARIABLE = 'GAMEDAY_BRIDGE_CONNECTIONS';

/** The settings with which the bridge is started. */
export interface BridgeOrder {
  readonly manifestFile: string;
  readonly plan: ClusterPlan;
  /** The file into which the bridge writes its URL once it listens. */
  readonly addressFile: string;
  /** The most connections of the load to each node. */
  readonly connections: number;
  /** What the driver may dial. Containers, and nodes that run elsewhere, may announce addresses that the plan lacks. */
  readonly reach: 'cluster' | 'other hosts' | 'anywhere';
  /** If set, `POST /load` runs a workload inside the bridge, which writes the history into this file. */
  readonly historyFile?: string | undefined;
}

/** The answer to `POST /load` has one line when the set-up is over, and one with the counters of k6's summary at the end. */
export type LoadNews = { readonly beganAt: number } | { readonly counts: Readonly<Record<string, number>> };

/** The answer to `GET /state`. */
export interface BridgeState {
  /**
   * What each node's `role()` returned, or null if it does not answer. The list is empty without `?watch`, and if no
   * connection has a `role`.
   */
  readonly roles: readonly (string | null)[];
  /** The same for the servers that have a `connect`, by position. */
  readonly serverRoles?: Readonly<Record<number, string | null>> | undefined;
  /** With `?watch`, in a system with shards: the role of each node in each shard that it holds. */
  readonly shards?: readonly (Readonly<Record<string, string>> | null)[];
  /** The first mistake that was found in the manifest's `connect`. */
  readonly mistake?: string | undefined;
}

/** The methods that `POST /nodes/N/calls/METHOD` calls: their arguments, and the answer as the bridge passes it on. */
export interface Calls {
  write(key: string, value: string): null;
  read(key: string): string | null;
  compareAndSet(key: string, expected: string, value: string): boolean;
  delete(key: string): null;
  /** For each step, the list that a read saw, or null for an append. */
  transaction(steps: readonly TransactionStep[]): readonly (readonly string[] | null)[] | 'aborted';
  append(name: string, message: string): null;
  readLog(name: string): readonly string[];
  take(name: string): string | null;
  openAccount(account: string, balance: number): null;
  transfer(from: string, to: string, amount: number): boolean;
  readBalances(accounts: readonly string[]): Readonly<Record<string, number | null>> | 'aborted';
  [way: `writes.${string}`]: Calls['write'];
  [way: `reads.${string}`]: Calls['read'];
}

/** What a connection offers: the answer to `GET /nodes/N/methods`. */
export interface ConnectionMethods {
  /** The methods that the connection has: those of `Calls`, such as `write` and `writes.batch`, and `readAll`. */
  readonly calls: readonly string[];
  readonly role: boolean;
  readonly state: boolean;
  readonly operations: readonly string[];
}

/** A time in which the bridge held calls up, and what its thread did meanwhile. */
export interface StrainSpan extends Span {
  /** For how long it ran on a processor. */
  readonly runningMs?: number;
  /** For how long it waited for one. Absent where the system does not say. */
  readonly starvedMs?: number | undefined;
  /** How many connections the driver began to open. */
  readonly openings?: number;
}

/** The times at which the bridge held calls up, in epoch milliseconds: the answer to `GET /strain`. */
export interface Strain {
  /** The times at which the bridge's event loop was blocked. */
  readonly stalls: readonly StrainSpan[];
  /** The times at which the bridge's event loop was never idle. */
  readonly busy: readonly StrainSpan[];
  /** The times at which calls waited for a free connection, although the node kept answering. */
  readonly crowded: readonly Span[];
  /** Since the start: the event loop's CPU time, and the time in which it was neither idle nor waiting for a processor. */
  readonly work?: { readonly runningMs: number; readonly heldMs: number };
  /** The limit of connections to each node. */
  readonly connections: number;
}

/** The process that served the manifest's `connect`, and how it held the load up. */
export interface BridgeRecord {
  readonly url: string;
  /** Why the bridge kept clients from being served. The run then does not pass, nor fail by its speed or availability. */
  readonly bottleneck?: string | undefined;
  /** Set if the bottleneck only set the pace of a closed loop, whose clients wait for it. The run may then pass. */
  readonly setsPace?: true | undefined;
  /** Why the bridge alone may have missed a latency objective. */
  readonly delay?: string | undefined;
}

/** Returns a clause such as `node 0 and node 2 each say they lead`. */
export function rivalsText(leaders: readonly number[], shard?: string): string {
  return `${listText(leaders.map((index) => `node ${index}`))} each claim to be the leader${shard === undefined ? '' : ` of shard ${shard}`}`;
}

/** Returns what a driver's errors of one kind have in common. Words with digits, such as keys and ports, are left out. */
export function errorPattern(message: string): string {
  return message.replaceAll(/[\w.-]+/g, (word) => (/\d/.test(word) ? '#' : word));
}

/** The base URL at which the bridge serves a node. */
export function bridgeUrlOf(bridgeUrl: string, index: number): string {
  return `${bridgeUrl}/nodes/${index}`;
}
