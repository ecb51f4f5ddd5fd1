/** Chooses the node for each call of the load in a system with shards, and counts what the load asks of each shard. */

import { randomBytes } from 'node:crypto';
import { type ConnectionMethods, LEADER, PROBE_PREFIX } from '../../../../model/bridge.ts';
import { ROUTER, type ShardMap, shardNames, shardsText, UNKNOWN_NODE } from '../../../../model/shards.ts';
import type { Span } from '../../../../model/verdict.ts';
import type { DrivenNode } from '../driven_node.ts';
import type { MethodCall } from '../methods.ts';
import { Mistake, reasonOf, wrong } from '../mistakes.ts';
import { CallError } from '../pool.ts';

/** The shards of so many keys are remembered, to notice one that moves. */
const REMEMBERED_MAX = 10_000;
/** So many names are tried to find one for each shard. With a hash and 100 shards, one is missed once in 5 million. */
const NAMES_TRIED = 2000;

/** A call that takes this long has met a fault. */
const HUNG_MS = 1000;
/** Troubles that are closer together than this count as one. */
const TROUBLE_GAP_MS = 1000;
const TROUBLES_MAX = 10_000;

export type ShardNode = Pick<DrivenNode, 'role' | 'lastRole' | 'hasRole' | 'holdings' | 'knownMethods' | 'trial'>;

export interface RouterOptions<Node extends ShardNode> {
  readonly nodes: readonly Node[];
  /** Absent without `shardOf`. */
  readonly keys: ShardKeys | undefined;
  readonly routes: boolean;
  readonly onMistake: (message: string) => void;
}

export interface Client {
  readonly toLeader: boolean;
  readonly isReader?: boolean;
}

export interface Routed<Node> {
  readonly node: Node;
  /** The node that the client is told of. It is not known where the driver routes. */
  readonly index: number;
}

export class ShardRouter<Node extends ShardNode = DrivenNode> {
  readonly #options: RouterOptions<Node>;
  readonly #used = new Map<string, { from: number; to: number; calls: number }>();
  /** The node to which each shard's calls went last. They stay with it while it says that it leads. */
  readonly #leaders = new Map<string, Node>();
  /** The nodes that have said that they are routers, or have no role. */
  readonly #routers = new Set<Node>();
  readonly #troubles: Span[] = [];

  constructor(options: RouterOptions<Node>) {
    this.#options = options;
  }

  /**
   * Chooses the node for a call that was addressed to `asked`.
   * @param shards those of its keys
   * @throws CallError if no node can take it now, or Mistake
   */
  async route(
    asked: Node,
    call: Pick<MethodCall, 'name' | 'keys'>,
    shards: readonly string[],
    { toLeader, isReader }: Client,
  ): Promise<Routed<Node>> {
    const { nodes, routes } = this.#options;
    await this.#polled();
    for (const shard of shards) this.#noteUse(shard);
    if (routes) return { node: this.#offering(call.name, asked), index: UNKNOWN_NODE };
    const [shard] = shards;
    if (shard === undefined || shards.length > 1)
      this.refuse(
        `a call of \`${call.name}\` does not stay within one shard: it needs a driver that routes, and \`routes: true\``,
      );
    if (!nodes.some(({ holdings }) => holdings.hasEverHeld(shard))) this.refuse(this.unowned(call.keys[0]!, shard));
    const node = toLeader ? this.#leaderOf(shard, isReader ? asked : undefined) : this.#holderOf(shard, asked);
    return { node, index: nodes.indexOf(node) };
  }

  /** Makes a routed call, and notes if it meets trouble. */
  async watch<T>(node: Node, call: () => Promise<T>): Promise<T> {
    if (!this.#options.routes) return call();
    if (!node.hasRole || node.lastRole() === ROUTER) this.#routers.add(node);
    const from = Date.now();
    try {
      const answer = await call();
      if (Date.now() - from >= HUNG_MS) this.#noteTrouble(from);
      return answer;
    } catch (error) {
      // That a node takes no connection says nothing of its data, but a router has none.
      if (error instanceof CallError && (error.outcome !== 'unsent' || this.#routers.has(node)))
        this.#noteTrouble(from);
      throw error;
    }
  }

  /** Returns the shard of each key, or nothing without `shardOf`. Throws Mistake. */
  shardsOf(keys: readonly string[]): string[] {
    const { keys: known } = this.#options;
    return known === undefined ? [] : this.guard(() => keys.map((key) => known.of(key)));
  }

  async map(): Promise<ShardMap> {
    await this.#polled();
    return this.lastMap();
  }

  /** Like `map`, but it never waits. */
  lastMap(): ShardMap {
    const { nodes, keys, routes } = this.#options;
    return {
      routes,
      hasShardOf: keys !== undefined,
      nodes: nodes.map((node) => ({
        role: node.lastRole(),
        hasRole: node.hasRole,
        shards: node.holdings.shards,
        held: node.holdings.held,
        calls: node.knownMethods?.calls ?? [],
      })),
      used: Object.fromEntries(this.#used),
      troubles: this.#troubles,
    };
  }

  /** Returns what the cluster offers as a whole: routers take the load, and other nodes have the roles. */
  withOthers(own: ConnectionMethods): ConnectionMethods {
    const { nodes, routes } = this.#options;
    if (!routes) return own;
    const all = [own, ...nodes.flatMap(({ knownMethods }) => knownMethods ?? [])];
    const calls = all.map((each) => each.calls).sort((one, other) => other.length - one.length);
    return { ...own, calls: [...new Set(calls.flat())], role: all.some(({ role }) => role) };
  }

  /** Says that no node holds a key's shard. */
  unowned(key: string, shard: string): string {
    const held = `the nodes' \`shards()\` name ${shardsText(shardNames(this.lastMap()))}`;
    return `no node owns the key "${key}": \`shardOf\` gives the shard "${shard}", and ${held}`;
  }

  /** Reports a mistake of the manifest, and throws it. */
  refuse(message: string): never {
    this.#options.onMistake(message);
    throw new Mistake(message);
  }

  /** Runs code that calls `shardOf`, and reports its mistake. */
  guard<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      return this.refuse((error as Mistake).message);
    }
  }

  #polled(): Promise<unknown> {
    return Promise.all(this.#options.nodes.map((node) => node.role()));
  }

  /** @param own a reader's node, at which it stays even if another one leads too */
  #leaderOf(shard: string, own: Node | undefined): Node {
    const leads = (node: Node) => node.holdings.roleIn(shard) === LEADER && node.lastRole() !== null;
    if (own !== undefined && leads(own)) return own;
    const last = this.#leaders.get(shard);
    const leader = last !== undefined && leads(last) ? last : this.#options.nodes.find(leads);
    if (leader === undefined) throw new CallError('unsent', `not sent: no node says that it leads shard ${shard}`);
    this.#leaders.set(shard, leader);
    return leader;
  }

  #holderOf(shard: string, asked: Node): Node {
    const { nodes } = this.#options;
    const holders = nodes.filter(({ holdings }) => holdings.roleIn(shard) !== undefined);
    if (holders.length === 0) throw new CallError('unsent', `not sent: no node holds shard ${shard} now`);
    if (holders.includes(asked)) return asked;
    const answering = holders.filter((node) => node.lastRole() !== null);
    const choices = answering.length > 0 ? answering : holders;
    return choices[nodes.indexOf(asked) % choices.length]!;
  }

  #offering(method: string, asked: Node): Node {
    const { nodes } = this.#options;
    const offers = (node: Node) => node.knownMethods?.calls.includes(method) === true;
    if (offers(asked)) return asked;
    const others = nodes.filter(offers);
    return others[nodes.indexOf(asked) % others.length] ?? asked;
  }

