/** The manifest as a user writes it: fields may be left out, or have a shorter form. */

import type { Connection } from './connection.ts';
import type { ClusterPlan, NodeGroup, NodePlace, ParameterValues, PortPlan, SystemManifest } from './manifest.ts';
import type { Membership } from './membership.ts';

/** `undefined` is allowed so that `node.ports.client` needs no `!`. A word that really is undefined is an error. */
type Word = string | number | undefined;

interface CommandWithSettings {
  /** The program, or a list of the program and its arguments. */
  readonly command: Word | readonly Word[];
  readonly arguments?: readonly Word[];
  /** An undefined value removes the variable. */
  readonly environment?: Readonly<Record<string, Word>>;
  /** See `NodeCommand.files`. An argument that is exactly the name of such a file becomes its path. */
  readonly files?: Readonly<Record<string, string>>;
  /** See `NodeCommand.user`. */
  readonly user?: string;
}

/** A program with its arguments, as a list of words or with further settings. */
export type Command = readonly Word[] | CommandWithSettings;

/** The cluster, as the functions of a manifest get it. */
export type Plan = Omit<ClusterPlan, 'nodes'> & {
  /** There is always a first node, so `nodes: [first]` needs no `!`. */
  readonly nodes: readonly [NodePlace, ...NodePlace[]];
  readonly parameters: ParameterValues;
  /** The nodes of each of the manifest's `groups`, by its name. */
  readonly groups: Readonly<Record<string, readonly [GroupPlace, ...GroupPlace[]]>>;
};

/** A node of a group. */
export type GroupPlace = NodePlace & Required<Pick<NodePlace, 'group' | 'id'>>;

/** Returns the commands to run, or does the work itself with a driver. */
type ClusterSetUp = (plan: Plan) => readonly Command[] | Promise<unknown>;

/** Nodes that are started alike. The fields mean what they mean at the top of the manifest. */
export interface Group extends Pick<NodeGroup, 'paths' | 'metrics' | 'links'> {
  readonly nodes: number | NodeGroup['nodes'];
  readonly ports: readonly (string | PortPlan)[];
  /** Absent in all groups if Gameday does not start them as processes. */
  start?(node: GroupPlace, plan: Plan): Command;
  setUp?(node: GroupPlace, plan: Plan): readonly Command[];
  /** Runs when the nodes of this group listen, before the next group starts. */
  readonly setUpCluster?: ClusterSetUp;
  readonly sidecars?: Readonly<Record<string, (node: GroupPlace, plan: Plan) => Command>>;
  /** In a group that takes no load, the connection needs only `role`. */
  connect?(node: GroupPlace, plan: Plan): Connection | Promise<Connection>;
  readonly membership?: Membership<GroupPlace, Plan, Command>;
  /** Whether this group gets the load. By default, the groups with `connect` get it, or else the last group. */
  readonly takesLoad?: boolean;
  readonly user?: string;
}

/** The fields that a user may write in a shorter form, or leave out. */
interface ShortFields {
  /** The display name. @defaultValue `name` */
  readonly title?: string;
  /**
   * The node count. Scenarios may ask for up to three times this number, or 9 if that is more.
   * @defaultValue `3`, or as many as `compose` or `elsewhere` lists
   */
  readonly nodes?: number | SystemManifest['nodes'];
  /**
   * Required with `start`. Clients use the first port. Runs choose free ports; `gameday up` gives node i `first + i`
   * (18100, 18200… for plain names).
   * @defaultValue `['http']`
   */
  readonly ports?: readonly (string | PortPlan)[];
  /**
   * Returns a node's command. Without `start`, `compose` or `elsewhere`, a run needs `--targets`.
   * @see `docs/reference/systems.md#commands`
   */
  start?(node: NodePlace, plan: Plan): Command;
  /**
   * Returns commands that prepare a node's empty data directory.
   * @see `docs/reference/systems.md#setting-a-node-up`
   */
  setUp?(node: NodePlace, plan: Plan): readonly Command[];
  /** Sets up a new cluster, once all nodes listen. @see `docs/reference/clusters.md#setting-the-cluster-up` */
  readonly setUpCluster?: ClusterSetUp;
  /** Additional programs on each node, such as an exporter. @see `docs/reference/systems.md#sidecars` */
  readonly sidecars?: Readonly<Record<string, (node: NodePlace, plan: Plan) => Command>>;
  /** Nodes of several kinds, by name, in start order. @see `docs/reference/clusters.md#groups` */
  readonly groups?: Readonly<Record<string, Group>>;
  /** Connects to a node with any npm driver. @see `docs/reference/systems.md#systems-that-speak-no-http` */
  connect?(node: NodePlace, plan: Plan): Connection | Promise<Connection>;
  /** Returns the shard that holds a key, log or queue. @see `docs/reference/clusters.md#shards` */
  shardOf?(key: string, plan: Plan): string | number;
  /**
   * Hooks for the faults `add`, `remove` and `replace`.
   * @see `docs/reference/clusters.md#add-remove-and-replace-nodes`
   */
  readonly membership?: Membership<NodePlace, Plan, Command>;
  /** Programs to install first, such as `conda:postgresql@16.4`. @see `docs/reference/install.md#programs` */
  readonly programs?: readonly string[] | ((parameters: ParameterValues) => readonly string[]);
  /** The account for commands when Gameday is root. @see `docs/reference/systems.md#programs-that-refuse-root` */
  readonly user?: string;
  /** Runs if you name no scenario. @defaultValue `smoke`, or the first */
  readonly defaultScenario?: string;
  /** Existing paths, relative to the system's home. */
  readonly files?: Partial<SystemManifest['files']>;
}

/** The manifest as a user writes it. Every `SystemManifest` is one. */
export type System = Omit<SystemManifest, keyof ShortFields> & ShortFields;
