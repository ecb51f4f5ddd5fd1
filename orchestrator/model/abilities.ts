/** What the members of a place and their network may be able to do. */
export const ABILITIES = [
  /** Members take load, and can be killed, stopped, paused and started. */
  'load',
  /** Members are real programs. */
  'realTime',
  'virtualTime',
  /** The load and Prometheus run on this machine. */
  'local',
  /** A member's output can be followed while it runs. */
  'logs',
  /** A member's sidecars can be struck apart from it. */
  'sidecars',
  /** Each run starts an empty cluster. */
  'freshClusters',
  /** Members start with the scenario's parameters. */
  'parameters',
  /** A member can start again on its data in another version. */
  'versions',
  /** Members can start from the checkout of an earlier release. */
  'checkouts',
  /** Members can be taken over from an orchestrator that was killed. */
  'adoption',
  /** Members can be added and removed. */
  'newMembers',
  /** Members find each other by name, and one can come back under a new address. */
  'newAddresses',
  /** Members start with the endpoints through which they inject faults themselves. */
  'faultEndpoints',
  /** A member that has ended stays down, and its files can be changed. */
  'files',
  /** Each member can have a file system that Gameday controls. */
  'disks',
  /** A member's writes can be made to fail for lack of space, and the user's disk stays as it is. */
  'fullDisks',
  /** A member's system calls can be held and failed. */
  'calls',
  /** The network can drop what clients send to a member. */
  'clients',
  /** What it can do to the links between members. */
  'drop',
  'delay',
  'loss',
  'rate',
  'reset',
  'stall',
] as const;

/** What few places can do. One that does not name such an ability lacks it, for the reason that stands here. */
export const RARE_ABILITIES = {
  /** The calls between members can pass through Gameday. */
  interception: 'Gameday does not get between the calls of these members: use the processes or compose backend',
  /** A running member can be given less CPU and memory. */
  limits: 'Gameday cannot set the limits of these members: use the processes or compose backend',
  /** A command can run inside a member. */
  commands: 'Gameday cannot run a command in these members: use the processes or compose backend',
  /** Members can start from another revision or image, and be replaced while the project's migrations run. */
  deployments: 'only the services of a Compose project can be deployed: use `upgrade`, or the compose backend',
  /** A supervisor replaces members by its own rules. */
  rollouts: 'only Kubernetes rolls out and evicts pods: use `restart` with `one_at_a_time`, or the kubernetes backend',
} as const;

type RareAbility = keyof typeof RARE_ABILITIES;
export type Ability = (typeof ABILITIES)[number] | RareAbility;
/** Each ability is true, or else a sentence: why the place lacks it, and what to do instead. */
export type Abilities = Readonly<
  Record<(typeof ABILITIES)[number], true | string> & Partial<Record<RareAbility, true | string>>
>;
