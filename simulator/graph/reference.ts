import type { Filter } from '../../services/graph/core/element_index.ts';
import { compare, type ElementKind, type Entry, type PropertyValue } from '../../services/graph/core/operation.ts';
import type { Replica } from '../../services/graph/core/replica.ts';
import { type NodeNumber, violated } from '../types.ts';
import { STRANGER } from './noise.ts';
import { PAST } from './past.ts';

/**
 * Computes an element's state in the simplest possible way: takes the last creation in a life that nobody has removed,
 * and applies the changes of all such lives in order.
 */
function resolved(entries: readonly Entry[]): string {
  const sorted = entries.toSorted(compare);
  const ended = new Set(sorted.flatMap(({ operation }) => (operation.action === 'remove' ? operation.life : [])));
  const creations = sorted.filter(({ operation }) => operation.action === 'put' && !ended.has(operation.life));
  const alive = new Set(creations.map(({ operation }) => operation.life));
  const creation = creations.at(-1)?.operation;
  if (creation?.action !== 'put') return 'nothing';
  const properties = new Map(Object.entries(creation.properties));
  for (const { operation } of sorted) {
    if (operation.action !== 'change' || !alive.has(operation.life)) continue;
    for (const [name, value] of Object.entries(operation.properties))
      if (value === null) properties.delete(name);
      else properties.set(name, value);
  }
  return textOf(creation, properties);
}

function textOf({ type, from, to }: Shape, properties: Iterable<readonly [string, PropertyValue]>): string {
  return JSON.stringify([type, from, to, [...properties].sort(([a], [b]) => (a < b ? -1 : 1))]);
}

interface Shape {
  readonly type: string;
  readonly from?: string;
  readonly to?: string;
}

/**
 * The reference model: every write, and the node that acknowledged it. It determines the state that each node must
 * show, and the state that all nodes must show in the end.
 */
export class Reference {
  readonly #known = new Map<string, Map<string, Entry>>();
  /** The entries that each node has acknowledged to a client. */
  readonly #acknowledged = new Map<NodeNumber, Entry[]>();
  /** By session: the last value that the client wrote to its own element. */
  readonly #sessions = new Map<string, number | null>();
  #summary: string | undefined;
  acknowledgements = 0;
  reads = 0;

  readonly knows = (entry: Entry): void => {
    const { element, id, by } = entry.operation;
    if (by === STRANGER) violated('resolution', `a node has taken ${entry.text}`);
    // In the end it must be as if the old removals had never been there.
    if (by === PAST) return;
    const name = `${element} ${id}`;
    const known = this.#known.get(name);
    if (known === undefined) this.#known.set(name, new Map([[entry.hash, entry]]));
    else known.set(entry.hash, entry);
  };

  acknowledged(node: NodeNumber, entry: Entry): void {
    this.knows(entry);
    this.acknowledgements += 1;
    const before = this.#acknowledged.get(node);
    if (before === undefined) this.#acknowledged.set(node, [entry]);
    else before.push(entry);
  }

  /**
   * @param value that the client wrote last to its own element; null when it does not know
   * @param isOrdered whether it has sent `Graph-Sent`. If not, an unanswered change may come after any later one.
   */
  session(name: string, value: number | null, isOrdered: boolean): void {
    if (isOrdered || this.#sessions.get(name) !== null) this.#sessions.set(name, value);
  }

  /** After a start, and whenever it is read: a node has everything that it has acknowledged, or something later. */
  has(node: NodeNumber, replica: Replica, id?: string): void {
    this.reads += 1;
    for (const entry of this.#acknowledged.get(node) ?? []) {
      if (id !== undefined && entry.operation.id !== id) continue;
      const { outcome } = replica.apply(entry);
      if (outcome === 'applied') violated('durability', `node ${node} acknowledged ${entry.text}, and has lost it`);
    }
  }

  /** Everything is at rest. */
  final(node: NodeNumber, replica: Replica): void {
    for (const [name, entries] of this.#known) {
      const [element, id] = name.split(' ') as ['node' | 'edge', string];
      const state = replica.get(element, id);
      const shown = state === null ? 'nothing' : textOf(state, Object.entries(state.properties));
      const expected = resolved([...entries.values()]);
      if (shown !== expected) violated('resolution', `node ${node} shows ${shown} for ${name}, not ${expected}`);
    }
    for (const kind of ['node', 'edge'] as const) this.#checkLists(node, replica, kind);
    this.#checkSummary(node, replica);
    for (const [name, value] of this.#sessions) {
      const [element, id] = name.split(' ') as ['node' | 'edge', string];
      const shown = replica.get(element, id)?.properties.value;
      if (value !== null && shown !== value)
        violated('session-order', `${name} is ${shown}, and its client wrote ${value} last`);
    }
  }

  /** The figures of `/status`: the hash of the graph is that of the other nodes, and missing ends of edges are counted. */
  #checkSummary(node: NodeNumber, replica: Replica): void {
    const summary = `${replica.hash()} with ${replica.operations.size} operations`;
    this.#summary ??= summary;
    if (summary !== this.#summary) violated('resolution', `node ${node} has ${summary}, another ${this.#summary}`);
    const edges = listAll(replica, 'edge', {}).map((id) => replica.get('edge', id)!);
    const missing = edges.flatMap(({ from, to }) => [from!, to!]).filter((end) => replica.get('node', end) === null);
    if (replica.endsMissing === missing.length) return;
    const message = `node ${node} counts ${replica.endsMissing} missing edge endpoints, not ${missing.length}`;
    violated('resolution', message);
  }

  /** Pages and counts show exactly the elements that are there, with every filter that one of them matches. */
  #checkLists(node: NodeNumber, replica: Replica, kind: ElementKind): void {
    const ids = [...this.#known.keys()].filter((name) => name.startsWith(kind)).map((name) => name.split(' ')[1]!);
    const there = ids.filter((id) => replica.get(kind, id) !== null).sort();
    const filters = there.flatMap((id): Filter[] => {
      const { type, from, to } = replica.get(kind, id)!;
      return from === undefined ? [{ type }] : [{ from }, { type, to }, { from, to }, { from, type: 'other' }];
    });
    for (const filter of [{}, ...filters]) {
      const fields = Object.entries(filter) as [keyof Filter, string][];
      const expected = there.filter((id) => fields.every(([field, value]) => replica.get(kind, id)![field] === value));
      const listed = listAll(replica, kind, filter);
      if (listed.join() === expected.join() && replica.count(kind, filter) === expected.length) continue;
      const message = `node ${node} lists [${listed}] for ${JSON.stringify(filter)}, not [${expected}]`;
      violated('resolution', message);
    }
  }
}

function listAll(replica: Replica, kind: ElementKind, filter: Filter): string[] {
  const ids: string[] = [];
  for (;;) {
    const { elements, isCut } = replica.list(kind, { ...filter, limit: 3, after: ids.at(-1) });
    ids.push(...elements.map(({ id }) => id));
    if (!isCut) return ids;
  }
}
