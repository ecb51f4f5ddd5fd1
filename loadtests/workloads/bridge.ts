/** The bridge serves a manifest's `connect` to the clients of a workload. k6 reaches it by HTTP, and in a trial they run inside it. */
import type { CallFailure } from '../lib/history.ts';
import { isUncertain, type Reply } from '../lib/operation.ts';
import type { Later } from '../lib/steps.ts';
import type { Roles } from './leader_route.ts';
import type { Call } from './workload.ts';

/** The bridge has not passed the request on to the node. */
export const NOT_SENT = 503;
/** The driver has not finished the call in time. */
export const LATE = 504;
const ERROR_LENGTH_MAX = 200;

export interface Bridge {
  /** Sends the calls at once, and returns a reply for each. */
  call(node: number, calls: readonly Call<never>[], limits: CallLimits): Later<CallReply[]>;
  /** Returns the roles of all nodes; none if the bridge does not answer. */
  roles(): Roles;
  /** Returns the shard of each key; none if the bridge does not answer. */
  shards(keys: readonly unknown[]): readonly string[];
  /** Returns the methods of the first node that states them; none if no node does. */
  methods(): readonly string[];
}

export interface CallReply extends Reply {
  /** Null unless the status is 200. */
  readonly answer: unknown;
  /** Whether the bridge has said with the answer that the node leads. */
  readonly leads?: boolean;
  /** The shard of the call's key, if the manifest has `shardOf`. */
  readonly shard?: string | undefined;
  /** Of a transaction: the number of its connection, and its turn there. */
  readonly session?: readonly [number, number] | undefined;
}

export interface CallLimits {
  readonly timeoutSeconds: number;
  /** The size to which the bridge pads values. */
  readonly valueBytes: number | undefined;
  /** Whether the call goes over the connections of the node's reader. */
  readonly isReader?: boolean;
  /** In a system with shards, the bridge then passes the call on to the leader of its shard. */
  readonly toLeader?: boolean;
}

/** What became of a call that was not answered. */
export function failureOf(reply: Reply): CallFailure {
  if (!isUncertain(reply)) return 'unsent';
  return reply.status === LATE || reply.status === 0 ? 'unanswered' : 'failed';
}

/** The history has the error of every failed call, so a long one is cut. */
export function errorOfCall(message: string): string {
  return message.slice(0, ERROR_LENGTH_MAX);
}
