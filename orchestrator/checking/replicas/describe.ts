/** Says which replicas are stuck, and how they differ. */
import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import type { NodeEntries } from '../../../checkers/index.ts';
import type { ConvergenceResult, NodeState } from '../../model/checkers.ts';
import { haveMet, type Replica } from './watch.ts';

const DIFFERENCES_SHOWN = 10;
const VALUE_LENGTH_MAX = 80;

/** Returns a phrase such as `node 0 and node 2`. */
export function nodesText(nodes: readonly number[]): string {
  return listText(nodes.map((node) => `node ${node}`));
}

export function describeStuck(
  replicas: readonly Replica[],
  leaders: readonly number[],
  seconds: number,
): ConvergenceResult {
  const leader = leaders.length === 1 ? replicas.find(({ node }) => node === leaders[0]) : undefined;
  const reference = leader ?? ofLargestGroup(replicas);
  const model = reference ?? replicas[0]!;
  const others = replicas.filter((replica) => !haveMet(model, replica));
  const nodes = replicas.map(({ node }) => node);
  const common = { converged: false, nodes, odd: reference === undefined ? nodes : others.map(({ node }) => node) };
  const who = `node ${model.node}${leader === undefined ? '' : ' (the leader)'}`;
  const still = `no node has changed for ${seconds} s`;
  if (!('entries' in model)) {
    const places = (others as NodeState[]).map(({ node, index }) => `node ${node} stays at index ${index}`);
    const reason = `${listText(places)}, while ${who} is at ${model.index}; ${still}`;
    return { ...common, reason, differentEntries: 0, differences: [] };
  }
  const keys = new Set<string>();
  const differences: string[] = [];
  for (const other of others as NodeEntries[])
    for (const key of differentKeys(model, other)) {
      if (!keys.has(key) && keys.size < DIFFERENCES_SHOWN)
        differences.push(`entry ${key} is ${valueAt(other, key)}, but ${valueAt(model, key)}`);
      keys.add(key);
    }
  const differ = `${nodesText(others.map(({ node }) => node))} ${others.length === 1 ? 'differs' : 'differ'}`;
  const reason = `${differ} from ${who} in ${counted(keys.size, 'entry', 'entries')}; ${still}`;
  return { ...common, reason, differentEntries: keys.size, differences };
}

/** Returns a replica of the largest group that agrees, or undefined if two groups are the largest. */
function ofLargestGroup(replicas: readonly Replica[]): Replica | undefined {
  const groups: Replica[][] = [];
  for (const replica of replicas) {
    const group = groups.find(([first]) => haveMet(first!, replica));
    if (group === undefined) groups.push([replica]);
    else group.push(replica);
  }
  const [largest, next] = groups.sort((one, other) => other.length - one.length);
  return largest!.length === next?.length ? undefined : largest![0];
}

function* differentKeys(one: NodeEntries, other: NodeEntries): Iterable<string> {
  for (const [key, value] of one.entries) if (other.entries.get(key) !== value) yield key;
  for (const key of other.entries.keys()) if (!one.entries.has(key)) yield key;
}

function valueAt({ node, entries }: NodeEntries, key: string): string {
  const value = entries.get(key);
  if (value === undefined) return `missing at node ${node}`;
  const shown = value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX)}…` : value;
  return `${JSON.stringify(shown)} at node ${node}`;
}
