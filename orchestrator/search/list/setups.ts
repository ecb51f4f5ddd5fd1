/** The loads, parameters and numbers of nodes under which experiments run. Each value is in one setup at least. */
import type { ParameterValues } from '../../../api/system.ts';
import type { Load } from '../design.ts';
import type { Choices, Space, WorkloadChoice } from '../space.ts';

export interface Setup {
  readonly nodes: number;
  readonly parameters: ParameterValues;
  readonly load: Load;
  /** Under a light load, nothing overwrites what a fault has left. A heavy one brings snapshots, and nodes that lag. */
  readonly pace: 'light' | 'heavy';
  /** Setups of a lower rank come first. */
  readonly rank: number;
}

const LIGHT_RATE = 20;
/** Reads and writes of the same keys have to meet. */
const SHARED_KEYS = { keys: 4, rate: 60 };
const HEAVY = { clients: 16, rate: 150 };
const LARGE_VALUES = { valueBytes: 16_000, rate: 100 };
const SCRIPT_RATE = { light: 50, heavy: 300 };
/** A client that waits for a node that is cut off adds nothing to the history. */
const DEADLINE = '2s';

/** Returns the setups by rank. The first is light and the second heavy, both with the usual number of nodes. */
export function setupsOf({ sizes, parameters: usual, varied, choices }: Space): Setup[] {
  const others = otherParameters(usual, varied);
  const [size, ...otherSizes] = sizes;
  const setups: Setup[] = [];
  const add = (rank: number, pace: Setup['pace'], { parameters = usual, nodes = size!, place = 0, change = {} }) => {
    const load = loadsOf(choices(parameters), pace)[place];
    if (load !== undefined) setups.push({ nodes, parameters, load: { ...load, ...change }, pace, rank });
  };
  add(0, 'light', {});
  // Other values are mostly there to make rare work frequent, and that work needs load.
  add(1, 'heavy', { parameters: others[0] ?? usual });
  for (let place = 1; place < loadsOf(choices(usual), 'light').length; place += 1) add(1, 'light', { place });
  for (const nodes of otherSizes) add(nodes < size! ? 2 : 3, 'light', { nodes });
  for (const parameters of others) add(2, 'light', { parameters });
  if (others.length > 0) add(3, 'heavy', {});
  if (choices(usual).workloads[0]?.hasValueSize) add(3, 'heavy', { change: LARGE_VALUES });
  return setups.sort((a, b) => a.rank - b.rank);
}

/** The first set has the first other value of each parameter, the second set the second, and so on. */
function otherParameters(usual: ParameterValues, varied: Space['varied']): ParameterValues[] {
  const lists = Object.entries(varied).map(([name, all]) => ({ name, rest: all.filter((one) => one !== usual[name]) }));
  return Array.from({ length: Math.max(0, ...lists.map(({ rest }) => rest.length)) }, (_, place) => ({
    ...usual,
    ...Object.fromEntries(lists.flatMap(({ name, rest }) => (place < rest.length ? [[name, rest[place]!]] : []))),
  }));
}

/** Returns a load for each workload, or else for each script. */
export function loadsOf({ workloads, scripts, hasLeader }: Choices, pace: Setup['pace']): Load[] {
  if (workloads.length > 0) return workloads.map((workload) => workloadAt(workload, pace, hasLeader));
  // Without a rate, the script's own executors make the load.
  return scripts.map((load) =>
    load.rate === undefined
      ? load
      : { ...load, rate: Math.min(load.rate, SCRIPT_RATE[pace]), deadline: load.deadline ?? DEADLINE },
  );
}

function workloadAt(workload: WorkloadChoice, pace: Setup['pace'], hasLeader: boolean): Load {
  const { name, keysMax, clientsMin, isRacy, underFaults } = workload;
  const shared = { workload: name, mix: mixOf(workload), deadline: DEADLINE };
  const hasSharedKeys = keysMax === Number.POSITIVE_INFINITY;
  const toLeader = hasLeader ? 'leader' : undefined;
  // A transaction that a follower rejects has an unknown outcome, and many of those would hide a lost one.
  if (pace === 'heavy') return { ...shared, ...HEAVY, sendTo: toLeader, ...underFaults };
  if (isRacy) return { ...shared, clients: clientsMin, rate: SHARED_KEYS.rate, sendTo: toLeader, ...underFaults };
  // Without fixed clients the load goes on while some operations wait for a node, and hears what it answers on its return.
  return { ...shared, rate: LIGHT_RATE, ...(hasSharedKeys && SHARED_KEYS), sendTo: hasLeader ? 'any' : undefined };
}

/** Has every kind of operation, with few deletes. Reads are twice as frequent as writes, so that most values are seen. */
function mixOf({ writes, reads, core }: WorkloadChoice): Load['mix'] {
  const kinds = [...writes, ...reads];
  if (kinds.length < 2) return undefined;
  const weightOf = (kind: string) => {
    if (kind === core) return 8;
    if (kind === 'delete') return 1;
    return reads.includes(kind) ? Math.ceil((6 * writes.length) / reads.length) : 3;
  };
  return Object.fromEntries(kinds.map((kind) => [kind, weightOf(kind)]));
}