  #noteUse(shard: string): void {
    const now = Date.now();
    const { from = now, calls = 0 } = this.#used.get(shard) ?? {};
    this.#used.set(shard, { from, to: now, calls: calls + 1 });
  }

  #noteTrouble(from: number): void {
    const troubles = this.#troubles;
    const last = troubles.at(-1);
    const goesOn = last !== undefined && from - last.to < TROUBLE_GAP_MS;
    if (goesOn) troubles[troubles.length - 1] = { from: Math.min(from, last.from), to: Date.now() };
    else if (troubles.length < TROUBLES_MAX) troubles.push({ from, to: Date.now() });
  }
}

/** The manifest's `shardOf`, with its answers checked, and the names under which probes reach each shard. */
export class ShardKeys {
  readonly #shardOf: (key: string) => unknown;
  readonly #remembered = new Map<string, string>();
  #probeNames: ReadonlyMap<string, string> | undefined;

  constructor(shardOf: (key: string) => unknown) {
    this.#shardOf = shardOf;
  }

  /** @throws Mistake */
  of(key: string): string {
    const shard = this.#ask(key);
    const before = this.#remembered.get(key);
    if (before !== undefined && before !== shard)
      throw new Mistake(
        `\`shardOf\` gave the shard "${before}" for the key "${key}", and then "${shard}": if keys move between shards, remove \`shardOf\` and set \`routes: true\``,
      );
    if (this.#remembered.size < REMEMBERED_MAX) this.#remembered.set(key, shard);
    return shard;
  }

  /** A name of Gameday's own for each shard that has one. Where shards are ranges of keys, only one has. */
  get probeNames(): ReadonlyMap<string, string> {
    if (this.#probeNames !== undefined) return this.#probeNames;
    const names = new Map<string, string>();
    for (let number = NAMES_TRIED - 1; number >= 0; number--)
      names.set(this.#ask(PROBE_PREFIX + number), PROBE_PREFIX + number);
    this.#probeNames = names;
    return names;
  }

  /** Returns a key of the shard that no probe has used, or else its probe's name. */
  newProbeKey(shard: string): string {
    const stem = PROBE_PREFIX + randomBytes(8).toString('hex');
    for (let number = 0; number < NAMES_TRIED; number++) if (this.#ask(stem + number) === shard) return stem + number;
    return this.probeNames.get(shard)!;
  }

  #ask(key: string): string {
    let answer: unknown;
    try {
      answer = this.#shardOf(key);
    } catch (error) {
      throw new Mistake(`\`shardOf\` threw for the key "${key}": ${reasonOf(error)}`);
    }
    if ((typeof answer === 'string' && answer !== '') || Number.isInteger(answer)) return String(answer);
    throw wrong(`\`shardOf\` of the key "${key}"`, answer, 'the name or the number of a shard, not a promise');
  }
}
