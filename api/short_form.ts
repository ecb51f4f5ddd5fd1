/** The manifest as a user writes it: fields may be left out, or have a shorter form. */

import type { Connection } from './connection.ts';
import type {
  BackingService,
  ClusterPlan,
  NodeGroup,
  NodePlace,
  ParameterValues,
  PortPlan,
  SystemManifest,
} from './manifest.ts';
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
export interface Group extends Pick<NodeGroup, 'paths' | 'metrics'> {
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
  /** When absent: whether it has `connect`. If that leaves no node for the load, the last group takes it. */
  readonly takesLoad?: boolean;
  readonly user?: string;
}

/** The fields that a user may write in a shorter form, or leave out. */
interface ShortFields {
  /** The name when absent. */
  readonly title?: string;
  /** A number is the default count. When absent: 3, or as many as `compose` or `elsewhere` names. */
  readonly nodes?: number | SystemManifest['nodes'];
  /** Names are enough. Required with `start`. */
  readonly ports?: readonly (string | PortPlan)[];
  start?(node: NodePlace, plan: Plan): Command;
  setUp?(node: NodePlace, plan: Plan): readonly Command[];
  readonly setUpCluster?: ClusterSetUp;
  readonly sidecars?: Readonly<Record<string, (node: NodePlace, plan: Plan) => Command>>;
  readonly groups?: Readonly<Record<string, Group>>;
  connect?(node: NodePlace, plan: Plan): Connection | Promise<Connection>;
  shardOf?(key: string, plan: Plan): string | number;
  readonly membership?: Membership<NodePlace, Plan, Command>;
  rejoin?(node: NodePlace, plan: Plan, id: number): Command;
  readonly backing?: Omit<BackingService, 'start'> & { start(server: NodePlace, plan: Plan): Command };
  readonly programs?: readonly string[] | ((parameters: ParameterValues) => readonly string[]);
  /** The `user` of every command that names none. */
  readonly user?: string;
  /** When absent: `smoke` if there is such a scenario, otherwise the first one. */
  readonly defaultScenario?: string;
  readonly files?: Partial<SystemManifest['files']>;
}

/** The manifest as a user writes it. Every `SystemManifest` is one. */
export type System = Omit<SystemManifest, keyof ShortFields> & ShortFields;
