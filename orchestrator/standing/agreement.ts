/**
 * Decides whether nodes hold the same state. Hashes are comparable only at the same applied index, and a node under writes moves on
 * at once. So each hash is kept by index until one index has been seen at every node. Under constant writes that is a checkpoint,
 * an index at which all nodes take a hash.
 */

/** The state of a node after applying `index`. */
export interface IndexedHash {
  readonly index: number;
  readonly hash: string;
}

export type Agreement =
  /** Every node had the same hash at `index`. */
  | { readonly result: 'equal'; readonly index: number; readonly hash: string }
  /** At `index` there was more than one hash. `odd`: the nodes that are not of the majority; empty when there is none. */
  | { readonly result: 'different'; readonly index: number; readonly odd: readonly number[] }
  /** No index was seen at every node. */
  | { readonly result: 'unknown' };

/** Indices kept for each node: over twenty seconds, at ten polls a second with two hashes each. */
const REMEMBERED = 512;

export class StateAgreement {
  /** By position of the node: index → hash, in order of arrival. */
  readonly #seen: readonly Map<number, string>[];
  readonly #remembered: number;

  /** @param remembered how many indices are kept for each node; older ones are dropped */
  constructor(nodes: number, remembered = REMEMBERED) {
    this.#remembered = remembered;
    this.#seen = Array.from({ length: nodes }, () => new Map<number, string>());
  }

  see(node: number, { index, hash }: IndexedHash): void {
    const seen = this.#seen[node]!;
    seen.delete(index);
    seen.set(index, hash);
    if (seen.size > this.#remembered) seen.delete(seen.keys().next().value!);
  }

  /** Drops a node's hashes, since a restarted node may have another state. */
  forget(node: number): void {
    this.#seen[node]!.clear();
  }

  /** @param nodes the positions of the nodes to compare, at least one */
  among(nodes: readonly number[]): Agreement {
    const indices = new Set(nodes.flatMap((node) => [...this.#seen[node]!.keys()]));
    const newestFirst = [...indices].sort((a, b) => b - a);
    let equal: Agreement | undefined;
    for (const index of newestFirst) {
      const holders = nodes.filter((node) => this.#seen[node]!.has(index));
      const hashes = new Map(holders.map((node) => [node, this.#seen[node]!.get(index)!]));
      // A difference at any index counts, even if a newer index is equal.
      if (new Set(hashes.values()).size > 1) return { result: 'different', index, odd: minority(hashes) };
      if (holders.length === nodes.length) equal ??= { result: 'equal', index, hash: hashes.get(holders[0]!)! };
    }
    return equal ?? { result: 'unknown' };
  }

  /** A node's hash at an index; undefined when the node was not seen there. */
  at(node: number, index: number): string | undefined {
    return this.#seen[node]!.get(index);
  }
}

/** The nodes whose hash differs from that of the majority. Empty without a majority. */
function minority(hashes: ReadonlyMap<number, string>): number[] {
  const votes = Map.groupBy(hashes, ([, hash]) => hash);
  const majority = [...votes].find(([, holders]) => holders.length * 2 > hashes.size)?.[0];
  return majority === undefined ? [] : [...hashes].filter(([, hash]) => hash !== majority).map(([node]) => node);
}
