/**
 * The complete manifest: all that Gameday knows about a system under test. `docs/reference/manifest.md` is generated from
 * the comments on the fields of `System`; `docs/generators/manifest.ts` says how.
 */

import type { OwnChecker, SystemCheckers } from './checkers.ts';
import type { ByParameters, Claims, SearchSpace } from './claims.ts';
import type { CommandModule } from './commands.ts';
import type { Connection } from './connection.ts';
import type { NodeFaults, ProcessFaultKind } from './faults.ts';
import type { KubernetesChart } from './kubernetes.ts';
import type { Membership } from './membership.ts';
import type { StandIn } from './stand_ins.ts';
import type { WatchPoll } from './watch.ts';

/** The address, ports and data directory of one node of a running cluster. */
export interface NodePlace {
  /** The node's number, from 0. With `groups`, it counts within the group. */
  readonly index: number;
  /** With `groups`: the name of its group. */
  readonly group?: string;
  /** With `groups`: a number that is unique in the whole cluster. */
  readonly id?: number;
  /** The address to listen on. In a network namespace, it is not 127.0.0.1. */
  readonly host: string;
  /** Listening ports by the names in `SystemManifest.ports`. */
  readonly ports: Readonly<Record<string, number>>;
  /** The node's own directory, which is kept across restarts. */
  readonly dataDirectory: string;
  /** True for a node that was added to a running cluster by `add` or `replace`, also on its later starts. */
  readonly joins?: true;
  /** How many times this node has been replaced. Absent if never. */
  readonly generation?: number;
}

/** How to start a node: a child process of the orchestrator that stays in the foreground. All its descendants belong to the node. */
export interface NodeCommand {
  readonly command: string;
  readonly arguments: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /**
   * File contents by path in the node's data directory. They are written before the command first runs, and again if an
   * upgrade changes them.
   */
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
  /** The nodes that were removed, or are not added yet. Only commands and `membership` hooks get this list. */
  readonly outside?: readonly NodePlace[];
  /** With `hosting`: how many nodes each process runs. `nodes` then lists the processes. */
  readonly hostNodes?: number;
  /** The servers that take no load: the members of such `groups`. Absent when there are none. */
  readonly backing?: readonly NodePlace[];
  /** Directory shared by all nodes of the cluster (certificates and the like). */
  readonly sharedDirectory: string;
  /**
   * A random password of letters and digits, which stays the same as long as the cluster keeps its data. Pass it in
   * `environment` or `files`, never in an argument. Absent if Gameday does not start the nodes.
   */
  readonly secret?: string;
  /** The run's OTLP endpoint, when traces are wanted. */
  readonly otlpEndpoint?: string;
  /** Share of the requests without a `traceparent` that are to start a trace; absent when the nodes decide. */
  readonly traceRatio?: number;
  /** With `links`, if the scenario needs them: the proxy addresses that nodes must dial instead of each other. */
  readonly links?: readonly LinkPlan[];
  /**
   * With `nodeFaults`, if the scenario needs it: the token that authenticates Gameday to the nodes' fault endpoints.
   */
  readonly faultToken?: string;
  /** Absolute paths of the executables that `SystemManifest.tools` asks for, by the names there; `{}` when it asks for none. */
  readonly tools: Readonly<Record<string, string>>;
}

/**
 * The proxy between two members. `from` and `to` are positions in the cluster, where backing servers follow the nodes.
 */
export interface LinkPlan {
  readonly from: number;
  readonly to: number;
  readonly host: string;
  readonly port: number;
}

/** A named port. In `gameday up`, node i listens on `first + i`. Runs choose free ports. */
export interface PortPlan {
  readonly name: string;
  readonly first: number;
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
  /** Aborted when the run ends. */
  readonly signal?: AbortSignal;
}

/** The format of the manifest that this Gameday reads. */
export const MANIFEST_VERSION = 1;

/**
 * A node that Gameday does not start: its base URL, such as `http://10.0.0.1:2379`, which may have a path and
 * credentials. The object form adds its `group`, and its other `ports` by name, such as the one for `metrics.port`.
 */
export type ElsewhereTarget =
  | string
  | {
      readonly url: string;
      readonly group?: string;
      readonly ports?: Readonly<Record<string, number>>;
    };

