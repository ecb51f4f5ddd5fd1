/**
 * The table of fault kinds. Scenarios, the schema, the backends, the search, reports, `doctor` and the manual all read it. Each
 * permission is opt-in, so a new kind is allowed nowhere until its row says so.
 */
import { FSYNC_LIES, type FaultKind as PublishedKind, type SystemManifest } from '../../api/system.ts';
import type { FaultFamily, FaultSpec } from './fault_spec.ts';

export { type FaultFamily, type Hook, PARAMETER_NAMES, type ParameterName } from './fault_spec.ts';

/** The ways in which `corrupt_file` damages a file. The first is the default. */
const FILE_DAMAGES = ['flip-bit', 'truncate'] as const;
export type FileDamage = (typeof FILE_DAMAGES)[number];

/** How the node of `remove` or `replace` goes. The first is the default. */
const DEPARTURES = ['planned', 'dead'] as const;

/** How the fault `http` breaks an answer, if not by its status. */
const BROKEN_ANSWERS = ['hang', 'slow-body', 'truncated-body', 'reset'] as const;

/** The permissions of a fault that leaves no state in the orchestrator. */
const STATELESS = { isResumable: true, byHand: 'until healed' } as const;
const PROCESS_FAULT = { ...STATELESS, family: 'process', takesServers: true, unhealed: 'stopped' } as const;
const LINK_FAULT = { ...STATELESS, family: 'link', takesServers: true, unhealed: 'serving' } as const;
const NODE_FAULT = { ...STATELESS, family: 'node', unhealed: 'serving' } as const;
const DISK_FAULT = { family: 'disk', needsOwnDisk: true, takesServers: true, unhealed: 'useless' } as const;
const MEMBER_FAULT = { family: 'member', takesServers: true } as const;
const SUPERVISED = { ...MEMBER_FAULT, needsNoHeal: true, requires: ['rollouts'] } as const;
/** What a fault needs that a node injects itself, unless the simulator has it too. */
export const IN_REAL_NODE = ['faultEndpoints', 'realTime'] as const;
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
    requires: ['load'],
    participle: 'killed',
    search: 'always',
  },
  pause: {
    ...PROCESS_FAULT,
    description: 'SIGSTOP. Healing sends SIGCONT.',
    hooks: ['pause', 'resume'],
    requires: ['load'],
    participle: 'paused',
    search: 'always',
  },
  restart: {
    ...PROCESS_FAULT,
    description:
      "SIGTERM, and SIGKILL after the manifest's `stopWithinSeconds` or a container's `stop_grace_period`. Healing restarts the node with its data.",
    takes: ['one_at_a_time'],
    hooks: ['stop', 'start'],
    restartsNode: true,
    isOrderly: true,
    requires: ['load'],
    participle: 'restarted',
    search: 'always',
  },
  upgrade: {
    family: 'process',
    description:
      'Stops each target in turn with SIGTERM, and restarts it with its data and the parameter values in `to`. Needs no `heal_after`.',
    takes: ['to', 'one_at_a_time'],
    mayHealAtOnce: true,
    takesServers: true,
    restartsNode: true,
    requires: ['versions'],
    participle: 'upgraded',
    search: 'always',
  },
  failover: {
    family: 'process',
    description:
      "The target's connections hang permanently, and it stops. Healing restarts it with its data and name, at a new address.",
    takesServers: true,
    restartsNode: true,
    requires: ['newAddresses'],
    participle: 'moved to a new address',
  },
  partition: {
    ...LINK_FAULT,
    description:
      'Drops all traffic between the target and the others, between groups, which may overlap, or between two services. Connections stay open. Clients are cut off only with `clients: true`.',
    takes: ['direction', 'clients'],
    takesGroups: true,
    hooks: ['disconnect', 'connect'],
    unhealed: 'useless',
    requires: ['drop'],
    participle: 'cut off',
    search: 'always',
    trials: [{}, { direction: 'in' }, { direction: 'out' }],
  },
  latency: {
    ...LINK_FAULT,
    description: 'Delays all traffic by `delay` ± `jitter`, in each direction: a round trip takes twice that.',
    needs: ['delay'],
    takes: ['jitter', 'direction'],
    takesGroups: true,
    requires: ['delay'],
    participle: 'slowed down',
    search: 'always',
    trials: [{ delay: '100ms' }, { delay: '500ms', jitter: '200ms' }],
  },
  bandwidth: {
    ...LINK_FAULT,
    description: "Limits the target's links to `rate` in each direction.",
    needs: ['rate'],
    takes: ['direction'],
    requires: ['rate'],
    search: 'always',
    trials: [{ rate: '1KB/s' }],
  },
  reset: {
    ...LINK_FAULT,
    description: "Closes the target's connections, and resets new ones at their first byte.",
    unhealed: 'useless',
    isOrderly: true,
    requires: ['reset'],
    search: 'always',
  },
  stall: {
    ...LINK_FAULT,
    description: 'Every 200 ms (`delay`), a link stalls with the given `probability`, as after a lost packet.',
    needs: ['probability'],
    takes: ['delay', 'direction'],
    byHand: 'with --for',
    requires: ['stall'],
    search: 'always',
  },
  packet_loss: {
    family: 'network',
    description: 'Drops packets from other members to the target. With `links` it needs root and `nft`.',
    needs: ['probability'],
    takesServers: true,
    unhealed: 'serving',
    requires: ['loss'],
    search: 'always',
  },
  message_loss: {
    ...NODE_FAULT,
    description: 'The target loses messages to its peers.',
    needs: ['probability'],
    requires: ['faultEndpoints'],
    search: 'always',
  },
  message_duplication: {
    ...NODE_FAULT,
    description: 'The target sends messages to its peers twice.',
    needs: ['probability'],
    requires: ['faultEndpoints'],
    search: 'always',
  },
  message_reordering: {
    ...NODE_FAULT,
    description: 'The target sends messages to its peers out of order.',
    needs: ['probability'],
    requires: ['faultEndpoints'],
    search: 'always',
  },
  disk_full: {
    ...STATELESS,
    ...DISK_FAULT,
    description:
      "Fills the target's disk, which for a process needs root. In a container that is its volumes, or `path`. A system that lists it in `nodeFaults.kinds` fails each write itself instead.",
    takes: ['path'],
    yieldsToNode: true,
    requires: ['fullDisks'],
    participle: 'left without disk space',
    search: 'always',
  },
  disk_stall: {
    ...DISK_FAULT,
    description: "Every write to the target's disk blocks until healed. Needs root.",
    requires: ['disks'],
    search: 'always',
  },
  power_failure: {
    ...DISK_FAULT,
    description:
      'Kills the target, immediately or at a system call, and drops unsynced data. `all` includes backing servers. Healing restarts the target. Needs root.',
    takes: POINT_PARAMETERS,
    allIncludesServers: true,
    restartsNode: true,
    unhealed: 'stopped',
    requires: ['disks'],
    search: 'always',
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
    requires: ['files'],
    search: 'if named',
    trials: [{ file: '**/*' }],
  },
  io_error: {
    family: 'disk',
    description:
      "The target's `call` fails with EIO, from the `nth` call until healed. Healing restarts the node if it has exited or stays unready.",
    needs: ['call'],
    takes: ['file', 'nth'],
    takesServers: true,
    requires: ['calls'],
    search: 'always',
    trials: [{ call: 'fsync' }],
  },
  slow_fsync: {
    ...NODE_FAULT,
    description: 'Each fsync of the target, or a share of them (`probability`), takes `delay` longer.',
    needs: ['delay'],
    takes: ['probability'],
    requires: IN_REAL_NODE,
    search: 'always',
    trials: [{ delay: '200ms' }],
  },
  lying_fsync: {
    ...NODE_FAULT,
    description: "The target's fsync returns without syncing. `as` is `skip`, `skip-some` or `skip-and-claim`.",
    takes: ['as'],
    valuesOfAs: () => FSYNC_LIES,
    damagesData: true,
    requires: IN_REAL_NODE,
    search: 'if named',
  },
  torn_write: {
    ...NODE_FAULT,
    description:
      'Interrupts a write midway and kills the process. Healing restarts the node with its data. Needs load.',
    restartsNode: true,
    unhealed: 'stopped',
    requires: ['faultEndpoints', 'files'],
    search: 'always',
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
    requires: ['faultEndpoints', 'files', 'newMembers'],
    search: 'if named',
  },
  clock_skew: {
    ...NODE_FAULT,
    description: "The target's clock jumps by `offset`, or runs at `rate` times the true speed.",
    takes: ['offset', 'rate'],
    needsOneOf: ['offset', 'rate'],
    requires: IN_REAL_NODE,
    search: 'always',
    trials: [{ offset: '30s' }, { offset: '-30s' }, { rate: 2 }, { rate: 0.5 }],
  },
  misbehave: {
    ...NODE_FAULT,
    description:
      'The target violates the protocol rule named in `as`. With `share`, only that share of the nodes in a process does.',
    needs: ['as'],
    takes: ['share'],
    valuesOfAs: ({ nodeFaults }) => nodeFaults?.misbehaviours ?? [],
    requires: ['faultEndpoints'],
    search: 'if named',
  },
  operate: {
    ...STATELESS,
    family: 'operator',
    needsNoHeal: true,
    description:
      "Runs the manifest's operation named in `as`, such as `promote`, on a running node. Needs no `heal_after`.",
    needs: ['as'],
    valuesOfAs: ({ operations = {}, connect }) => (connect === undefined ? Object.keys(operations) : undefined),
    requires: ['realTime'],
    search: 'if named',
  },
  add: {
    ...CHANGE,
    description: 'Starts a new node, which joins the cluster. The target is `node`, or a group. Needs no `heal_after`.',
    requires: ['newMembers'],
    participle: 'added',
    search: 'always',
  },
  remove: {
    ...DEPARTURE,
    description:
      'Removes the target from the cluster and stops it. With `as: dead` it is killed first. Needs no `heal_after`.',
    requires: ['newMembers'],
    participle: 'removed',
    search: 'always',
  },
  replace: {
    ...DEPARTURE,
    byHand: 'until healed',
    description:
      'Removes the target, and lets an empty node join in its place. With `as: dead` it is killed first. Needs no `heal_after`.',
    requires: ['newMembers'],
    participle: 'replaced',
    search: 'if named',
  },
  http: {
    ...MEMBER_FAULT,
    description:
      'Answers the HTTP and gRPC calls to the target with `status` and `headers`. Or `as` breaks the answer: `hang`, `slow-body`, `truncated-body` or `reset`. `probability` and `path` pick the calls.',
    takes: ['status', 'headers', 'as', 'delay', 'probability', 'path'],
    needsOneOf: ['status', 'as'],
    valuesOfAs: () => BROKEN_ANSWERS,
    requires: ['interception'],
  },
  cpu_limit: {
    ...MEMBER_FAULT,
    description: 'Limits the target to `cpus`: a number of cores, or a share of what it used just before.',
    needs: ['cpus'],
    limits: 'cpu',
    requires: ['limits'],
    participle: 'short of CPU',
  },
  memory_limit: {
    ...MEMBER_FAULT,
    description: 'Limits the target to `memory`: a size, or a share of what it used just before.',
    needs: ['memory'],
    limits: 'memory',
    requires: ['limits'],
    participle: 'short of memory',
  },
  exec: {
    ...MEMBER_FAULT,
    description: 'Runs `command` in the target. Healing ends it if it still runs.',
    needs: ['command'],
    requires: ['commands'],
    participle: 'running a command',
  },
  deploy: {
    ...MEMBER_FAULT,
    description:
      "The run starts from the git ref `from` or the image `from_image`. The fault runs the working tree's migration jobs, and then replaces one replica at a time. Needs no `heal_after`.",
    takes: ['from', 'from_image'],
    needsOneOf: ['from', 'from_image'],
    needsNoHeal: true,
    requires: ['deployments'],
    participle: 'deployed',
  },
  rollout: {
    ...SUPERVISED,
    description:
      'Kubernetes replaces the pods of a workload by its own strategy, as after `kubectl rollout restart`. Needs no `heal_after`.',
    participle: 'rolled out',
  },
  evict: {
    ...SUPERVISED,
    description:
      'Evicts one pod after the other, as draining their nodes does, and as far as a PodDisruptionBudget allows. Needs no `heal_after`.',
    participle: 'evicted',
  },
  spike: {
    family: 'gameday',
    description:
      'Multiplies the load by the target, such as `5x`: the rate or, in a script without one, the users. k6 gets its times before it starts, so it takes no `when` or `calm`.',
    isResumable: true,
    requires: ['realTime'],
  },
  silence: {
    family: 'gameday',
    description: 'Stops the metrics of the target: `orchestrator` (its /metrics returns 500) or `load` (k6 is paused).',
    isResumable: true,
    requires: ['realTime'],
  },
} as const satisfies Record<PublishedKind, FaultSpec> & Record<string, FaultSpec>;

export type FaultKind = keyof typeof TABLE;

export const FAULTS: Readonly<Record<FaultKind, FaultSpec>> = TABLE;
export const FAULT_KINDS = Object.keys(TABLE) as readonly FaultKind[];

/** The kinds that the search can try. A trial has no monitoring, and does not judge the way back after a fault. */
export const TRIAL_FAULTS: readonly FaultKind[] = FAULT_KINDS.filter((kind) => FAULTS[kind].search);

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
