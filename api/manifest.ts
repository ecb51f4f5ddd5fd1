/**
 * The complete manifest: all that the orchestrator knows of a system under test. The default export of `services/<name>/system.ts`, or of
 * the file that `--system` names: a user's own system is one more file of this shape. `docs/reference/manifest.md` explains each field.
 */

import type { OwnChecker, SystemCheckers } from './checkers.ts';
import type { ByParameters, Claims, SearchSpace } from './claims.ts';
import type { CommandModule } from './commands.ts';
import type { Connection } from './connection.ts';
import type { NodeFaults, ProcessFaultKind } from './faults.ts';
import type { Membership } from './membership.ts';
import type { WatchPoll } from './watch.ts';

/** The address, ports and data directory of one node of a running cluster. */
export interface NodePlace {
  /** Counts the nodes from 0; with `groups`, those of its group. */
  readonly index: number;
  /** With `groups`: the name of its group. */
  readonly group?: string;
  /** With `groups`: its position in the cluster, which no node of any group shares. */
  readonly id?: number;
  readonly host: string;
  /** Listening ports by the names in `SystemManifest.ports`. */
  readonly ports: Readonly<Record<string, number>>;
  /** A directory of the node's own that survives its restarts. */
  readonly dataDirectory: string;
  /** Set for a node that joins a running cluster, by the fault `add` or `replace`, also when it starts again later. */
  readonly joins?: true;
  /** How often the node at this place was replaced; absent if never. */
  readonly generation?: number;
}

/** How to start a node: a child process of the orchestrator that stays in the foreground. All its descendants belong to the node. */
export interface NodeCommand {
  readonly command: string;
  readonly arguments: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Texts by their paths in the node's data directory. They are written before the command first runs, and again if an upgrade changes them. */
  readonly files?: Readonly<Record<string, string>>;
  /** The account that runs the command when Gameday runs as root, for programs that refuse root. */
  readonly user?: string;
}

/** The values of a run's parameters, by name. */
export type ParameterValues = Readonly<Record<string, string>>;

export interface ClusterPlan {
  /** The manifest's `parameters`, overridden by the scenario's and then by `--set`. Absent when there are none. */
  readonly parameters?: ParameterValues;
  /** The folders of `SystemManifest.programs`. They come first in the `PATH` of every command. */
  readonly programFolders?: readonly string[];
  readonly nodes: readonly NodePlace[];
  /** The places whose nodes are not added yet, or removed. Only the manifest's commands and `membership` get them apart. */
  readonly outside?: readonly NodePlace[];
  /** How many nodes each process hosts, when the manifest has `hosting`: then `nodes` are the places of the processes. */
  readonly hostNodes?: number;
  /** The servers that take no load: those of `SystemManifest.backing`, or of its `groups`. Absent when there are none. */
  readonly backing?: readonly NodePlace[];
  /** Directory shared by all nodes of the cluster (certificates and the like). */
  readonly sharedDirectory: string;
  /**
   * A random password for this cluster, of letters and digits. It stays the same as long as the data do. A command gets it in
   * `environment` or `files`, never in an argument. Absent where Gameday starts no nodes.
   */
  readonly secret?: string;
  /** The run's OTLP endpoint, when traces are wanted. */
  readonly otlpEndpoint?: string;
  /** Share of the requests without a `traceparent` that are to start a trace; absent when the nodes decide. */
  readonly traceRatio?: number;
  /** When links can be disturbed: where each must dial each other instead of its own address. One for each way that the manifest names. */
  readonly links?: readonly LinkPlan[];
  /** When nodes can be told to misbehave: the secret by which their fault endpoints know the orchestrator. */
  readonly faultToken?: string;
  /** Absolute paths of the executables that `SystemManifest.tools` asks for, by the names there; `{}` when it asks for none. */
  readonly tools: Readonly<Record<string, string>>;
}

/** A proxy on the way from one to another: positions in the cluster, where backing servers come after the nodes. */
export interface LinkPlan {
  readonly from: number;
  readonly to: number;
  readonly host: string;
  readonly port: number;
}

