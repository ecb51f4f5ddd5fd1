import { NO_NODE, type NodeEntries } from '../../../checkers/index.ts';
import { sortedShards } from '../../model/shards.ts';
import { entriesAtBridge } from '../../programs/bridge_api.ts';
import type { FinalReaderInput, FinalReads, Shard } from '../final_reader.ts';
import { type FinalReadsOptions, type FinalState, toReads } from '../final_reads.ts';
import { type LeaderReadsOptions, readAtLeader, readRunning } from '../leader_reads.ts';
import { ReplicaWatch } from '../replicas/watch.ts';
import { byShardText, forEachShard, type Layout } from './layout.ts';
import { assertNowhereElse, missingKeys } from './lost_keys.ts';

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
    return Map.groupBy(entries, ({ key }) => this.#layout.shardOf(key));
  }
}
