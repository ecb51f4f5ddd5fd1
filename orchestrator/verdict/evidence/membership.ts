/** Evidence that the members changed under load, and that the data of each new node were looked at. */

import { changesMembers } from '../../model/membership.ts';
import { lostNodes } from '../../model/permanent_faults.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { holdersOf, knowsHolders } from '../../model/shards.ts';
import { missing, type RawFinding, shown } from './inputs.ts';

export function membershipFindings(record: RunRecord): RawFinding[] {
  const changes = record.faults.filter(changesMembers);
  const done = changes.filter(({ healedAt }) => healedAt !== undefined);
  const lost = lostNodes(record.faults);
  const joined = new Set(done.flatMap(({ kind, node }) => (kind === 'remove' ? [] : (node ?? []))));
  const present = record.nodes.filter(({ index, isOutside }) => joined.has(index) && !isOutside && !lost.has(index));
  return [...afterLoad(done, record), ...present.flatMap(({ index }) => comparison(index, record))];
}

/** Of a fault that repeats, it is enough that one change was complete while the load ran. */
function afterLoad(done: readonly FaultRecord[], { load }: RunRecord): RawFinding[] {
  const firsts = done.filter((fault) => done.find(({ name }) => name === fault.name) === fault);
  return firsts
    .filter(({ healedAt }) => healedAt! > (load?.to ?? healedAt!))
    .map(({ name }) =>
      missing(`the change "${name}" was complete only after the load had ended: make the load longer`),
    );
}

function comparison(node: number, record: RunRecord): RawFinding[] {
  const { checkers } = record;
  // The final reads of logs ask every node for its copy, and say which could not be read.
  if (checkers?.model === 'log' && checkers.finalReads?.includes(`node ${node} could not be read`) !== true) return [];
  const subject = `the data of the new node ${node}`;
  if (checkers === undefined) return [shown(`${subject} were not read, like those of all nodes`)];
  const { convergence, states, problems, finalReads } = checkers;
  const compared = [...(convergence?.nodes ?? []), ...(states?.states.map((state) => state.node) ?? [])];
  if (compared.includes(node)) return [shown(`${subject} were compared with those of the others`)];
  const exemption = whyNoReplica(node, record);
  const why = exemption ?? problems.convergence ?? convergence?.reason ?? finalReads ?? 'no checker compares the nodes';
  return [(exemption === undefined ? missing : shown)(`${subject} were not compared with those of the others: ${why}`)];
}

/** Says why no node like this one is ever compared with others. */
function whyNoReplica(node: number, { checkers, shards }: RunRecord): string | undefined {
  const { claims, model, convergence } = checkers!;
  if (claims?.convergesWithinSeconds === 'never') return 'the manifest does not claim that they converge';
  if (model === 'queue' && !convergence) return 'a queue shows no copy of a node without `state()`';
  if (shards === undefined) return undefined;
  if (!knowsHolders(shards)) return 'without `shardOf` and `shards()` it is not known which nodes are replicas';
  const used = Object.keys(shards.nodes[node]?.shards ?? {}).filter((shard) => Object.hasOwn(shards.used, shard));
  return used.some((shard) => holdersOf(shards, shard).length > 1)
    ? undefined
    : 'it shares no shard of the load with another node';
}
