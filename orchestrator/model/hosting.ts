/** Process counts and size limits for systems whose processes host several nodes each. */
import type { SystemManifest } from '../../api/system.ts';
import { counted } from '../../basics/counted.ts';
import type { MemberRecord } from './members.ts';
import type { Scenario } from './scenario.ts';

type Size = Pick<Scenario, 'nodes' | 'hostNodes' | 'simulator'>;

/** The default limit on the number of processes, chosen so that one machine can start them. */
const PROCESSES_MAX = 100;

/** The number of processes. Processes, not nodes, are started, scraped and targeted by faults. */
export function processesOf({ nodes, hostNodes = 1 }: Size): number {
  return Math.ceil(nodes / hostNodes);
}

/** Returns why the system cannot be started at this size, or undefined if it can. */
export function hostingMistake(
  { nodes, hostNodes, simulator }: Size,
  manifest: SystemManifest,
  processesMax = PROCESSES_MAX,
): string | undefined {
  if (hostNodes === undefined) return undefined;
  const { name, hosting } = manifest;
  if (hosting === undefined) return `each node of ${name} has its own process: leave the number per process out`;
  if (hostNodes > hosting.max) return `${hostNodes} nodes per process: ${name} can have at most ${hosting.max}`;
  if (nodes % hostNodes !== 0)
    return `${nodes} nodes cannot be divided into processes of ${hostNodes}: expected a multiple of ${hostNodes}`;
  const processes = processesOf({ nodes, hostNodes });
  if (processes > processesMax && simulator === undefined)
    return `${nodes} nodes with ${hostNodes} per process need ${processes} processes: expected at most ${processesMax}`;
  return undefined;
}

/** Formats the size for display: `150 nodes in 5 processes`. */
export function describeNodes(size: Size): string {
  const processes = processesOf(size);
  const nodes = `${size.nodes} node${size.nodes === 1 ? '' : 's'}`;
  return size.hostNodes === undefined ? nodes : `${nodes} in ${processes} process${processes === 1 ? '' : 'es'}`;
}

/** As `describeNodes`, with the servers that took no load: `3 nodes and 3 servers`. Containers are not counted. */
export function describeCluster(scenario: Size, members: readonly MemberRecord[] = []): string {
  const servers = members.slice(processesOf(scenario)).filter(({ log }) => log === undefined).length;
  return `${describeNodes(scenario)}${servers === 0 ? '' : ` and ${counted(servers, 'server')}`}`;
}