/**
 * Nodes that Gameday loads, scrapes and judges, but does not start. A hook gets an index into `targets`, and rejects if
 * it fails. A fault whose hooks are missing is refused.
 */
export interface Elsewhere {
  /**
   * The nodes' base URLs. `--targets` overrides them. `ports` names other ports.
   * @see `docs/reference/inputs.md#addresses`
   */
  readonly targets: readonly ElsewhereTarget[];
  /** Servers that take no load, numbered after the nodes. */
  readonly backing?: readonly ElsewhereTarget[];
  /** Kills a node. */
  kill?(index: number): Promise<void>;
  /** Stops a node gracefully, for `restart`. Returns `'killed'` after a forced stop. */
  stop?(index: number): Promise<unknown>;
  /** Starts a node again. `kill` and `restart` need it. */
  start?(index: number): Promise<void>;
  /** Pauses a node. Needs `resume`, and `paths.ready` or a connection. */
  pause?(index: number): Promise<void>;
  /** Undoes `pause`. */
  resume?(index: number): Promise<void>;
  /**
   * Drops traffic on the given links and restores all others, for any `partition`.
   * @remarks An empty list heals. `from` is `clients` only for a fault with `clients: true`.
   * @see `docs/reference/network-faults.md#nodes-that-run-elsewhere`
   */
  cut?(links: readonly { readonly from: number | 'clients'; readonly to: number }[]): Promise<void>;
  /** Isolates a node, for `partition` without `cut`. */
  disconnect?(index: number): Promise<void>;
  /** Undoes `disconnect`. */
  connect?(index: number): Promise<void>;
  /** Starts all nodes before a run. @remarks They do not have to be ready when it resolves. */
  up?(signal: AbortSignal): Promise<void>;
  /** Stops all nodes and saves their logs. @remarks It is also called if `up` failed. */
  down?(logDirectory: string): Promise<void>;
}

/** The endpoint at which the nodes serve their metrics, in Prometheus' text format. */
export interface SystemMetrics {
  /** The path, optionally with a query. */
  readonly path: string;
  /** A name from `ports`. @defaultValue the first */
  readonly port?: string;
  /** The `job` label. @defaultValue `name`, or the Compose service */
  readonly job?: string;
  /** The scrape interval, at most 60. @defaultValue `1` */
  readonly intervalSeconds?: number;
  /** At most the interval. If set alone, it also sets the interval. @defaultValue that of your `prometheus.yml`, or `10` */
  readonly timeoutSeconds?: number;
  /**
   * Maps the metric names of the shared rules to PromQL: `{ raft_has_leader: 'etcd_server_has_leader' }`. `up`,
   * `gameday_…`, `k6_…` and `scrape_…` are reserved.
   */
  readonly series?: Readonly<Record<string, string>>;
  /** PromQL for each `node`'s lag, for `gameday watch`. */
  readonly lag?: string;
}

/** Nodes in containers. A run starts its own copy of the project. Paths are from the home. */
export interface ComposeNodes {
  /** Compose files. Later ones override earlier ones. */
  readonly file: string | readonly string[];
  /** Services whose replicas are the nodes: `api`, or `api:8080` (container port). */
  readonly services: readonly string[];
  /** Where the load is sent: `nginx`, `api:8080/v1`. @defaultValue the first service */
  readonly entry?: string;
  /** At least one of these services must receive load. @defaultValue `services` without proxies */
  readonly tested?: readonly string[];
  /** A `prometheus.yml` whose jobs scrape the containers. @see `docs/reference/metrics.md` */
  readonly prometheus?: string;
  /** Returns images by service. @see `docs/reference/clusters.md#in-a-compose-project` */
  images?(parameters: ParameterValues): Readonly<Record<string, string | undefined>>;
  /** The `job` label of services missing from `prometheus`. @defaultValue the service name */
  readonly jobs?: Readonly<Record<string, string>>;
}

/** The release from which the nodes start in a scenario with `start_from: previous`. */
export interface PreviousRelease {
  /** Its version, such as `1.4.0`. */
  readonly version: string;
  /** Its tag or commit. */
  readonly ref: string;
  /** The absolute path of its manifest, whose `start` starts its nodes. */
  readonly manifest: string;
}

