/** Tells the keys that a system with shards has lost from those that lie at another node. */
import type { EntryModel } from '../../../api/checkers.ts';
import { counted } from '../../../basics/counted.ts';
import { missingWrites, type NodeEntries } from '../../../checkers/index.ts';
import type { FinalReaderInput } from '../final_reader.ts';
import { atBridge, type FinalReadsOptions, readEach } from '../final_reads.ts';
import type { Layout } from './layout.ts';

type Options = FinalReaderInput & FinalReadsOptions;

/** Returns the keys of the acknowledged writes that the entries lack. */
export function missingKeys(
  { checkers, history }: Pick<Options, 'checkers' | 'history'>,
  state: NodeEntries,
): string[] {
  return missingWrites(checkers.model as EntryModel, history, state).flatMap(({ key }) => key ?? []);
}

/** Returns those of the lost keys whose write this node has. It has not kept a lost delete just because it lacks the key. */
export function keptKeys(
  options: Pick<Options, 'checkers' | 'history'>,
  state: NodeEntries,
  lost: Iterable<string>,
): string[] {
  const missing = new Set(missingKeys(options, state));
  return [...new Set(lost)].filter((key) => state.entries.has(key) && !missing.has(key));
}

/**
 * A write that another shard has stored is not lost: the manifest is wrong about where it lies. One that a shard has
 * left behind at a node that it has moved away from is lost.
 */
export async function assertNowhereElse(options: Options, layout: Layout, lost: readonly string[]): Promise<void> {
  if (lost.length === 0) return;
  const nodes = layout.offering('readAll').map(atBridge);
  for (const state of await readEach({ ...options, nodes })) {
    const { held = {} } = layout.map.nodes[state.node]!;
    const strays = keptKeys(options, state, lost).filter((key) => !Object.hasOwn(held, layout.shardOf(key)));
    if (strays.length === 0) continue;
    throw new Error(
      `node ${state.node} has ${counted(strays.length, 'key')} missing from the expected shard, such as "${strays[0]}" of shard ${layout.shardOf(strays[0]!)}: ` +
        'correct `shardOf`, or if keys move between shards, remove it and set `routes: true`',
    );
  }
}