export interface PortPlan {
  readonly name: string;
  /** The documented port of node 0; node i has `first + i`. Only `up` uses it. */
  readonly first: number;
}

/**
 * A service that the nodes need and that is none of them, such as a message broker: its servers are started before the nodes and ended after
 * them, on ports of their own, and faults can strike them.
 */
export interface BackingService {
  /** Lower-case letters. A fault targets `nats` (all servers), or `nats:0`. */
  readonly name: string;
  /** How many servers; a scenario says it in `backing`. */
  readonly count: { readonly default: number; readonly min: number; readonly max: number };
  /** At least one. The first one answers `paths` by HTTP. */
  readonly ports: readonly PortPlan[];
  /** `server.index` counts the servers from 0; `plan.links`, if any, says where they dial each other. */
  start(server: NodePlace, plan: ClusterPlan): NodeCommand;
  readonly paths?: { readonly health?: string; readonly ready?: string };
  /** Names of `ports`: where the nodes connect, and where the servers connect to each other. Present when both dial as `ClusterPlan.links` says. */
  readonly links?: { readonly nodes: string; readonly servers?: string };
}

/** The load that a script is about to run. */
export interface LoadRequest {
  /** Path under `loadtests/`. */
  readonly script: string;
  /** How many operations the profile starts in all. */
  readonly operations: number;
  readonly seed: number;
  /** A directory of the run's own, for files. */
  readonly directory: string;
  /** As in `ClusterPlan`. */
  readonly tools?: Readonly<Record<string, string>>;
  /** The run has ended. */
  readonly signal?: AbortSignal;
}

/** The format of the manifest that this Gameday reads. */
export const MANIFEST_VERSION = 1;

/** A node that somebody else started. A text is `url` alone. */
export type ElsewhereTarget =
  | string
  | {
      /** Base URL of the node's first port, with a path and credentials if it needs them: `http://10.0.0.1:2379`. */
      readonly url: string;
      /** Its group, if several of `groups` are of its kind. */
      readonly group?: string;
      /** Its other ports by the names in `SystemManifest.ports`, such as the one of `metrics.port`. */
      readonly ports?: Readonly<Record<string, number>>;
    };

/**
 * Nodes that Gameday does not start as processes. They are loaded, scraped and judged. Each hook does to the node at a position of
 * `targets` (0-based) what its name says, resolves when it is done, and rejects when it was not: the fault `kill` needs `kill` and `start`,
 * `restart` needs `stop` and `start`, `pause` needs `pause` and `resume`, `partition` needs `cut`, or `disconnect` and `connect`.
 * A fault without its hooks is refused, and one after which the node is ready as before has not happened.
 */
export interface Elsewhere {
  /** `--targets URL,…` replaces them. */
  readonly targets: readonly ElsewhereTarget[];
  /** Servers of the backing service, for faults that target them. For the hooks, their positions follow those of the nodes. */
  readonly backing?: readonly ElsewhereTarget[];
  /** Ends it without warning, as SIGKILL does. */
  kill?(index: number): Promise<void>;
  /** Ends it in order, as SIGTERM does. Resolves with `killed` when the node took too long and had to be killed. */
  stop?(index: number): Promise<unknown>;
  start?(index: number): Promise<void>;
  pause?(index: number): Promise<void>;
  resume?(index: number): Promise<void>;
  /**
   * Drops all that each `from` sends to its `to`, and restores every other link, so an empty list heals. It gives `partition` every shape.
   * `from` is `clients` only for a fault with `clients: true`.
   */
  cut?(links: readonly { readonly from: number | 'clients'; readonly to: number }[]): Promise<void>;
  /** Cuts the node off from all others. It is not used if there is `cut`. */
  disconnect?(index: number): Promise<void>;
  connect?(index: number): Promise<void>;
  /** Starts all nodes before a run. They may still become ready after it. */
  up?(signal: AbortSignal): Promise<void>;
  /** Ends all nodes after a run, also after an `up` that has failed. @param logDirectory of the run, for their logs */
  down?(logDirectory: string): Promise<void>;
}

