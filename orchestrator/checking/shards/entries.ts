/** The final reads of entries where it is known which nodes hold a key. Each shard is read as a cluster of its own. */
import type { EntryModel } from '../../../api/checkers.ts';
import { counted } from '../../../basics/counted.ts';
import { groupBy } from '../../../basics/group_by.ts';
import { missingWrites, NO_NODE, type NodeEntries } from '../../../checkers/index.ts';
import { sortedShards } from '../../model/shards.ts';
import { entriesAtBridge } from '../../programs/bridge_api.ts';
import type { FinalReaderInput, FinalReads, Shard } from '../final_reader.ts';
import { atBridge, type FinalReadsOptions, type FinalState, readEach, toReads } from '../final_reads.ts';
import { type LeaderReadsOptions, readAtLeader, readRunning } from '../leader_reads.ts';
import { ReplicaWatch } from '../replicas/watch.ts';
import { byShardText, forEachShard, type Layout } from './layout.ts';

const WATCH_POLL_MS = 500;

type Options = FinalReaderInput & FinalReadsOptions;
type Entry = { readonly key: string; readonly value: string };

export async function readEntriesByShard(options: Options, layout: Layout): Promise<FinalReads> {
  const { history, signal } = options;
  await layout.learn(history.keyNames);
  const copies = new Copies(layout);
  const ofLoad = history.keyNames.map((key) => layout.shardOf(key));
  const shards = sortedShards(ofLoad).map((name) => layout.shard(name));
  const read = await forEachShard(shards, async (shard) => {
    const missing = (state: NodeEntries) =>
      missingKeys(options, state).filter((key) => layout.shardOf(key) === shard.name);
    const own: LeaderReadsOptions = {
      ...options,
      nodes: shard.nodes,
      roles: shard.roles,
      checkers: { ...options.checkers, readAll: (url, limited) => copies.of(shard, url, limited) },
      lacksWrites: (state) => missing(state).length > 0,
    };
    const see = () => readRunning(own);
    const watch = new ReplicaWatch({ see, required: [], terms: shard.terms, pollMs: WATCH_POLL_MS, signal });
    const { states, text } = await readAtLeader({ ...own, onPoll: (poll) => watch.note(poll) });
    const losses = states
      .map((state) => ({ state, lost: missing(state) }))
      .sort((a, b) => a.lost.length - b.lost.length);
    return { shard, watch, text, states: losses.map(({ state }) => state), lost: losses.flatMap(({ lost }) => lost) };
  });
  await assertNowhereElse(
    options,
    layout,
    read.flatMap(({ lost }) => lost),
  );
  const states = joined(read.map((each) => each.states));
  // A driver that routes may give the same answer at each node, and comparing those would show nothing.
  const areCopies = !(layout.map.routes && copies.hasAnyWhole(new Set(ofLoad)));
  return {
    states,
    operations: toReads(states, history.keyNames),
    text: byShardText(read.map(({ shard, text }) => [shard.name, text])),
    shards: read.map(({ shard, watch }) => ({ ...shard, watch: areCopies ? watch : undefined })),
  };
}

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
 * Puts the states of the parts together. Where a part has several, as with two leaders, the first state has the first of
 * them, and so on. The states belong to no node, so their numbers are negative.
 */
export function joined(parts: readonly (readonly FinalState[])[]): FinalState[] {
  const all = parts.flat();
  const now = Date.now();
  const start = Math.min(now, ...all.map((state) => state.start));
  return Array.from({ length: Math.max(1, ...parts.map(({ length }) => length)) }, (_, place) => ({
    node: NO_NODE - place,
    entries: new Map(parts.flatMap((states) => [...(states[place] ?? states.at(-1)!).entries])),
    start,
    end: now + 1,
  }));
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

/** Reads the nodes for their shards. The shards of one node share a read that is under way. */
class Copies {
  readonly #layout: Layout;
  readonly #reading = new Map<string, Promise<ReadonlyMap<string, Entry[]>>>();
  /** The shards of which each node's last answer had entries. */
  readonly #seen = new Map<number, readonly string[]>();

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  async *of({ name, nodes }: Shard, url: string, signal: AbortSignal): AsyncIterable<Entry> {
    if (!this.#reading.has(url))
      this.#reading.set(
        url,
        this.#read(url, signal).finally(() => this.#reading.delete(url)),
      );
    const byShard = await this.#reading.get(url)!;
    this.#seen.set(nodes.find(({ bridgeUrl }) => bridgeUrl === url)!.index, [...byShard.keys()]);
    yield* byShard.get(name) ?? [];
  }

  /** Whether a node has returned entries of one of these shards that it does not hold. */
  hasAnyWhole(wanted: ReadonlySet<string>): boolean {
    const { nodes } = this.#layout.map;
    return [...this.#seen].some(([index, shards]) =>
      shards.some((shard) => wanted.has(shard) && !Object.hasOwn(nodes[index]!.shards ?? {}, shard)),
    );
  }

  async #read(url: string, signal: AbortSignal): Promise<ReadonlyMap<string, Entry[]>> {
    const entries: Entry[] = [];
    for await (const entry of entriesAtBridge(url, signal)) entries.push(entry);
    await this.#layout.learn(entries.map(({ key }) => key));
    return groupBy(entries, ({ key }) => this.#layout.shardOf(key));
  }
}
