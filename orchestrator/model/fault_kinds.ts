/**
 * The table of fault kinds. Scenarios, the schema, `gameday fault`, `resume` and the manual all read it. Each
 * permission is opt-in, so a new kind is allowed nowhere until its row says so.
 */
import { type Elsewhere, FSYNC_LIES, type FaultKind as PublishedKind, type SystemManifest } from '../../api/system.ts';

/** The parameters of faults, as a scenario names them. */
export const PARAMETER_NAMES = [
  'direction',
  'clients',
  'delay',
  'jitter',
  'rate',
  'probability',
  'offset',
  'as',
  'share',
  'file',
  'to',
  'one_at_a_time',
  'before_call',
  'after_call',
  'call',
  'nth',
  'during',
  'process',
] as const;
export type ParameterName = (typeof PARAMETER_NAMES)[number];

/** The name of a manifest's hook that acts on one remote node. */
export type Hook = Exclude<keyof Elsewhere, 'targets' | 'backing' | 'up' | 'down' | 'cut'>;

/**
 * The means by which a fault is injected, which decides what the manifest must have.
 * - `process`: signals; the manifest lists the kind in `faults`.
 * - `link`: the cluster's network; on loopback, the proxies of the manifest's `links`.
 * - `network`: the cluster's network, but never a proxy.
 * - `node`: the node itself; the manifest lists the kind in `nodeFaults.kinds`.
 * - `disk`: the node's data directory, from outside; every system whose nodes Gameday starts supports it.
 * - `operator`: a function in the manifest's `operations`.
 * - `membership`: the hooks in the manifest's `membership`.
 * - `gameday`: Gameday alone; every system supports it.
 */
export type FaultFamily = 'process' | 'link' | 'network' | 'node' | 'disk' | 'operator' | 'membership' | 'gameday';

/** The ways in which `corrupt_file` damages a file. The first is the default. */
const FILE_DAMAGES = ['flip-bit', 'truncate'] as const;
export type FileDamage = (typeof FILE_DAMAGES)[number];

/** How the node of `remove` or `replace` goes. The first is the default. */
const DEPARTURES = ['planned', 'dead'] as const;

export interface FaultSpec {
  /** The usual means of injection. `familyOf` gives the one for a particular system. */
  readonly family: FaultFamily;
  /** The nodes inject the fault themselves if the manifest lists it in `nodeFaults.kinds`. */
  readonly yieldsToNode?: true;
  /** The fault needs each node's data on a file system of their own, which needs root. */
  readonly needsOwnDisk?: true;
  /** The text that the scenario schema and the manual show. */
  readonly description: string;
  /** Required parameters. */
  readonly needs?: readonly ParameterName[];
  /** Optional parameters. */
  readonly takes?: readonly ParameterName[];
  /** At least one of these parameters is required. */
  readonly needsOneOf?: readonly ParameterName[];
  /** The values that the parameter `as` may have; undefined if only a running node can tell. */
  readonly valuesOfAs?: (manifest: SystemManifest) => readonly string[] | undefined;
  /** A field that the manifest needs besides those of the family. */
  readonly alsoNeeds?: keyof SystemManifest;
  /** The hooks that inject and heal it on nodes that Gameday does not start. */
  readonly hooks?: readonly Hook[];
  /** The target may be groups of nodes, or a pair of services. */
  readonly takesGroups?: true;
  /** The target may be a server of the backing service. */
  readonly takesServers?: true;
  /** The target `all` includes the servers of the backing service. */
  readonly allIncludesServers?: true;
  /** The reason why the target must be a single node. */
  readonly singleNodeBecause?: string;
  /** The node is down while the fault lasts, and a new process starts when it is healed. */
  readonly restartsNode?: true;
  /** The fault takes a node or its connections away in an orderly way, with no timeout to wait for. */
  readonly isOrderly?: true;
  /** The node may lose data that it has synced, so a sound one may refuse them for good. */
  readonly damagesData?: true;
  /**
   * Set if the fault allows `heal_after: never`. The value is the state in which it then leaves its targets: not
   * running, running but of no use to the cluster, or still serving.
   */
  readonly unhealed?: 'stopped' | 'useless' | 'serving';
  /** The fault is over once it is injected, so a scenario gives it no `heal_after`. */
  readonly needsNoHeal?: true;
  /** Without `heal_after`, it is healed as soon as it is in force. */
  readonly mayHealAtOnce?: true;
  /** `gameday resume` can undo the fault without the orchestrator that injected it. */
  readonly isResumable?: true;
  /** `gameday fault inject` can inject the fault: until it is healed, or only while that command runs. */
  readonly byHand?: 'until healed' | 'with --for';
}

