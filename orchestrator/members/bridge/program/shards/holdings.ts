/** The shards that one node says it holds. They are remembered while the node is silent. */
import { LEADER } from '../../../../model/bridge.ts';
import type { NodeShards, ShardRoles } from '../../../../model/shards.ts';
import { wrong } from '../mistakes.ts';

export class Holdings {
  #shards: ShardRoles | undefined;
  readonly #held = new Map<string, { from: number; to?: number }>();

  /**
   * Takes an answer of `shards()`, and returns the role of the node as a whole: `leader` if it leads any shard.
   * @throws Mistake
   */
  note(answer: unknown): string {
    const shards = checkedShards(answer);
    const now = Date.now();
    for (const shard of Object.keys(this.#shards ?? {}))
      if (!Object.hasOwn(shards, shard)) this.#held.get(shard)!.to = now;
    for (const shard of Object.keys(shards)) this.#held.set(shard, { from: this.#held.get(shard)?.from ?? now });
    this.#shards = shards;
    const roles = Object.values(shards);
    return roles.includes(LEADER) ? LEADER : (roles[0] ?? 'idle');
  }

  /** Undefined until the node has answered. */
  get shards(): ShardRoles | undefined {
    return this.#shards;
  }

  get held(): NodeShards['held'] {
    return this.#shards && Object.fromEntries(this.#held);
  }

  roleIn(shard: string): string | undefined {
    return this.#shards !== undefined && Object.hasOwn(this.#shards, shard) ? this.#shards[shard] : undefined;
  }

  hasEverHeld(shard: string): boolean {
    return this.#held.has(shard);
  }
}

function checkedShards(answer: unknown): ShardRoles {
  const isRecord = typeof answer === 'object' && answer !== null && !(Symbol.iterator in answer);
  const roles = answer instanceof Map ? Object.fromEntries(answer) : isRecord ? { ...answer } : undefined;
  if (roles !== undefined && Object.values(roles).every((role) => typeof role === 'string' && role !== ''))
    return roles as ShardRoles;
  throw wrong('`shards`', answer, 'the role of the node by shard, such as { a: "leader", b: "follower" }');
}
