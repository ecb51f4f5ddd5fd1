/** Chooses the final reads for a manifest with `shardOf` or `routes`. */

import { ENTRY_MODELS } from '../../../api/checkers.ts';
import { NO_NODE } from '../../../checkers/index.ts';
import { LEADER } from '../../model/bridge.ts';
import { entriesAtBridge } from '../../programs/bridge_api.ts';
import { entryOptions } from '../entry_reads.ts';
import type { FinalReader, FinalReaderInput, FinalReads } from '../final_reader.ts';
import { atBridge } from '../final_reads.ts';
import { rolesAtBridge } from '../leader_reads.ts';
import { readLogsAt } from '../log_reads.ts';
import { drainQueuesAt } from '../queue_reads.ts';
import { readEntriesByShard } from './entries.ts';
import { Layout, offeringIn } from './layout.ts';
import { readMessagesByShard } from './messages.ts';
import { readRoutedEntries } from './routed_entries.ts';

/** @param usual the model's final reads where every node holds everything */
export function readShards(input: FinalReaderInput, usual: FinalReader): Promise<FinalReads> {
  const { model } = input.checkers;
  if (model === 'log') return readMessagesByShard(input, 'readLog', readLogsAt);
  if (model === 'queue') return readMessagesByShard(input, 'take', drainQueuesAt);
  return ENTRY_MODELS.some((each) => each === model) ? readEntries(input) : readThroughDriver(input, usual);
}

async function readEntries(input: FinalReaderInput): Promise<FinalReads> {
  const options = entryOptions(input);
  const { nodes, memberCount = nodes.length, signal } = input;
  if (input.checkers.readAll !== entriesAtBridge)
    return readRoutedEntries({ ...options, readable: memberCount, roles: () => rolesOf(input) });
  const layout = await Layout.ask(input);
  if (layout.canRead('readAll')) return layout.whileSettled((settled) => readEntriesByShard(options, settled));
  return readRoutedEntries({
    ...options,
    nodes: layout.offering('readAll').map(atBridge),
    readable: layout.countMembers(offeringIn(layout.map, 'readAll')),
    roles: () => rolesAtBridge(nodes[0]!.bridgeUrl!, signal),
  });
}

/** Asks the manifest's own `roles`. */
async function rolesOf({ terms }: FinalReaderInput): Promise<(string | null)[]> {
  const roles: (string | null)[] = [];
  for (const index of await terms.leaders()) roles[index] = LEADER;
  return roles;
}

/** A transaction may span shards, so it goes through the driver, and every node that takes the load sees everything. */
async function readThroughDriver(input: FinalReaderInput, usual: FinalReader): Promise<FinalReads> {
  const { map } = await Layout.ask(input);
  const nodes = input.nodes.filter(({ index }) => map.nodes[index]!.calls.some((name) => name !== 'readAll'));
  const { operations, text } = await usual({ ...input, nodes });
  const through = text?.replace('read at', 'read through').replace(' (the leader)', '');
  return { operations: [...operations].map((line) => ({ ...line, node: NO_NODE })), text: through, shards: [] };
}