/** The permissions of a fault that leaves no state in the orchestrator. */
const STATELESS = { isResumable: true, byHand: 'until healed' } as const;
const PROCESS_FAULT = { ...STATELESS, family: 'process', takesServers: true, unhealed: 'stopped' } as const;
const LINK_FAULT = { ...STATELESS, family: 'link', takesServers: true, unhealed: 'serving' } as const;
const NODE_FAULT = { ...STATELESS, family: 'node', unhealed: 'serving' } as const;
const DISK_FAULT = { family: 'disk', needsOwnDisk: true, takesServers: true, unhealed: 'useless' } as const;
/** The parameters that make a fault a crash point. */
export const POINT_PARAMETERS = ['before_call', 'after_call', 'file', 'nth', 'during'] as const;
const CHANGE = { family: 'membership', needsNoHeal: true, takesServers: true } as const;
const DEPARTURE = {
  ...CHANGE,
  takes: ['as'],
  valuesOfAs: () => DEPARTURES,
  singleNodeBecause: 'members change one at a time, so repeat it with `every` and `count`',
} as const;

const TABLE = {
  kill: {
    ...PROCESS_FAULT,
    description:
      'SIGKILL, immediately or at the system call in `before_call` or `after_call`. Healing restarts the node with its data.',
    takes: [...POINT_PARAMETERS, 'process'],
    hooks: ['kill', 'start'],
    restartsNode: true,
  },
  pause: {
    ...PROCESS_FAULT,
    description: 'SIGSTOP. Healing sends SIGCONT.',
    hooks: ['pause', 'resume'],
  },
  restart: {
    ...PROCESS_FAULT,
    description:
      "SIGTERM, and SIGKILL after the manifest's `stopWithinSeconds` or a container's `stop_grace_period`. Healing restarts the node with its data.",
    takes: ['one_at_a_time'],
    hooks: ['stop', 'start'],
    restartsNode: true,
    isOrderly: true,
  },
  upgrade: {
    family: 'process',
    description:
      'Stops each target in turn with SIGTERM, and restarts it with its data and the parameter values in `to`. Needs no `heal_after`.',
    takes: ['to', 'one_at_a_time'],
    mayHealAtOnce: true,
    takesServers: true,
    restartsNode: true,
  },
  failover: {
    family: 'process',
    description:
      "The target's connections hang permanently, and it stops. Healing restarts it with its data and name, at a new address.",
    takesServers: true,
    restartsNode: true,
  },
  partition: {
    ...LINK_FAULT,
    description:
      'Drops all traffic between the target and the others, between groups, which may overlap, or between two services. Connections stay open. Clients are cut off only with `clients: true`.',
    takes: ['direction', 'clients'],
    takesGroups: true,
    hooks: ['disconnect', 'connect'],
    unhealed: 'useless',
  },
  latency: {
    ...LINK_FAULT,
    description: 'Delays all traffic by `delay` ± `jitter`, in each direction: a round trip takes twice that.',
    needs: ['delay'],
    takes: ['jitter', 'direction'],
    takesGroups: true,
  },
  bandwidth: {
    ...LINK_FAULT,
    description: "Limits the target's links to `rate` in each direction.",
    needs: ['rate'],
    takes: ['direction'],
  },
  reset: {
    ...LINK_FAULT,
    description: "Closes the target's connections, and resets new ones at their first byte.",
    unhealed: 'useless',
    isOrderly: true,
  },
  stall: {
    ...LINK_FAULT,
    description: 'Every 200 ms (`delay`), a link stalls with the given `probability`, as after a lost packet.',
    needs: ['probability'],
    takes: ['delay', 'direction'],
    byHand: 'with --for',
  },
  packet_loss: {
    family: 'network',
    description: 'Drops packets from other members to the target. With `links` it needs root and `nft`.',
    needs: ['probability'],
    takesServers: true,
    unhealed: 'serving',
  },
  message_loss: {
    ...NODE_FAULT,
    description: 'The target loses messages to its peers.',
    needs: ['probability'],
  },
  message_duplication: {
    ...NODE_FAULT,
    description: 'The target sends messages to its peers twice.',
    needs: ['probability'],
  },
  message_reordering: {
    ...NODE_FAULT,
    description: 'The target sends messages to its peers out of order.',
    needs: ['probability'],
  },
  disk_full: {
    ...STATELESS,
    ...DISK_FAULT,
    description:
      "Fills the target's disk, which needs root. A system that lists it in `nodeFaults.kinds` fails each write itself instead.",
    yieldsToNode: true,
  },
  disk_stall: {
    ...DISK_FAULT,
    description: "Every write to the target's disk blocks until healed. Needs root.",
  },
  power_failure: {
    ...DISK_FAULT,
    description:
      'Kills the target, immediately or at a system call, and drops unsynced data. `all` includes backing servers. Healing restarts the target. Needs root.',
    takes: POINT_PARAMETERS,
    allIncludesServers: true,
    restartsNode: true,
    unhealed: 'stopped',
  },
  corrupt_file: {
    family: 'disk',
    description:
      'Kills the target, corrupts a file that matches `file`, and restarts the node. `as` is `flip-bit` or `truncate`. If the node then exits, healing restores the file.',
    needs: ['file'],
    takes: ['as'],
    valuesOfAs: () => FILE_DAMAGES,
    damagesData: true,
    takesServers: true,
    restartsNode: true,
    byHand: 'with --for',
  },
  io_error: {
    family: 'disk',
    description:
      "The target's `call` fails with EIO, from the `nth` call until healed. Healing restarts the node if it has exited or stays unready.",
    needs: ['call'],
    takes: ['file', 'nth'],
    takesServers: true,
  },
  slow_fsync: {
    ...NODE_FAULT,
    description: 'Each fsync of the target, or a share of them (`probability`), takes `delay` longer.',
    needs: ['delay'],
    takes: ['probability'],
  },
  lying_fsync: {
    ...NODE_FAULT,
    description: "The target's fsync returns without syncing. `as` is `skip`, `skip-some` or `skip-and-claim`.",
    takes: ['as'],
    valuesOfAs: () => FSYNC_LIES,
    damagesData: true,
  },
  torn_write: {
    ...NODE_FAULT,
    description:
      'Interrupts a write midway and kills the process. Healing restarts the node with its data. Needs load.',
    restartsNode: true,
    unhealed: 'stopped',
  },
  flipped_bit: {
    family: 'node',
    description:
      'Flips a bit in the log and restarts the node, which must reject the data. Healing moves the data aside, and an empty node joins under a new id.',
    alsoNeeds: 'membership',
    singleNodeBecause: 'the damaged node joins again, which needs a majority',
    damagesData: true,
    restartsNode: true,
    unhealed: 'stopped',
  },
  clock_skew: {
    ...NODE_FAULT,
    description: "The target's clock jumps by `offset`, or runs at `rate` times the true speed.",
    takes: ['offset', 'rate'],
    needsOneOf: ['offset', 'rate'],
  },
  misbehave: {
    ...NODE_FAULT,
    description:
      'The target violates the protocol rule named in `as`. With `share`, only that share of the nodes in a process does.',
    needs: ['as'],
    takes: ['share'],
    valuesOfAs: ({ nodeFaults }) => nodeFaults?.misbehaviours ?? [],
  },
  operate: {
    ...STATELESS,
    family: 'operator',
    needsNoHeal: true,
    description:
      "Runs the manifest's operation named in `as`, such as `promote`, on a running node. Needs no `heal_after`.",
    needs: ['as'],
    valuesOfAs: ({ operations = {}, connect }) => (connect === undefined ? Object.keys(operations) : undefined),
  },
  add: {
    ...CHANGE,
    description: 'Starts a new node, which joins the cluster. The target is `node`, or a group. Needs no `heal_after`.',
  },
  remove: {
    ...DEPARTURE,
    description:
      'Removes the target from the cluster and stops it. With `as: dead` it is killed first. Needs no `heal_after`.',
  },
  replace: {
    ...DEPARTURE,
    byHand: 'until healed',
    description:
      'Removes the target, and lets an empty node join in its place. With `as: dead` it is killed first. Needs no `heal_after`.',
  },
  spike: {
    family: 'gameday',
    description:
      'Multiplies the load by the target, such as `5x`: the rate or, in a script without one, the users. k6 gets its times before it starts, so it takes no `when` or `calm`.',
    isResumable: true,
  },
  silence: {
    family: 'gameday',
    description: 'Stops the metrics of the target: `orchestrator` (its /metrics returns 500) or `load` (k6 is paused).',
    isResumable: true,
  },
} as const satisfies Record<PublishedKind, FaultSpec> & Record<string, FaultSpec>;

