/** What each member of the cluster did over time: the nodes, the backing servers and the other containers. */
import type { EpochMs } from './verdict.ts';

export interface MemberRecord {
  /** Such as `node 0`, `nats 1` or `db`. */
  readonly name: string;
  /** The log of a container, relative to the run directory. */
  readonly log?: string;
  /** Each entry holds until the next one. The first is from the start of the load. */
  readonly states: readonly MemberState[];
}

export interface MemberState {
  readonly at: EpochMs;
  /** `silent`: it runs, but does not answer when it is asked for its role. `unknown`: it changed too often to record. */
  readonly state: 'running' | 'paused' | 'stopped' | 'silent' | 'unknown';
  /** Set while it is not added yet, is removed, or is being replaced. Its state is then `stopped`. */
  readonly isOutside?: true;
  /** Set while it runs and fails its readiness check. Absent in older records. */
  readonly isUnready?: true | undefined;
  /** The role that it claims, such as `leader`. */
  readonly role?: string;
  /** In a system with shards, such as `leader of shard 0, follower of shard 1`. */
  readonly shards?: string;
  /** The shards that it leads. */
  readonly leads?: readonly string[];
}

/** Returns the name by which its owners know a member: that of its container, if it has one. */
export function labelOf({ name, log = '' }: MemberRecord): string {
  return /container-(.+)\.log$/.exec(log)?.[1] ?? name;
}

/** Returns a member's label without the number of the replica. */
export function serviceOf(label: string): string {
  return label.replace(/[: ]\d+$/, '');
}

/** The name of a sidecar's process in messages and in `processes.json`: `sentinel of node 0`. */
export function sidecarName(sidecar: string, node: string): string {
  return `${sidecar} of ${node}`;
}
