/** What each member of the cluster did over time: the nodes, the backing servers and the other containers. */
import type { EpochMs } from './verdict.ts';

export interface NodeRecord {
  readonly index: number;
  /** The base URL of the first port, such as `http://127.0.0.1:40123`. */
  readonly url: string;
  readonly ports: Readonly<Record<string, number>>;
  /** Its group in the manifest, if that has a name. */
  readonly group?: string;
  /** The process id at the last start. Absent, like `log`, for a node that runs elsewhere. */
  readonly pid?: number;
  /** The log file, relative to the run directory. */
  readonly log?: string;
  /** Set if the node is no member: it was removed, or is not added yet. */
  readonly isOutside?: true;
  /** False if Prometheus did not scrape the node; otherwise absent. */
  readonly scraped?: false;
  /** The labels of the node's target in the team's `prometheus.yml` or chart. Its series then have no label `node`. */
  readonly target?: Readonly<Record<string, string>>;
  /** For a pod: those labels of `target` that the pods which replace it have, too. */
  readonly lastingLabels?: Readonly<Record<string, string>>;
}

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
  /** Set once it has ended and may do so, as a migration does. Its state is then `stopped`. */
  readonly isFinished?: true;
  /** Set while it runs and fails its readiness check. Absent in older records. */
  readonly isUnready?: true | undefined;
  /** The role that it claims, such as `leader`. */
  readonly role?: string;
  /** In a system with shards, such as `leader of shard 0, follower of shard 1`. */
  readonly shards?: string;
  /** The shards that it leads. */
  readonly leads?: readonly string[];
}

/** What a run's record says of its members. */
interface Roster {
  readonly nodes?: readonly Pick<NodeRecord, 'log' | 'group'>[];
  readonly members?: readonly Pick<MemberRecord, 'name' | 'log'>[];
}

/**
 * Returns the name by which people know each member, by position: `api` or `db` for the only one of a service or group, `api:1`
 * among the replicas of a container, `broker 1` in a group, and `node 0` in a cluster whose nodes have only numbers.
 */
export function memberLabels({ nodes = [], members }: Roster): string[] {
  const all = (members ?? nodes.map(({ log }, position) => ({ name: `node ${position}`, log }))).map(
    ({ name, log = '' }, position) => {
      const container = /container-(.+?)(?:-replica-\d+)?\.log$/.exec(log)?.[1];
      const own = container ?? nodes[position]?.group;
      return { name, service: own ?? serviceOf(name), joint: own && (container ? ':' : ' ') };
    },
  );
  const replicas = Map.groupBy(all, ({ service }) => service);
  return all.map((member) => {
    const { name, service, joint } = member;
    if (service === 'node') return name;
    const same = replicas.get(service)!;
    if (same.length === 1) return service;
    return joint === undefined ? name : `${service}${joint}${same.indexOf(member)}`;
  });
}

/** @param labels those of `memberLabels` */
export function nodeLabel(node: number | string, labels: readonly string[] = []): string {
  return labels[Number(node)] ?? `node ${node}`;
}

/** Returns the names of the nodes, or undefined if they have only numbers. A list of those is shorter: `nodes 0, 1`. */
export function namesOfNodes(nodes: readonly (number | string)[], labels?: readonly string[]): string[] | undefined {
  const names = nodes.map((node) => nodeLabel(node, labels));
  return names.some((name, place) => name !== `node ${nodes[place]}`) ? names : undefined;
}

/** Returns a member's label without the number of the replica. */
export function serviceOf(label: string): string {
  return label.replace(/[: ]\d+$/, '');
}

/** The name of a sidecar's process in messages and in `processes.json`: `sentinel of node 0`. */
export function sidecarName(sidecar: string, node: string): string {
  return `${sidecar} of ${node}`;
}