/** The endpoint at which the nodes serve their metrics, in Prometheus' text format. */
export interface SystemMetrics {
  /** HTTP path, such as `/metrics`. */
  readonly path: string;
  /** A name of `ports`; the first one when absent. */
  readonly port?: string;
  /** The label `job` of the nodes' series; the system's name when absent. */
  readonly job?: string;
  /** The scrape interval in whole seconds; 1 when absent. */
  readonly intervalSeconds?: number;
  /** The scrape timeout. It is at most the interval, which is also the default. */
  readonly timeoutSeconds?: number;
  /**
   * Its metrics under the names that shared rules and dashboards use: PromQL by name, such as
   * `{ raft_has_leader: 'etcd_server_has_leader' }`. They are recording rules of the run's Prometheus.
   */
  readonly series?: Readonly<Record<string, string>>;
  /** PromQL for how far each node is behind, with the label `node`, in any unit. `gameday watch` shows it. */
  readonly lag?: string;
}

/** Nodes in containers. A run starts its own copy of the project. Paths are from the home. */
export interface ComposeNodes {
  /** Later files override earlier ones. */
  readonly file: string | readonly string[];
  /** Each replica of these services is a node: `api`, or `api:8080` to say its port in the container. With `groups`, each is the group of its name. */
  readonly services: readonly string[];
  /** The service that takes the load, such as `nginx` or `api:8080/v1`; the first of `services` when absent. */
  readonly entry?: string;
  /** The services of which one has to get load; `services` without what looks like a proxy when absent. */
  readonly tested?: readonly string[];
  /** A `prometheus.yml`, whose jobs scrape the run's containers. */
  readonly prometheus?: string;
  /** Images by service, in place of those that the file names or builds. An `upgrade` moves containers to those of its values. */
  images?(parameters: ParameterValues): Readonly<Record<string, string | undefined>>;
  /** The label `job` by service, for those that `prometheus` lacks; the service's name when absent. */
  readonly jobs?: Readonly<Record<string, string>>;
}

export interface SystemRelease {
  /** The version that a ready node says it is, such as `3.6.8`. Rejects when it does not say. */
  of(nodeUrl: string): Promise<string>;
  /** A semver range, such as `^3.6.0`. Nodes outside it, or that differ from each other, end a run before its load. */
  readonly accepts: string;
}

/** A name of the tools' catalogue (`tools/catalogue.ts`), such as `etcd`. */
export type SystemTool = string;

