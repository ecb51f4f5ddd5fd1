/** What the final reads know of the shards: which nodes hold each, and which keys belong to it. */
import { LEADER } from '../../model/bridge.ts';
import { holdersOf, knowsHolders, leadersIn, rolesIn, type ShardMap, shardsText } from '../../model/shards.ts';
import { askBridge, shardsAtBridge } from '../../programs/bridge_api.ts';
import type { FinalReaderInput, Shard } from '../final_reader.ts';
import { isRunning, type ReadNode } from '../final_reads.ts';

const KEYS_AT_ONCE = 10_000;
const ASK_MS = 30_000;
/** How often the final reads begin again because a shard has moved meanwhile. */
const ATTEMPTS_MAX = 3;

type Input = Pick<FinalReaderInput, 'nodes' | 'memberCount' | 'terms' | 'signal'>;

export class Layout {
  /** The map at the start of the reads. */
  readonly map: ShardMap;
  readonly #input: Input;
  readonly #shardByKey = new Map<string, string>();

  constructor(map: ShardMap, input: Input) {
    this.map = map;
    this.#input = input;
  }

  static async ask(input: Input): Promise<Layout> {
    return new Layout((await shardsAtBridge(input.nodes[0]!.bridgeUrl!, input.signal))!, input);
  }

  /** Whether each key can be read at the nodes that hold it, by this method of their connections. */
  canRead(method: string): boolean {
    const holders = this.map.nodes.filter(({ shards = {} }) => Object.keys(shards).length > 0);
    return !this.map.routes || (knowsHolders(this.map) && holders.every(({ calls }) => calls.includes(method)));
  }

  /** Returns the nodes whose connection has the method. */
  offering(method: string): ReadNode[] {
    const offering = offeringIn(this.map, method);
    return this.#input.nodes.filter(({ index }) => offering.includes(index));
  }

  /** Counts those of the nodes that may still be members. The map also remembers nodes that have left the cluster. */
  countMembers(indices: readonly number[]): number {
    const { nodes, memberCount = nodes.length } = this.#input;
    const present = nodes.filter(({ index }) => indices.includes(index)).length;
    return Math.min(indices.length, present + memberCount - nodes.length);
  }

  /** Asks for the shards of the keys, which `shardOf` then knows. */
  async learn(keys: Iterable<string>): Promise<void> {
    const { nodes, signal } = this.#input;
    const unknown = [...keys].filter((key) => !this.#shardByKey.has(key));
    for (let first = 0; first < unknown.length; first += KEYS_AT_ONCE) {
      const some = unknown.slice(first, first + KEYS_AT_ONCE);
      const request = { method: 'POST', body: JSON.stringify(some), timeoutMs: ASK_MS, signal } as const;
      const shards = JSON.parse(await askBridge(`${nodes[0]!.bridgeUrl}/shards`, request)) as string[];
      for (const [place, key] of some.entries()) this.#shardByKey.set(key, shards[place]!);
    }
  }

  shardOf(key: string): string {
    return this.#shardByKey.get(key)!;
  }

  /** Throws if no running node holds the shard. */
  shard(name: string): Shard {
    const { nodes: all, terms } = this.#input;
    const holders = holdersOf(this.map, name);
    const nodes = all.filter(({ index }) => holders.includes(index));
    if (holders.length === 0)
      throw new Error(`no node says that it holds shard ${name}, which \`shardOf\` gives for keys of the load`);
    if (!nodes.some(isRunning)) throw new Error(`no node of shard ${name} is running`);
    const now = async () => (await Layout.ask(this.#input)).map;
    return {
      name,
      nodes,
      roles: async () => rolesIn(await now(), name),
      terms: {
        stuckAfterMs: terms.stuckAfterMs,
        leaders: async () => leadersIn(await now(), name).filter((index) => nodes.some((node) => node.index === index)),
        excuse: (seen, leaders) => terms.excuse(seen, leaders, this.countMembers(holders)),
      },
    };
  }

  /** Makes the reads again if a shard has moved to other nodes meanwhile, since an old holder may have dropped its copy. */
  async whileSettled<T>(read: (layout: Layout) => Promise<T>): Promise<T> {
    const placesOf = ({ map }: Layout) =>
      JSON.stringify(map.nodes.map(({ shards = {} }) => Object.keys(shards).sort()));
    let layout: Layout = this;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const [outcome] = await Promise.allSettled([read(layout)]);
      const after = await Layout.ask(this.#input);
      if (placesOf(after) !== placesOf(layout)) layout = after;
      else if (outcome.status === 'rejected') throw outcome.reason;
      else return outcome.value;
    }
    throw new Error('shards keep moving between the nodes: give them more time with `settle`');
  }
}

/** Returns the nodes whose connection has, or had, the method. */
export function offeringIn({ nodes }: ShardMap, method: string): number[] {
  return nodes.flatMap(({ calls }, index) => (calls.includes(method) ? [index] : []));
}

/** Returns the running nodes that lead the shard, or all running ones if none does. */
export async function servingNodes({ nodes, roles }: Pick<Shard, 'nodes' | 'roles'>): Promise<number[]> {
  const running = nodes.filter(isRunning).map(({ index }) => index);
  const now = await roles();
  const leaders = running.filter((index) => now[index] === LEADER);
  return leaders.length > 0 ? leaders : running;
}

/** More shards than this are not described one by one. */
const DESCRIBED_MAX = 6;

/** Joins what was said of each shard. Shards of which the same was said are named together. */
export function byShardText(texts: readonly (readonly [shard: string, text: string | undefined])[]): string {
  const groups = [...Map.groupBy(texts, ([, text]) => text)];
  const named = groups
    .slice(0, DESCRIBED_MAX)
    .map(([text, same]) => `${shardsText(same.map(([shard]) => shard))}: ${text}`);
  const rest = groups.slice(DESCRIBED_MAX).flatMap(([, same]) => same).length;
  return [...named, ...(rest > 0 ? [`and ${rest} more`] : [])].join('; ');
}

/** Like `Promise.all`, but nothing is left running when it rejects. The error names its shard. */
export async function forEachShard<T>(shards: readonly Shard[], work: (shard: Shard) => Promise<T>): Promise<T[]> {
  const outcomes = await Promise.allSettled(shards.map(work));
  return outcomes.map((outcome, place) => {
    if (outcome.status === 'fulfilled') return outcome.value;
    throw new Error(`in shard ${shards[place]!.name}, ${(outcome.reason as Error).message}`, { cause: outcome.reason });
  });
}
