import type { CoreLimits } from './limits.ts';
import type { PutAction } from './operation.ts';
import { SortedIds } from './sorted_ids.ts';

/** The filter of a list request. An absent field matches everything. */
export interface Filter {
  readonly type?: string;
  readonly from?: string;
  readonly to?: string;
}

const FIELDS = ['type', 'from', 'to'] as const;
const NONE = new SortedIds();

/** The sorted ids of the existing elements, with an index for each field of `Filter`. */
export class ElementIndex {
  readonly #limits: CoreLimits;
  readonly #all: SortedIds;
  readonly #by = {
    type: new Map<string, SortedIds>(),
    from: new Map<string, SortedIds>(),
    to: new Map<string, SortedIds>(),
  };

  constructor(limits: CoreLimits) {
    this.#limits = limits;
    this.#all = new SortedIds(limits);
  }

  get size(): number {
    return this.#all.size;
  }

  add(id: string, shape: PutAction): void {
    this.#all.add(id);
    for (const field of FIELDS) {
      const value = shape[field];
      if (value === undefined) continue;
      let ids = this.#by[field].get(value);
      if (ids === undefined) {
        ids = new SortedIds(this.#limits);
        this.#by[field].set(value, ids);
      }
      ids.add(id);
    }
  }

  delete(id: string, shape: PutAction): void {
    this.#all.delete(id);
    for (const field of FIELDS) {
      const ids = this.#by[field].get(shape[field]!);
      ids?.delete(id);
      if (ids?.size === 0) this.#by[field].delete(shape[field]!);
    }
  }

  /** How many have this value. */
  count(field: (typeof FIELDS)[number], value: string): number {
    return this.#by[field].get(value)?.size ?? 0;
  }

  /** In their order. Uses the rarest of the requested values; the caller checks the others. */
  candidates(filter: Filter, after?: string): Iterable<string> {
    let fewest = this.#all;
    for (const field of FIELDS) {
      const value = filter[field];
      if (value === undefined) continue;
      const ids = this.#by[field].get(value) ?? NONE;
      if (ids.size < fewest.size) fewest = ids;
    }
    return fewest.after(after);
  }
}
