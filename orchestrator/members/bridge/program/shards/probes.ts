/**
 * Finds out whether a system with shards serves clients: each shard must take a write. The orchestrator probes through all
 * nodes at once. Each request tries its own node's shards, and succeeds when all shards have been served through any node.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../../../basics/message_of.ts';
import { PROBE_PREFIX } from '../../../../model/bridge.ts';
import { holdersOf, leadersIn, type ShardMap, shardNames } from '../../../../model/shards.ts';
import { CallError } from '../pool.ts';
import { type ProbeNames, probeKey, writeMethod } from '../probe_names.ts';
import type { RouterOptions, ShardNode, ShardRouter } from './router.ts';

/** Without `shardOf`, so many writes must succeed. All of them miss one of three shards once in 650 tries. */
const BLIND_WRITES = 16;
/** The requests through the other nodes arrive within this time. */
const OTHERS_MS = 100;
const POLL_MS = 5;

export class ShardProbes<Node extends ShardNode> {
  readonly #options: RouterOptions<Node>;
  readonly #router: ShardRouter<Node>;
  /** When each shard last took a trial, by the methods that were tried and the shard. */
  readonly #servedAt = new Map<string, number>();
  readonly #failures = new Map<string, string>();
  #running = 0;

  constructor(options: RouterOptions<Node>, router: ShardRouter<Node>) {
    this.#options = options;
    this.#router = router;
  }

  /**
   * Like `DrivenNode.trial`, for every shard that the load uses, or for all before it has begun.
   * @throws CallError, or Mistake
   */
  async trial(node: Node, timeoutMs: number, methods?: readonly string[]): Promise<void> {
    const began = performance.now();
    const { keys, routes } = this.#options;
    // A node that hangs must not delay the probe of the others.
    await node.role();
    const map = this.#router.lastMap();
    if (routes && node.knownMethods !== undefined && writeMethod(node.knownMethods) === undefined)
      throw new CallError('unsent', 'it takes no load');
    const names = keys && this.#router.guard(() => keys.probeNames);
    const wanted = names === undefined ? [] : this.#wanted(map, names);
    const probed = wanted.filter((shard) => names!.has(shard));
    if (routes && probed.length === 0) await this.#blindTrial(node, timeoutMs, methods);
    // No key of Gameday's own falls into these shards, so a leader has to do.
    const hasLeaders = map.nodes.some(({ shards = {} }) => Object.values(shards).includes('leader'));
    const leaderless = wanted.find((shard) => !probed.includes(shard) && leadersIn(map, shard).length === 0);
    if (hasLeaders && leaderless !== undefined) throw new CallError('unsent', `no node leads shard ${leaderless}`);
    const tagOf = (shard: string) => JSON.stringify([methods, shard]);
    for (const shard of probed.filter((each) => routes || node.holdings.roleIn(each) !== undefined)) {
      const own: ProbeNames = { key: () => keys!.newProbeKey(shard), log: names!.get(shard)! };
      this.#running += 1;
      node
        .trial(timeoutMs, methods, own)
        .then(
          () => this.#servedAt.set(tagOf(shard), performance.now()),
          (error: unknown) => this.#failures.set(shard, messageOf(error)),
        )
        .finally(() => this.#running--);
    }
    for (;;) {
      const open = probed.find((shard) => (this.#servedAt.get(tagOf(shard)) ?? -1) < began);
      if (open === undefined) return;
      const waitedMs = performance.now() - began;
      if (waitedMs >= timeoutMs || (this.#running === 0 && waitedMs >= OTHERS_MS))
        throw new CallError(
          'rejected',
          `shard ${open}: ${this.#failures.get(open) ?? 'no node that holds it answers'}`,
        );
      await delay(POLL_MS);
    }
  }

  /** Returns the shards that must serve. Throws if Gameday would have no node to send a key to. */
  #wanted(map: ShardMap, names: ReadonlyMap<string, string>): string[] {
    const held = shardNames(map);
    const used = Object.keys(map.used);
    if (map.routes && used.length > 0) return held.length > 0 ? used.filter((shard) => held.includes(shard)) : used;
    if (map.routes) return held;
    if (map.nodes.every(({ role, shards }) => role !== null && shards === undefined))
      this.#router.refuse(
        '`shardOf` needs `shards()` in the connection, which says what a node holds, or `routes: true` if the driver finds the node itself',
      );
    if (used.length > 0) return used;
    for (const [shard, name] of names)
      if (holdersOf(map, shard).length === 0) throw new CallError('unsent', this.#router.unowned(name, shard));
    return held;
  }

  async #blindTrial(node: Node, timeoutMs: number, methods: readonly string[] | undefined): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    for (let number = 0; number < BLIND_WRITES; number++) {
      const leftMs = Math.max(1, Math.round(deadline - performance.now()));
      await node.trial(leftMs, number === 0 ? methods : [], { key: probeKey, log: PROBE_PREFIX + number });
    }
  }
}
