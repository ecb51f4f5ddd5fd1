import { HashSum, hash64 } from '../../../basics/hash.ts';
import { HybridClock } from './clock.ts';
import { Element, type ElementState } from './element.ts';
import { ElementIndex, type Filter } from './element_index.ts';
import { HashTree } from './hash_tree.ts';
import { CORE_LIMITS, type CoreLimits } from './limits.ts';
import type { ElementKind, Entry, PutAction } from './operation.ts';

/** The effect of applying an operation to this replica. */
export interface Effect {
  /** `superseded`: a later operation had already replaced this one. */
  readonly outcome: 'applied' | 'superseded' | 'known';
  /** Hashes of operations that are no longer needed. */
  readonly dropped: readonly string[];
}

export interface ListQuery extends Filter {
  readonly limit: number;
  /** The id after which the page begins. */
  readonly after?: string;
}

export interface Page {
  readonly elements: readonly { readonly id: string; readonly state: ElementState }[];
  /** Whether there are more. */
  readonly isCut: boolean;
}

const KNOWN: Effect = { outcome: 'known', dropped: [] };

/** The graph as this node knows it: it depends only on the set of operations that the node has received. */
export class Replica {
  readonly clock = new HybridClock();
  /** Every operation that still matters. */
  readonly operations: HashTree;
  readonly #limits: CoreLimits;
  readonly #elements = { node: new Map<string, Element>(), edge: new Map<string, Element>() };
  readonly #index: Record<ElementKind, ElementIndex>;
  /** Ends of edges that are not there. */
  #endsMissing = 0;
  /** Elements of which a removal is remembered. */
  readonly #removed = new Set<string>();
  /** Removals up to this time are forgotten; 0 while none was. */
  prunedUntil = 0;

  constructor(limits = CORE_LIMITS) {
    this.#limits = limits;
    this.operations = new HashTree(limits);
    this.#index = { node: new ElementIndex(limits), edge: new ElementIndex(limits) };
  }

  apply(entry: Entry): Effect {
    const { hash, operation } = entry;
    if (this.operations.get(hash) !== undefined) return KNOWN;
    this.clock.heard(operation.time);
    // Forgotten here: applied again, it would remove what was created since.
    if (operation.action === 'remove' && operation.time <= this.prunedUntil)
      return { outcome: 'superseded', dropped: [hash] };
    const elements = this.#elements[operation.element];
    let element = elements.get(operation.id);
    if (element === undefined) {
      element = new Element();
      elements.set(operation.id, element);
    }
    const before = shapeOf(element);
    const gone = element.apply(entry);
    if (!gone.includes(entry)) this.operations.add(entry);
    const after = shapeOf(element);
    this.#moved(operation.element, operation.id, before, after);
    if (operation.action === 'remove') this.#removed.add(`${operation.element} ${operation.id}`);
    const dropped = gone.map((it) => it.hash);
    for (const each of dropped) this.operations.delete(each);
    return { outcome: dropped.includes(hash) ? 'superseded' : 'applied', dropped };
  }

  /**
   * Forgets removals up to a time.
   * @param isSaid whether another node has forgotten them, too: then such removals are also ignored when they arrive later
   * @returns hashes of operations that are no longer needed
   */
  prune(until: number, isSaid = false): readonly string[] {
    if (until <= this.prunedUntil) return [];
    const dropped: string[] = [];
    let latest = isSaid ? until : this.prunedUntil;
    for (const name of this.#removed) {
      const place = name.indexOf(' ');
      for (const { hash, operation } of this.#forget(
        name.slice(0, place) as ElementKind,
        name.slice(place + 1),
        until,
      )) {
        latest = Math.max(latest, operation.time);
        this.operations.delete(hash);
        dropped.push(hash);
      }
    }
    this.prunedUntil = latest;
    return dropped;
  }

  get(kind: ElementKind, id: string): ElementState | null {
    return this.#elements[kind].get(id)?.state ?? null;
  }

  /** All that is known of it; undefined when nothing is. */
  element(kind: ElementKind, id: string): Element | undefined {
    return this.#elements[kind].get(id);
  }

  /** By id. */
  list(kind: ElementKind, query: ListQuery): Page {
    const { limit, after, ...filter } = query;
    const elements: { id: string; state: ElementState }[] = [];
    let characters = 0;
    for (const id of this.#index[kind].candidates(filter, after)) {
      const state = this.get(kind, id)!;
      if (!matches(state, filter)) continue;
      if (elements.length === limit || characters > this.#limits.pageCharacters) return { elements, isCut: true };
      elements.push({ id, state });
      characters += state.characters;
    }
    return { elements, isCut: false };
  }

  /** How many there are, or how many of them match. */
  count(kind: ElementKind, filter: Filter = {}): number {
    const index = this.#index[kind];
    const [[field, value] = [], ...others] = Object.entries(filter) as [keyof Filter, string][];
    if (field === undefined) return index.size;
    if (others.length === 0) return index.count(field, value!);
    let count = 0;
    for (const id of index.candidates(filter)) if (matches(this.get(kind, id)!, filter)) count += 1;
    return count;
  }

  get endsMissing(): number {
    return this.#endsMissing;
  }

  /**
   * A hash of the graph as readers see it, independent of the operations that led to it: 16 hexadecimal digits. Visits
   * every element.
   */
  hash(): string {
    const sum = new HashSum();
    for (const kind of ['node', 'edge'] as const)
      for (const [id, element] of this.#elements[kind]) {
        const { state } = element;
        if (state === null) continue;
        const { type, from, to, properties } = state;
        const sorted = Object.entries(properties).sort(([a], [b]) => (a < b ? -1 : 1));
        sum.add(hash64(JSON.stringify([kind, id, type, from, to, sorted])));
      }
    return sum.toString();
  }

  #forget(kind: ElementKind, id: string, until: number): readonly Entry[] {
    const element = this.#elements[kind].get(id)!;
    const forgotten = element.forget(until);
    if (!element.hasRemovals) this.#removed.delete(`${kind} ${id}`);
    if (element.isEmpty) this.#elements[kind].delete(id);
    return forgotten;
  }

  #moved(kind: ElementKind, id: string, before: PutAction | null, after: PutAction | null): void {
    if (before === after) return;
    if (kind === 'edge') this.#endsMissing += this.#missingOf(after) - this.#missingOf(before);
    if (before !== null) this.#index[kind].delete(id, before);
    if (after !== null) this.#index[kind].add(id, after);
    if (kind === 'edge' || (before === null) === (after === null)) return;
    const ends = this.#index.edge.count('from', id) + this.#index.edge.count('to', id);
    this.#endsMissing += after === null ? ends : -ends;
  }

  #missingOf(edge: PutAction | null): number {
    if (edge === null) return 0;
    return [edge.from!, edge.to!].filter((end) => shapeOf(this.#elements.node.get(end)) === null).length;
  }
}

/** The `put` that made what is there. */
function shapeOf(element: Element | undefined): PutAction | null {
  const operation = element?.creation?.operation;
  return operation?.action === 'put' ? operation : null;
}

function matches(state: ElementState, { type, from, to }: Filter): boolean {
  return (
    (type === undefined || state.type === type) &&
    (from === undefined || state.from === from) &&
    (to === undefined || state.to === to)
  );
}