export type FaultKind = keyof typeof TABLE;

export const FAULTS: Readonly<Record<FaultKind, FaultSpec>> = TABLE;
export const FAULT_KINDS = Object.keys(TABLE) as readonly FaultKind[];

/**
 * The kinds of fault that a trial can inject. `silence` strikes the monitoring, which a trial lacks. `failover` tests the way
 * back, which a trial does not judge, and so does `spike`.
 */
export const TRIAL_FAULTS: readonly FaultKind[] = FAULT_KINDS.filter(
  (kind) => FAULTS[kind].family !== 'gameday' && kind !== 'failover',
);

/** Whether any of the faults belongs to the family. */
export function hasFamily(faults: readonly { readonly kind: FaultKind }[], family: FaultFamily): boolean {
  return faults.some(({ kind }) => FAULTS[kind].family === family);
}

/** The means by which the fault is injected into this system. */
export function familyOf(kind: FaultKind, { nodeFaults }: Pick<SystemManifest, 'nodeFaults'>): FaultFamily {
  const { family, yieldsToNode } = FAULTS[kind];
  return yieldsToNode && nodeFaults?.kinds.some((listed) => listed === kind) ? 'node' : family;
}

/** Returns the first fault that needs a separate disk for each node. */
export function faultOfOwnDisks<Plan extends { readonly kind: FaultKind }>(
  faults: readonly Plan[],
  manifest: Pick<SystemManifest, 'nodeFaults'>,
): Plan | undefined {
  return faults.find(({ kind }) => FAULTS[kind].needsOwnDisk && familyOf(kind, manifest) === 'disk');
}