export interface SystemRelease {
  /** Returns a node's version, such as `3.6.8`. */
  of(nodeUrl: string): Promise<string>;
  /** A semver range. */
  readonly accepts: string;
}

/** A name of the tools' catalogue (`tools/catalogue.ts`), such as `etcd`. */
export type SystemTool = string;

export interface SystemManifest {
  /** The manifest format. */
  readonly version: 1;
  /** Lower-case letters, digits and dashes. */
  readonly name: string;
  /** The display name. */
  readonly title: string;
  /** The default number of nodes, and the range that a scenario may ask for. */
  readonly nodes: { readonly default: number; readonly min: number; readonly max: number };
  /** Each process runs `plan.hostNodes` nodes, and a fault hits them all. Needed above 99 nodes. */
  readonly hosting?: { readonly default: number; readonly max: number };
  /** The ports of each node. Clients use the first. */
  readonly ports: readonly PortPlan[];
  /**
   * Returns a node's command. Without `start`, `compose` or `elsewhere`, a run needs `--targets`.
   * @see `docs/reference/systems.md#commands`
   */
  start?(node: NodePlace, plan: ClusterPlan): NodeCommand;
  /**
   * Returns commands that prepare a node's empty data directory.
   * @see `docs/reference/systems.md#setting-a-node-up`
   */
  setUp?(node: NodePlace, plan: ClusterPlan): readonly NodeCommand[];
  /** Sets up a new cluster, once all nodes listen. @see `docs/reference/clusters.md#setting-the-cluster-up` */
  setUpCluster?(plan: ClusterPlan): unknown;
  /** Nodes of several kinds, by name, in start order. @see `docs/reference/clusters.md#groups` */
  readonly groups?: Readonly<Record<string, NodeGroup>>;
  /** The timeout for each set-up step. @defaultValue `120` */
  readonly setUpWithinSeconds?: number;
  /** Additional programs on each node, such as an exporter. @see `docs/reference/systems.md#sidecars` */
  readonly sidecars?: Readonly<Record<string, (node: NodePlace, plan: ClusterPlan) => NodeCommand>>;
  /** Connects to a node with any npm driver. @see `docs/reference/systems.md#systems-that-speak-no-http` */
  connect?(node: NodePlace, plan: ClusterPlan): Connection | Promise<Connection>;
  /**
   * With `workloads`, only workloads and `search` use `connect`; scripts, `checkers`, `roles.leader` and `up` use HTTP.
   * @defaultValue `everything`
   */
  readonly connectFor?: 'everything' | 'workloads';
  /** Returns the shard that holds a key, log or queue. @see `docs/reference/clusters.md#shards` */
  shardOf?(key: string, plan: ClusterPlan): string | number;
  /**
   * The data is sharded, and the driver or a router finds the node.
   * @defaultValue `false`
   * @see `docs/reference/clusters.md#a-driver-that-routes`
   */
  readonly routes?: boolean;
  /**
   * Gives each node a network namespace in every run.
   * @see `docs/reference/network-faults.md#which-runs-get-namespaces`
   */
  readonly network?: 'isolated';
  /** Runs nodes from a Compose file. @see `docs/reference/repository.md` */
  readonly compose?: ComposeNodes;
  /** Your chart or manifests. @see `docs/reference/kubernetes.md` */
  readonly kubernetes?: KubernetesChart;
  /** Default values that scenarios and `--set` can override. @see `docs/reference/install.md#parameters` */
  readonly parameters?: ParameterValues;
  /** Programs to install first, such as `conda:postgresql@16.4`. @see `docs/reference/install.md#programs` */
  programs?(parameters: ParameterValues): readonly string[];
  /**
   * Fills a pod's `plan.sharedDirectory`. Only for built-in systems.
   * @remarks It is called before `start` when nodes share no directory. All nodes and backing servers get the same
   * secret.
   */
  share?(node: NodePlace, plan: ClusterPlan, secret: string): Promise<void>;
  /**
   * Nodes that Gameday does not start.
   *
   * A run is inconclusive if a node is still ready 5 s after a fault, or is back before the heal. Gameday cannot see
   * whether `cut` or `disconnect` worked, so expect an alert `during` the partition. If Gameday itself gets SIGKILL, it
   * cannot heal these nodes.
   */
  readonly elsewhere?: Elsewhere;
  /** The readiness timeout. @defaultValue `30`; with Compose, `120` */
  readonly readyWithinSeconds?: number;
  /**
   * The time from SIGTERM to SIGKILL in `restart` and `upgrade`.
   * @defaultValue `30`; with Compose, `stop_grace_period` or `10`
   */
  readonly stopWithinSeconds?: number;
  /** HTTP paths on the first port. */
  readonly paths?: {
    /** Returns 2xx when the node can serve. Without it or `connect`, an open port counts as ready. */
    readonly ready?: string;
    /**
     * A cheap GET that returns 2xx only if the cluster works. Recovery is measured with it.
     * @see `docs/reference/recovery.md`
     */
    readonly probe?: string;
  };
  /**
   * How nodes are scraped. Omit it if they only push metrics.
   *
   * Gameday reads the Prometheus text format, unless `Content-Type` names OpenMetrics or protobuf. It stores native
   * histograms and their classic buckets. A node is down if its page
   * [takes longer than the timeout](metrics.md#slow-pages). With `timeoutSeconds`, a page's own timestamps are ignored.
   *
   * With a longer interval, faults must last one interval longer, and a rule's range must still span four scrapes, or
   * its criteria are inconclusive.
   *
   * A private certificate authority must be in `NODE_EXTRA_CA_CERTS` and, on macOS, in the keychain.
   */
  readonly metrics?: SystemMetrics;
  /**
   * With `keep`, a run redirects no exporter of a process or pod, and takes no pushed metrics.
   * @defaultValue `redirect`
   * @see `docs/reference/metrics.md#keep-your-exporters`
   */
  readonly exporters?: 'redirect' | 'keep';
  /**
   * Fault targets, each true for a node with that role. `leader` also defines `follower` and `followers`.
   * With `connect`, the connection's `role` finds the leader instead.
   * @remarks A role selects the first node for which its function returns true.
   */
  readonly roles?: Readonly<Record<string, (nodeUrl: string) => Promise<boolean>>>;
  /**
   * The allowed process faults: `kill`, `pause`, `restart`, `upgrade`. `restart` implies `upgrade`.
   * @defaultValue all, or those that `elsewhere` has hooks for
   */
  readonly faults?: readonly ProcessFaultKind[];
  /**
   * Nodes dial each other's `port` through the proxies in `plan.links`. Needs `start`.
   *
   * Unlike network namespaces, proxies work on every machine and support `stall`. A run is inconclusive if nothing
   * was sent over the affected links, or if nodes bypassed the proxies. So do not use `links` for systems that announce
   * their real addresses, such as Redis Sentinel, Kafka and MongoDB.
   */
  readonly links?: { readonly port: string };
  /** Faults that the nodes simulate on request. Needs `start`. */
  readonly nodeFaults?: NodeFaults;
  /** How to read the data after a script's load. */
  readonly checkers?: SystemCheckers;
  /** Custom checkers. @see `docs/reference/workloads.md#your-own-checkers` */
  readonly ownCheckers?: Readonly<Record<string, OwnChecker>>;
  /** What the system guarantees. */
  readonly claims?: ByParameters<Claims>;
  /** What `gameday search` may try. @see `docs/reference/search.md#say-what-the-system-claims` */
  readonly search?: ByParameters<SearchSpace>;
  /** Actions for the fault `operate`. @remarks Each rejects if the system refuses it. */
  readonly operations?: Readonly<Record<string, (nodeUrl: string, nodeUrls: readonly string[]) => Promise<void>>>;
  /**
   * Hooks for the faults `add`, `remove` and `replace`.
   * @see `docs/reference/clusters.md#add-remove-and-replace-nodes`
   */
  readonly membership?: Membership<NodePlace, ClusterPlan, NodeCommand>;
  /** Ends the run if node versions differ or are outside `accepts`. */
  readonly release?: SystemRelease;
  /** Obtains the release for `start_from: previous`. @see `docs/reference/clusters.md#start-from-the-previous-release` */
  previousRelease?(directory: string): Promise<PreviousRelease>;
  /**
   * Whether a changed file, by its path in the repository, can affect the nodes. `gameday gate` skips a system that none affects.
   * @defaultValue every file can
   */
  isAffectedBy?(file: string): boolean;
  /** Gameday's own tools to install, such as `etcd`. `plan.tools` has their paths. */
  readonly tools?: readonly SystemTool[];
  /** Variables for the load script's `__ENV`. `GAMEDAY_…` and `K6_…` are reserved. */
  readonly environment?: Readonly<Record<string, string>>;
  /**
   * The hosts outside the system that a run may reach: `login.example.com`, `*.example.com`, `10.0.0.5:5432`. All others are blocked.
   * @see `docs/reference/outside.md`
   */
  readonly allow?: readonly string[];
  /**
   * Answers for outside hosts in a Compose copy: `{ 'pay.example.com': { body: { ok: true } }, 'maps.example.com': 'maps.openapi.yaml' }`.
   * @see `docs/reference/outside.md#stand-ins`
   */
  readonly standIns?: Readonly<Record<string, StandIn>>;
  /** Secrets to mask that Gameday cannot recognise. @see `docs/reference/systems.md#masked-secrets` */
  readonly secrets?: {
    /** Secret variables, parameters, flags, headers and settings. `JOIN_CODE` also covers `--join-code`. */
    readonly names?: readonly string[];
    /** Secret values. `undefined` is ignored. */
    readonly values?: readonly (string | undefined)[];
    /** Files whose whole content is secret. */
    readonly files?: readonly string[];
  };
  /**
   * Writes files such as signed requests into `load.directory`, and returns script variables.
   *
   * It is called for each `segment`, 30 s or a quarter of the way into the previous one. The directories of later
   * segments are deleted when those segments end.
   */
  prepareLoad?(load: LoadRequest): Promise<Readonly<Record<string, string>>>;
  /**
   * Imports the modules of additional `gameday NAME` commands.
   *
   * The module exports `declare(command, host)`, where `command` is a commander `Command` and `host.done(code)` sets
   * the exit code. Built-in commands take precedence, and `--help` lists only those. Without `--system`, the word
   * `commands` must appear in `system.ts` itself.
   */
  readonly commands?: Readonly<Record<string, () => Promise<CommandModule>>>;
  /** Returns a `WatchPoll`, so that `gameday watch` needs no Prometheus. */
  watch?(nodeUrls: readonly string[]): WatchPoll | Promise<WatchPoll>;
  /**
   * Loads a simulator model. Needs `checkers` or `connect`. Its interface may change between releases.
   * @see `docs/reference/simulation.md`
   */
  model?(): Promise<object>;
  /** Runs if you name no scenario. */
  readonly defaultScenario: string;
  /** Existing paths, relative to the system's home. */
  readonly files: {
    /** Prometheus rule files, or PrometheusRule objects. */
    readonly rules: readonly string[];
    /** promtool tests. */
    readonly ruleTests?: readonly string[];
    /** The scenario folder. @defaultValue `scenarios` */
    readonly scenarios?: string;
    /** The folder that is searched first for `load.script`. @defaultValue `loadtests` */
    readonly loadtests?: string;
    /** Grafana JSON files, which the report also draws. @see `docs/reference/reports.md#your-own-dashboards` */
    readonly dashboards?: readonly string[];
    /**
     * A `prometheus.yml` whose `otlp` and `out_of_order_time_window` apply to pushed metrics, and its `scrape_timeout` to the nodes.
     * @defaultValue `compose.prometheus`
     */
    readonly prometheus?: string;
    /** Figures to compare a run with (format: `orchestrator/report/reference.ts`). */
    readonly reference?: string;
    /** A folder with `<alert>.md` for each alert. @defaultValue `docs/runbooks` */
    readonly runbooks?: string;
    /** Only checked for existence. */
    readonly readme?: string;
  };
}

/** A group with its defaults filled in. The fields mean what they mean in `SystemManifest`. */
export interface NodeGroup
  extends Pick<
    SystemManifest,
    'nodes' | 'ports' | 'start' | 'setUp' | 'setUpCluster' | 'sidecars' | 'connect' | 'membership' | 'paths'
  > {
  /** Whether the group's members get the load, and are read by the checkers. */
  readonly takesLoad: boolean;
  readonly metrics?: Pick<SystemMetrics, 'path' | 'port' | 'job'>;
  /** In a group without load: the ports that the nodes and its own servers dial through proxies. */
  readonly links?: { readonly nodes: string; readonly servers?: string };
}
