/** The final reads of logs and queues in a system with shards. Each name is read at the nodes of its shard. */
import { FINAL_READER, NO_NODE, type Operation } from '../../../checkers/index.ts';
import { sortedShards } from '../../model/shards.ts';
import type { FinalReaderInput, FinalReads } from '../final_reader.ts';
import { rolesAtBridge } from '../leader_reads.ts';
import { type MessageNodes, nodesAtBridge } from '../message_nodes.ts';
import { byShardText, forEachShard, Layout, servingNodes } from './layout.ts';

/** Reads the logs or queues of `input.names`, or all of them, at these nodes. */
type ReadAt = (nodes: MessageNodes, input: FinalReaderInput) => Promise<FinalReads>;

/** @param method the one by which `readAt` reads */
export async function readMessagesByShard(
  input: FinalReaderInput,
  method: 'readLog' | 'take',
  readAt: ReadAt,
): Promise<FinalReads> {
  const first = await Layout.ask(input);
  if (!first.canRead(method)) return { ...(await readAt(throughAny(input, first, method), input)), shards: [] };
  // An attempt that is given up has appended markers, which the history must have.
  const markers: Operation[] = [];
  const read = async (layout: Layout): Promise<FinalReads> => {
    const { keyNames } = input.history;
    await layout.learn(keyNames);
    const names = Map.groupBy(keyNames, (name) => layout.shardOf(name));
    const shards = sortedShards(names.keys()).map((name) => layout.shard(name));
    const earlier = [...markers];
    const parts = await forEachShard(shards, async (shard) => {
      const holders = nodesAtBridge({ ...input, nodes: shard.nodes });
      const append: MessageNodes['append'] = (node, key, value) => {
        const line = { process: FINAL_READER, operation: 'append', key, value, node: NO_NODE } as const;
        markers.push({ ...line, start: Date.now(), end: null, outcome: 'unknown' });
        return holders.append(node, key, value);
      };
      const nodes = { ...holders, append, serving: () => servingNodes(shard) };
      const own = { ...input, terms: shard.terms, names: new Set(names.get(shard.name)) };
      const { operations, text } = await readAt(nodes, own);
      const lines = [...operations].map((line) =>
        layout.map.routes && line.operation !== 'read' ? { ...line, node: NO_NODE } : line,
      );
      return { lines, text };
    });
    const text = byShardText(parts.map((part, place) => [shards[place]!.name, part.text]));
    return { operations: [...earlier, ...parts.flatMap(({ lines }) => lines)], text, shards };
  };
  // A queue cannot be drained twice. The bridge passes each take on to a node that holds the shard now.
  return method === 'take' ? read(first) : first.whileSettled(read);
}

/** The cluster as one node, where the driver routes and it is not known which nodes hold a name. */
function throughAny(input: FinalReaderInput, layout: Layout, method: string): MessageNodes {
  const nodes = layout.offering(method);
  const each = nodesAtBridge({ ...input, nodes });
  let turn = 0;
  /** After a failure, the next call goes through the next node. */
  const through = <T>(call: (node: number) => Promise<T>) =>
    call(each.running[turn % each.running.length]!).catch((error: unknown) => {
      turn += 1;
      throw error;
    });
  return {
    running: [NO_NODE],
    serving: async () => [NO_NODE],
    append: (_, name, message) => through((node) => each.append(node, name, message)),
    take: (_, name) => through((node) => each.take(node, name)),
    // A node may return its own copy, which is empty outside the log's shard.
    async readLog(_, name, timeoutMs) {
      const asked = await servingNodes({ nodes, roles: () => rolesAtBridge(nodes[0]!.bridgeUrl!, input.signal) });
      const copies = await Promise.all(asked.map((node) => each.readLog(node, name, timeoutMs)));
      return copies.reduce((longest, copy) => (copy.length > longest.length ? copy : longest));
    },
  };
}
