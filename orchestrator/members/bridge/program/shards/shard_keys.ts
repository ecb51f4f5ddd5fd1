/** The manifest's `shardOf`, with its answers checked, and the names under which probes reach each shard. */
import { randomBytes } from 'node:crypto';
import { PROBE_PREFIX } from '../../../../model/bridge.ts';
import { Mistake, reasonOf, wrong } from '../mistakes.ts';

/** The shards of so many keys are remembered, to notice one that moves. */
const REMEMBERED_MAX = 10_000;
/** So many names are tried to find one for each shard. With a hash and 100 shards, one is missed once in 5 million. */
const NAMES_TRIED = 2000;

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
        `\`shardOf\` gave the shard "${before}" for the key "${key}", and then "${shard}": if keys move between shards, remove \`shardOf\` and say \`routes: true\``,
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
    throw wrong(`\`shardOf\` of the key "${key}"`, answer, 'the name or the number of a shard, and no promise');
  }
}
