import { nodesOf } from './statements.ts';
import type { ConsensusConfig, NodeIndex } from './types.ts';

type Config = Pick<ConsensusConfig, 'index' | 'nodes' | 'limits' | 'stakes'>;

/** The room in the voter's record. Half of it is reserved in equal shares, so that no process can crowd out another. */
export class Room {
  readonly #config: Config;
  readonly #hostNodes: number;
  readonly #verticesOf = new Map<NodeIndex, number>();
  readonly #usedByProcess = new Map<number, number>();
  #used = 0;

  constructor(config: Config) {
    this.#config = config;
    this.#hostNodes = nodesOf(config).length;
  }

  has(issuer: NodeIndex): boolean {
    const { limits, stakes } = this.#config;
    const share = (limits.record / 2) * (this.#hostNodes / stakes.length);
    const own = this.#usedByProcess.get(Math.floor(issuer / this.#hostNodes)) ?? 0;
    return this.#used < (own < share ? limits.record : limits.record / 2);
  }

  isCrowdedBy(issuer: NodeIndex): boolean {
    return (this.#verticesOf.get(issuer) ?? 0) >= this.#config.limits.verticesVoted;
  }

  use(issuer: NodeIndex, vertices: number, locks: number): void {
    const host = Math.floor(issuer / this.#hostNodes);
    this.#verticesOf.set(issuer, (this.#verticesOf.get(issuer) ?? 0) + vertices);
    this.#usedByProcess.set(host, (this.#usedByProcess.get(host) ?? 0) + vertices + locks);
    this.#used += vertices + locks;
  }
}
