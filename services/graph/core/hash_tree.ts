import { type Hash64, HashSum, hashToHex } from '../../../basics/hash.ts';
import { CORE_LIMITS } from './limits.ts';
import type { Entry } from './operation.ts';

/** Digits by which a level of the tree divides what is under it: 256 children. */
const STEP = 2;
const DEPTH = 2 * STEP;
/** `HashTree.root` of a node that has nothing. */
export const EMPTY_ROOT = hashToHex({ hi: 0, lo: 0 });

interface Branch {
  readonly sum: HashSum;
  /** Prefixes that are not empty; of the longest ones the hashes themselves. */
  readonly children: Set<string>;
  count: number;
}

/**
 * All operations that are kept, by hash, with a sum of the hashes under every prefix of up to four digits. Two nodes find what one of them lacks
 * by comparing sums from the root down (Merkle trees, as in Dynamo, 2007), whatever the order in which things came.
 */
export class HashTree {
  readonly #entries = new Map<string, Entry>();
  /** By prefix; those that are not empty. */
  readonly #branches = new Map<string, Branch>();
  /** Hashes of the operations that were added last. Some may be deleted since. */
  readonly #latest: string[] = [];
  readonly #latestMax: number;

  constructor({ latestOperations } = CORE_LIMITS) {
    this.#latestMax = latestOperations;
  }

  get size(): number {
    return this.#entries.size;
  }

  /** 16 hexadecimal digits: equal for equal sets. */
  get root(): string {
    return this.sum('');
  }

  /**
   * Whether a tree with this root has nothing that this one lacks: it is this one, or this one without some of the operations that were added last.
   * False also where it lacks older ones.
   */
  includes(root: string): boolean {
    if (root === this.root) return true;
    const latest = [...new Set(this.#latest)].filter((hash) => this.#entries.has(hash)).map(wordsOf);
    const wanted = wordsOf(root);
    if (hashToHex(wanted) !== root) return false;
    const sum = new HashSum();
    sum.add(wordsOf(this.root));
    return reaches(sum, latest, wanted);
  }

  get(hash: string): Entry | undefined {
    return this.#entries.get(hash);
  }

  entries(): Iterable<Entry> {
    return this.#entries.values();
  }

  add(entry: Entry): void {
    const { hash } = entry;
    if (this.#entries.has(hash)) return;
    this.#entries.set(hash, entry);
    if (this.#latest.push(hash) > this.#latestMax) this.#latest.shift();
    const words = wordsOf(hash);
    for (let digits = DEPTH, child = hash; digits >= 0; digits -= STEP) {
      const prefix = hash.slice(0, digits);
      let branch = this.#branches.get(prefix);
      if (branch === undefined) {
        branch = { sum: new HashSum(), children: new Set(), count: 0 };
        this.#branches.set(prefix, branch);
      }
      branch.sum.add(words);
      branch.children.add(child);
      branch.count += 1;
      child = prefix;
    }
  }

  delete(hash: string): void {
    if (!this.#entries.delete(hash)) return;
    const words = wordsOf(hash);
    let gone: string | null = hash;
    for (let digits = DEPTH; digits >= 0; digits -= STEP) {
      const prefix = hash.slice(0, digits);
      const branch = this.#branches.get(prefix)!;
      if (gone !== null) branch.children.delete(gone);
      branch.sum.remove(words);
      branch.count -= 1;
      gone = branch.count === 0 ? prefix : null;
      if (gone !== null) this.#branches.delete(prefix);
    }
  }

  /** @param prefix of 0, 2 or 4 digits */
  sum(prefix: string): string {
    return this.#branches.get(prefix)?.sum.toString() ?? EMPTY_ROOT;
  }

  count(prefix: string): number {
    return this.#branches.get(prefix)?.count ?? 0;
  }

  /** All hashes under a prefix, in no order. */
  hashes(prefix: string): string[] {
    const children = [...(this.#branches.get(prefix)?.children ?? [])];
    return isLeaf(prefix) ? children : children.flatMap((child) => this.hashes(child));
  }
}

const CHILDREN: readonly string[] = Array.from({ length: 256 }, (_, child) => child.toString(16).padStart(STEP, '0'));

/** The 256 prefixes below one of 0 or 2 digits. */
export function childrenOf(prefix: string): readonly string[] {
  return prefix === '' ? CHILDREN : CHILDREN.map((child) => prefix + child);
}

export function isLeaf(prefix: string): boolean {
  return prefix.length === DEPTH;
}

/** Whether a prefix from another node is valid. */
export function isPrefix(text: string): boolean {
  return /^([0-9a-f]{2}){0,2}$/.test(text);
}

/** Whether the sum is the wanted one without some of the parts from `first` on. It is left as it was. */
function reaches(sum: HashSum, parts: readonly Hash64[], wanted: Hash64, first = 0): boolean {
  const { hi, lo } = sum.value();
  let isReached = hi === wanted.hi && lo === wanted.lo;
  for (let place = first; place < parts.length && !isReached; place++) {
    sum.remove(parts[place]!);
    isReached = reaches(sum, parts, wanted, place + 1);
    sum.add(parts[place]!);
  }
  return isReached;
}

function wordsOf(hash: string): Hash64 {
  return { hi: Number.parseInt(hash.slice(0, 8), 16), lo: Number.parseInt(hash.slice(8, 16), 16) };
}
