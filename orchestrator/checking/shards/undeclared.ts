/** Notices a store whose nodes each hold a part of the data, although its manifest does not say so. */
import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { eachOperation, type History, type NodeEntries, type Operation } from '../../../checkers/index.ts';
import type { FinalReaderInput, FinalReads } from '../final_reader.ts';
import { type FinalState, toReads } from '../final_reads.ts';
import { joined } from './entries.ts';
import { missingKeys } from './lost_keys.ts';

/** What the manifest of such a store lacks. */
export const DECLARE_SHARDS =
  'declare that in the manifest, with `shardOf` and `shards()`, or with `routes: true` (docs/reference/clusters.md)';

/**
 * Returns undefined unless the store looks sharded. Then only a write that no node has is lost, and without one this throws.
 * @param deciding the distinct states that would be judged
 * @param all the state of each node that could be read
 */
export function ofUndeclaredShards(
  input: Pick<FinalReaderInput, 'checkers' | 'history' | 'nodes' | 'memberCount' | 'workload'>,
  deciding: readonly FinalState[],
  all: readonly FinalState[],
): FinalReads | undefined {
  const { checkers, history, nodes, memberCount = nodes.length, workload } = input;
  if (deciding.length < 2 || !['set', 'register', 'replicated'].includes(checkers.model)) return undefined;
  if (!looksSharded(history, all) && !(workload === 'register' && neverCopy(history, all))) return undefined;
  const sizes = listText(
    all.map(({ node, entries }) => `node ${node} has ${counted(entries.size, 'entry', 'entries')}`),
  );
  const text = `each node holds only a part of the writes (${sizes}), so the system looks sharded: if it is, ${DECLARE_SHARDS}`;
  const whole = joined(all.map((state) => [state]))[0]!;
  const agree = all.every(({ entries }) => [...entries].every(([key, value]) => whole.entries.get(key) === value));
  if (!agree || all.length < memberCount || missingKeys(input, whole).length === 0) throw new Error(text);
  return { states: [whole], operations: toReads([whole], history.keyNames), text };
}

/**
 * Whether the nodes have split the load's writes among them. Replicas that have lost writes look different: they still
 * share those from before the fault, or one has the early writes and another the late ones.
 */
function looksSharded(history: History, states: readonly NodeEntries[]): boolean {
  const writes = acknowledgedWrites(history);
  const parts = states
    .map(({ entries }) => ({ entries, writes: writes.filter(({ key }) => entries.has(key!)) }))
    .filter((part) => part.writes.length > 0);
  if (parts.length < 2) return false;
  const isEverywhere = ({ key }: Operation) => parts.every(({ entries }) => entries.has(key!));
  return !writes.some(isEverywhere) && overlapInTime(parts.map((part) => part.writes));
}

function acknowledgedWrites(history: History): Operation[] {
  return [...eachOperation(history)].filter(
    ({ operation, outcome, key }) => operation !== 'read' && operation !== 'clear' && outcome === 'ok' && key !== null,
  );
}

/** Whether no value ever went from one node to another. Shards that take any key each end up with all keys of a register. */
function neverCopy(history: History, states: readonly NodeEntries[]): boolean {
  const writes = acknowledgedWrites(history);
  const writers = Map.groupBy(writes, ({ value }) => value);
  const isForeign = (value: string | null, node: number) =>
    writers.get(value)?.every((write) => write.node !== node) === true;
  const reads = [...eachOperation(history)].filter(
    ({ operation, outcome }) => operation === 'read' && outcome === 'ok',
  );
  return (
    new Set(writes.map(({ node }) => node)).size > 1 &&
    !reads.some(({ value, node }) => isForeign(value, node)) &&
    !states.some(({ entries, node }) => [...entries.values()].some((value) => isForeign(value, node)))
  );
}

/** Whether each part got writes before all others had got their last one. */
function overlapInTime(parts: readonly (readonly Operation[])[]): boolean {
  const firsts = parts.map((writes) => writes.reduce((first, { start }) => Math.min(first, start), Infinity));
  const lasts = parts.map((writes) => writes.reduce((last, { end }) => Math.max(last, end!), 0));
  return Math.max(...firsts) <= Math.min(...lasts);
}

/** Whether each log lies on some nodes only, and no node has them all. */
export function logsLookSharded(
  logs: readonly (readonly { readonly node: number; readonly size: number }[])[],
): boolean {
  const holders = logs
    .map((copies) => copies.filter(({ size }) => size > 0).map(({ node }) => node))
    .filter(({ length }) => length > 0);
  return holders.length > 1 && !holders[0]!.some((node) => holders.every((nodes) => nodes.includes(node)));
}