export interface SystemManifest {
  /** `MANIFEST_VERSION`: the format of the manifest. */
  readonly version: 1;
  /** Lower-case letters, digits and dashes; scenarios say it in `system`, and standing clusters bear it. */
  readonly name: string;
  readonly title: string;
  readonly nodes: { readonly default: number; readonly min: number; readonly max: number };
  /**
   * How many nodes a process hosts when nobody says, and at most. Then `start` starts a process with all its nodes, and whatever strikes a
   * process strikes them all. Absent: each node is a process of its own.
   */
  readonly hosting?: { readonly default: number; readonly max: number };
  /** At least one. The first one is what clients, health checks and, unless `metrics.port` says otherwise, Prometheus talk to. */
  readonly ports: readonly PortPlan[];
  /** How a node is started. Absent: the nodes run elsewhere (`elsewhere`, or `--targets`). Its working directory is the manifest's home. */
  start?(node: NodePlace, plan: ClusterPlan): NodeCommand;
  /** Commands that prepare a node's empty data directory, such as `initdb`. The nodes before it are already running. */
  setUp?(node: NodePlace, plan: ClusterPlan): readonly NodeCommand[];
  /** Runs once, when all nodes of a new cluster listen. Returns commands, such as `--cluster create`, or does the work itself. */
  setUpCluster?(plan: ClusterPlan): unknown;
  /** Nodes of several kinds, by name, in the order in which they start. Those of a `start` beside it start last. */
  readonly groups?: Readonly<Record<string, NodeGroup>>;
  /** How long each command of `setUp` or `setUpCluster` may take; 120 when absent. */
  readonly setUpWithinSeconds?: number;
  /** Further programs of each node, by name, such as a sentinel or an exporter. They start with the node, and its faults strike them, too. */
  readonly sidecars?: Readonly<Record<string, (node: NodePlace, plan: ClusterPlan) => NodeCommand>>;
  /** Opens a client's connection to a node that speaks no HTTP. Gameday serves it to k6, and uses it for probes and checkers. */
  connect?(node: NodePlace, plan: ClusterPlan): Connection | Promise<Connection>;
  /** With `workloads`, only ready-made workloads use `connect`. Scripts and all else reach the nodes as if there were none. */
  readonly connectFor?: 'everything' | 'workloads';
  /** Returns the shard that holds a key, a log or a queue. `Connection.shards` says which nodes hold that shard. */
  shardOf?(key: string, plan: ClusterPlan): string | number;
  /** The data are split into shards, and the driver or a router finds the node for each key. */
  readonly routes?: boolean;
  /** `isolated` gives each node a network namespace and an address of its own. */
  readonly network?: 'isolated';
  /** The services of a Compose file that are the nodes. */
  readonly compose?: ComposeNodes;
  /** The default values of the parameters that scenarios and `--set` may change. */
  readonly parameters?: ParameterValues;
  /**
   * Programs to obtain before the nodes start: `conda:postgresql@16.4`, `go:github.com/nats-io/nats-server/v2@v2.12.1`,
   * `maven:org.apache.kafka:kafka_2.13@4.1.1`, or a name that must be on the PATH. Commands find them by their plain names.
   */
  programs?(parameters: ParameterValues): readonly string[];
  /**
   * Called before `start` where nodes have no directory in common, as in pods: fills this node's own `plan.sharedDirectory` from a secret
   * that all nodes and backing servers know.
   */
  share?(node: NodePlace, plan: ClusterPlan, secret: string): Promise<void>;
  readonly elsewhere?: Elsewhere;
  readonly backing?: BackingService;
  /** How long a run waits until all nodes are ready, started or not; 30 when absent. */
  readonly readyWithinSeconds?: number;
  /**
   * How long `restart` and `upgrade` wait for a node or a backing server to end after SIGTERM, before they kill it. When absent, a
   * container of Compose has its `stop_grace_period`, and any other node 30.
   */
  readonly stopWithinSeconds?: number;
  /** HTTP paths on the first port. */
  readonly paths?: {
    /** Answers 200 while the process lives. Absent: a node lives when it accepts a TCP connection. */
    readonly health?: string;
    /** Answers 200 once the node can serve clients. Absent: `health`. */
    readonly ready?: string;
    /**
     * A cheap GET that only a working cluster can answer with 2xx (for kv a linearizable read): the time from a fault to its first
     * success is the service's recovery. Absent: that time is not measured, and a recovery is over when all nodes are ready.
     */
    readonly probe?: string;
  };
  /** Absent: the nodes are not scraped, and rules have only the metrics that they push. */
  readonly metrics?: SystemMetrics;
  /**
   * The roles that a fault can target beside `node:N` and `any`, e.g. `leader`: the first node for which the promise is true. Empty when all
   * nodes are alike.
   * A manifest with `leader` also has the target `follower`: a node that is not the leader. `{}` when absent.
   */
  readonly roles?: Readonly<Record<string, (nodeUrl: string) => Promise<boolean>>>;
  /** Faults of processes that it takes; none when absent. */
  readonly faults?: readonly ProcessFaultKind[];
  /** Present when the nodes dial each other as `ClusterPlan.links` says: the port of `ports` that peers connect to. */
  readonly links?: { readonly port: string };
  readonly nodeFaults?: NodeFaults;
  /** Absent: no history is checked, nothing is read after the load. */
  readonly checkers?: SystemCheckers;
  /** Further checkers by name, for what only this system promises. */
  readonly ownCheckers?: Readonly<Record<string, OwnChecker>>;
  /** What the system promises, such as its isolation level. */
  readonly claims?: ByParameters<Claims>;
  /** What `gameday search` may try. */
  readonly search?: ByParameters<SearchSpace>;
  /** Operations that an operator may run on a running node, by name, such as `resync`. Each rejects if the system refuses it. */
  readonly operations?: Readonly<Record<string, (nodeUrl: string, nodeUrls: readonly string[]) => Promise<void>>>;
  /** How nodes join and leave a running cluster, for the faults `add`, `remove` and `replace`. */
  readonly membership?: Membership<NodePlace, ClusterPlan, NodeCommand>;
  /**
   * How a node whose data are damaged comes back as an operator would bring it back: started with an empty directory, at its old
   * place, under `id`, which nobody in the cluster ever had, it asks the members to take it in instead of the one it was.
   */
  rejoin?(node: NodePlace, plan: ClusterPlan, id: number): NodeCommand;
  /** Absent: versions are neither asked for nor compared. */
  readonly release?: SystemRelease;
  /** Obtained before the nodes start; their paths are in `ClusterPlan.tools`. None when absent. */
  readonly tools?: readonly SystemTool[];
  /** Variables for the load scripts (k6's `__ENV`), beside those that every script is given. `{}` when absent. */
  readonly environment?: Readonly<Record<string, string>>;
  /** Secrets that Gameday cannot recognise by their names or forms. They are masked in every output, too. */
  readonly secrets?: {
    /** The variables, parameters, flags, headers and settings whose values are secret, such as `JOIN_CODE`. */
    readonly names?: readonly string[];
    /** The secrets themselves. An undefined one, as of a variable that is not set, is ignored. */
    readonly values?: readonly (string | undefined)[];
    /** Files that are secret as a whole, relative to the manifest. */
    readonly files?: readonly string[];
  };
  /** Makes, before the load, what its script cannot make itself, such as signatures. Resolves with variables for the script. */
  prepareLoad?(load: LoadRequest): Promise<Readonly<Record<string, string>>>;
  /** Further commands of `gameday`, by name. Each function loads its command when it is called. Gameday's own names take precedence. */
  readonly commands?: Readonly<Record<string, () => Promise<CommandModule>>>;
  /** Returns the poll by which `gameday watch` shows a standing cluster that has no Prometheus. Absent: `watch` starts a Prometheus. */
  watch?(nodeUrls: readonly string[]): WatchPoll | Promise<WatchPoll>;
  /**
   * Loads the system's model for `--backend simulator`: a `ClusterModel` of `simulator/cluster/types.ts`. That interface may change
   * between releases.
   */
  model?(): Promise<object>;
  /** The scenario that `gameday run --system` and `gameday start` run when none is named, e.g. `kv/leader-kill`, `storm`. */
  readonly defaultScenario: string;
  /**
   * Everything that belongs to the system, as paths from its home: the project's root for the project's own systems, the folder of
   * the manifest for one that `--system` names. A test checks that the lists of the project's systems and examples are complete.
   */
  readonly files: {
    /** Alerting and recording rules; every run has the project's shared ones besides. */
    readonly rules: readonly string[];
    /** None when absent. */
    readonly ruleTests?: readonly string[];
    /** A scenario's name is its path below this folder, or below `scenarios/` if it lies in that. `scenarios` when absent. */
    readonly scenarios?: string;
    /** The same for a scenario's `load.script`, which may also be a path from the home. `loadtests` when absent. */
    readonly loadtests?: string;
    /** None when absent. */
    readonly dashboards?: readonly string[];
    /** A `prometheus.yml`, whose settings for pushed metrics a run takes. `compose.prometheus` when absent. */
    readonly prometheus?: string;
    /** Published figures, for the report to compare with: JSON, see `orchestrator/report/reference.ts`. */
    readonly reference?: string;
    /** One for each alert, `<alert>.md`, in this folder; `docs/runbooks` when absent. */
    readonly runbooks?: string;
    readonly readme?: string;
  };
}

/** A group with its defaults filled in. The fields mean what they mean in `SystemManifest`. */
export interface NodeGroup
  extends Pick<
    SystemManifest,
    'nodes' | 'ports' | 'start' | 'setUp' | 'setUpCluster' | 'sidecars' | 'connect' | 'membership' | 'paths'
  > {
  /** Whether its members are the nodes that get the load, and that the checkers read. */
  readonly takesLoad: boolean;
  readonly metrics?: Pick<SystemMetrics, 'path' | 'port' | 'job'>;
}
