/** Systems whose processes host many nodes each: how many processes that makes, and which numbers go together. */
import type { SystemManifest } from '../../kit/system.ts';
import type { Scenario } from './scenario.ts';

type Size = Pick<Scenario, 'nodes' | 'hostNodes' | 'simulator'>;

/** More than one machine can start. */
const PROCESSES_MAX = 100;

/** What is started, scraped and struck by faults. */
export function processesOf({ nodes, hostNodes = 1 }: Size): number {
  return Math.ceil(nodes / hostNodes);
}

/** Why the system cannot be started so, in words; undefined when it can. */
export function hostingMistake(
  { nodes, hostNodes, simulator }: Size,
  manifest: SystemManifest,
  most = PROCESSES_MAX,
): string | undefined {
  if (hostNodes === undefined) return undefined;
  const { name, hosting } = manifest;
  if (hosting === undefined) return `each node of ${name} has its own process: leave the number per process out`;
  if (hostNodes > hosting.max) return `${hostNodes} nodes per process: ${name} can have at most ${hosting.max}`;
  if (nodes % hostNodes !== 0)
    return `${nodes} nodes cannot be divided into processes of ${hostNodes}: expected a multiple of ${hostNodes}`;
  const processes = processesOf({ nodes, hostNodes });
  if (processes > most && simulator === undefined)
    return `${nodes} nodes with ${hostNodes} per process need ${processes} processes: expected at most ${most}`;
  return undefined;
}

/** For people: `150 nodes in 5 processes`. */
export function describeNodes(size: Size): string {
  const processes = processesOf(size);
  const nodes = `${size.nodes} node${size.nodes === 1 ? '' : 's'}`;
  return size.hostNodes === undefined ? nodes : `${nodes} in ${processes} process${processes === 1 ? '' : 'es'}`;
}
