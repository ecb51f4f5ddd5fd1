/** Finds the clients' writes in which replicas differ. They tell when the replicas drifted apart. Pure. */
import type { EntryModel, Model } from '../../../api/checkers.ts';
import {
  eachOperation,
  type History,
  identityOf,
  type Mark,
  missingWrites,
  type NodeEntries,
  type Operation,
  occurrencesOf,
} from '../../../checkers/index.ts';
import type { DifferingWrites } from '../../model/checkers.ts';
import { nodesText } from './describe.ts';

/** A write, and the nodes that do not hold it. */
interface Difference {
  readonly operation: Operation;
  readonly nodes: readonly number[];
}

/**
 * Returns undefined if the entries point to no write. The sum of a counter or an account never does.
 * @param odd the nodes that differ from the leader or the majority; what they lack takes precedence
 */
export function findDifferingWrites(
  model: Model,
  history: History,
  replicas: readonly NodeEntries[],
  odd: readonly number[],
  mark: Mark,
): DifferingWrites | undefined {
  if (model === 'counter' || model === 'log' || model === 'queue' || model === 'bank') return undefined;
  // A write that every node lacks is lost, and is no difference.
  const isPartial = ({ nodes }: Difference) => nodes.length > 0 && nodes.length < replicas.length;
  const unshared = (model === 'list-append' ? appends : storedValues)(history, replicas).filter(isPartial);
  const lackedByAny =
    model === 'list-append'
      ? unshared.filter(({ operation }) => operation.outcome === 'ok')
      : lackedWrites(model, history, replicas).filter(isPartial);
  const lackedByOdd = lackedByAny.filter(({ nodes }) => nodes.every((node) => odd.includes(node)));
  const lacked = lackedByOdd.length > 0 ? lackedByOdd : lackedByAny;
  const found = lacked.length > 0 ? lacked : unshared;
  const occurrences = occurrencesOf(found.map(({ operation }) => operation));
  if (occurrences === undefined) return undefined;
  for (const { operation, nodes } of found)
    mark('write missing from a replica', operation, () => `after the load, it is missing at ${nodesText(nodes)}`);
  return {
    count: found.length,
    lacking: [...new Set(lacked.flatMap(({ nodes }) => nodes))].sort((a, b) => a - b),
    isLowerBound: model === 'register' || model === 'replicated',
    occurrences,
  };
}

/** Returns the acknowledged writes that a node neither holds nor has replaced. */
function lackedWrites(model: EntryModel, history: History, replicas: readonly NodeEntries[]): Difference[] {
  const lacks = replicas.flatMap((replica) =>
    missingWrites(model, history, replica).map((operation) => ({ operation, node: replica.node })),
  );
  const byWrite = Map.groupBy(lacks, ({ operation }) => identityOf(operation));
  return [...byWrite.values()].map((same) => ({ operation: same[0]!.operation, nodes: same.map(({ node }) => node) }));
}

/** Returns the writes whose values some node holds. A value that was written twice points to neither write. */
function storedValues(history: History, replicas: readonly NodeEntries[]): Difference[] {
  const found: Difference[] = [];
  for (const operation of eachOperation(history)) {
    const { key, value, outcome } = operation;
    if (operation.operation === 'read' || outcome === 'refused' || key === null) continue;
    const nodes = replicas.filter(({ entries }) => entries.get(key) !== value).map(({ node }) => node);
    if (nodes.length < replicas.length) found.push({ operation, nodes });
  }
  const byValue = Map.groupBy(found, ({ operation }) => JSON.stringify([operation.key, operation.value]));
  return [...byValue.values()].filter(({ length }) => length === 1).flat();
}

/** Returns each transaction, with the nodes that lack one of its appends. Each entry is a list in JSON. */
function appends(history: History, replicas: readonly NodeEntries[]): Difference[] {
  const held = replicas.map(({ node, entries }) => ({
    node,
    lists: new Map([...entries].map(([key, list]) => [key, new Set<unknown>(JSON.parse(list))])),
  }));
  return Array.from(eachOperation(history), (operation) => {
    const own = operation.steps?.filter(([kind]) => kind === 'append') ?? [];
    const lacking = held.filter(({ lists }) => own.some(([, key, element]) => !lists.get(key)?.has(element)));
    return { operation, nodes: lacking.map(({ node }) => node) };
  });
}
